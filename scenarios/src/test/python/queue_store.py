"""Queues, logs and counters in memory (serve PORT), and their adapter (adapt PORT)."""
import collections
import json
import socket
import socketserver
import sys

ADDRESS = ("127.0.0.1", int(sys.argv[2]))
lists: dict[str, list[int]] = collections.defaultdict(list)


def perform(f: str, items: list[int], value: int) -> object:
    if f == "dequeue":
        return items.pop(0) if items else None
    if f == "poll":
        return list(enumerate(items))[value:value + 20]
    items.append(value)
    return None if f == "enqueue" else 1 + len(items) if f == "count-up" else len(items) - 1


class Handler(socketserver.StreamRequestHandler):
    def handle(self) -> None:
        if (line := self.rfile.readline()).startswith(b"{"):
            body = json.loads(line)
            self.wfile.write(json.dumps(perform(body["type"], lists[body["key"]], body["value"])).encode() + b"\n")


if sys.argv[1] == "serve":
    socketserver.TCPServer.allow_reuse_address = True
    socketserver.TCPServer(ADDRESS, Handler).serve_forever()
for message in map(json.loads, sys.stdin):
    request = message["body"]
    response = {"type": request["type"] + "_ok", "in_reply_to": request["msg_id"]}
    try:
        if request["type"] == "draw":
            response["value"] = request["number"] if request["f"] == "enqueue" else None
        elif request["type"] != "init":
            with socket.create_connection(ADDRESS) as connection:
                connection.sendall(json.dumps(request).encode() + b"\n")
                response["value"] = json.loads(connection.makefile().readline())
    except (OSError, ValueError) as error:
        response |= {"type": "error", "code": 13, "text": str(error)}
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": response}), flush=True)
