"""Sends Minos's requests to one node: adapter.py HOST PORT. Change `call` and `answer` for your store."""

import json
import socket
import sys
from typing import Any
from urllib.parse import quote, unquote


def call(*words: object) -> str:
    """Sends one request, once: a write that is retried may take effect twice."""
    with socket.create_connection((sys.argv[1], int(sys.argv[2]))) as connection:
        connection.sendall(" ".join(map(str, words)).encode() + b"\n")
        return connection.makefile().readline().strip()


def answer(request: dict[str, Any]) -> dict[str, Any]:
    """Returns the fields of the response, or the code of an error."""
    # This store splits a request at blanks, so each argument is escaped and none is empty.
    arguments = ["=" + quote(str(request[field])) for field in ("key", "value", "from", "to") if field in request]
    status, _, value = call(request["type"], *arguments).partition(" ")
    if status == "ok":
        return {"value": unquote(value[1:])} if request["type"] == "read" else {}
    # 20: there is no such key. 22: the compare failed. 13: the request may have taken effect.
    return {"code": {"missing": 20, "different": 22}.get(status, 13), "text": status}


for message in map(json.loads, sys.stdin.buffer):
    request = message["body"]
    try:
        body = {} if request["type"] == "init" else answer(request)
    except OSError as error:
        body = {"code": 13, "text": str(error)}
    body |= {"type": "error" if "code" in body else request["type"] + "_ok", "in_reply_to": request["msg_id"]}
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": body}), flush=True)
