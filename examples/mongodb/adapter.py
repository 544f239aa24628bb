import json
import sys
from typing import Any

from pymongo import MongoClient, errors

OPTIONS = "directConnection=true&retryWrites=false&w=majority&readConcernLevel=linearizable"
REFUSED = (10107, 13435, 13436)  # NotWritablePrimary, NotPrimaryNoSecondaryOk, NotPrimaryOrSecondary
registers = MongoClient[dict[str, Any]](f"mongodb://{sys.argv[1]}:{sys.argv[2]}/?{OPTIONS}").minos.registers


def answer(request: dict[str, Any]) -> dict[str, Any]:
    key = {"_id": request["key"]}
    if request["type"] == "write":
        registers.replace_one(key, {"value": request["value"]}, upsert=True)
        return {}
    if not (found := registers.find_one(key)):
        return {"code": 20}
    if request["type"] == "read":
        return {"value": found["value"]}
    if found["value"] != request["from"]:
        return {"code": 22}
    # An update that matches nothing is no linearizable read, so it counts as aborted and not as a failed compare.
    return {} if registers.replace_one(found, {"value": request["to"]}).matched_count else {"code": 14}


for message in map(json.loads, sys.stdin):
    request = message["body"]
    try:
        body = {} if request["type"] == "init" else answer(request)
    except errors.PyMongoError as error:
        refused = isinstance(error, errors.NotPrimaryError) and dict(error.details).get("code") in REFUSED
        body = {"code": 11 if refused else 13, "text": str(error)}  # 13: the request may have taken effect
    body |= {"type": "error" if "code" in body else request["type"] + "_ok", "in_reply_to": request["msg_id"]}
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": body}), flush=True)
