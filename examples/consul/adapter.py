import base64
import http.client
import json
import sys
from typing import Any


def call(method: str, path: str, value: object = None) -> Any:
    connection = http.client.HTTPConnection(sys.argv[1], int(sys.argv[2]))
    connection.request(method, f"/v1/kv/{path}", None if value is None else str(value))
    response = connection.getresponse()
    if response.status not in (200, 404):
        raise OSError(response.read().decode())
    return json.load(response) if response.status == 200 else None


def answer(request: dict[str, Any]) -> dict[str, Any]:
    if request["type"] == "write":
        return {} if call("PUT", request["key"], request["value"]) else {"code": 13}
    if not (found := call("GET", f"{request['key']}?consistent")):
        return {"code": 20}
    value = base64.b64decode(found[0]["Value"]).decode()
    if request["type"] == "read":
        return {"value": value}
    if value != str(request["from"]):
        return {"code": 22}
    return {} if call("PUT", f"{request['key']}?cas={found[0]['ModifyIndex']}", request["to"]) else {"code": 14}


for message in map(json.loads, sys.stdin):
    request = message["body"]
    try:
        body = {} if request["type"] == "init" else answer(request)
    except (OSError, http.client.HTTPException) as error:
        body = {"code": 13, "text": str(error)}  # the request may have taken effect
    body |= {"type": "error" if "code" in body else request["type"] + "_ok", "in_reply_to": request["msg_id"]}
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": body}), flush=True)
