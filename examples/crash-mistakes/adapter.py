"""Sends Minos's requests to store.py: adapter.py HOST PORT."""

import json
import socket
import sys

for message in map(json.loads, sys.stdin):
    request = message["body"]
    body = {"type": request["type"] + "_ok", "in_reply_to": request["msg_id"]}
    try:
        if request["type"] != "init":
            with socket.create_connection((sys.argv[1], int(sys.argv[2]))) as connection:
                connection.sendall(f"{request.get('element', 'read')}\n".encode())
                body["value"] = json.loads(connection.makefile().readline())
    except (OSError, ValueError) as error:
        body |= {"type": "error", "code": 13, "text": str(error)}
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": body}), flush=True)
