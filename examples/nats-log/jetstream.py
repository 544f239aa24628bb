"""Keeps each log as a subject of one JetStream stream. With a second argument, it creates the stream and exits.

It speaks NATS's text protocol itself, so that nothing reconnects or retries.
"""
import base64
import json
import socket
import sys
import time
import uuid
from typing import Any

HOST, PORT = sys.argv[1].split(":")
NO_MESSAGE_FOUND = 10037
POLL_MAX = 50


class Connection:
    def __init__(self, timeout: float | None = None) -> None:
        self.inbox = "_INBOX." + uuid.uuid4().hex
        self.stream = socket.create_connection((HOST, int(PORT)), timeout).makefile("rwb")
        self.send(f'CONNECT {{"verbose":false,"headers":true,"no_responders":true}}\r\nSUB {self.inbox}.* 1')

    def send(self, lines: str) -> None:
        self.stream.write(lines.encode() + b"\r\n")
        self.stream.flush()

    def request(self, subject: str, value: object) -> dict[str, Any]:
        payload, reply_to = json.dumps(value), f"{self.inbox}.{uuid.uuid4().hex}"
        self.send(f"PUB {subject} {reply_to} {len(payload)}\r\n{payload}")
        while words := self.stream.readline().decode().split():
            if words[0] == "PING":
                self.send("PONG")
            elif words[0] in ("MSG", "HMSG"):
                body = self.stream.read(int(words[-1]) + 2).decode()
                if words[1] != reply_to:
                    continue
                reply = json.loads(body) if words[0] == "MSG" else {"error": {"description": body.split("\r")[0]}}
                if "error" in reply and reply["error"].get("err_code") != NO_MESSAGE_FOUND:
                    raise OSError(reply["error"]["description"])
                return dict(reply)
        raise OSError("the server closed the connection")


def poll(nats: Connection, subject: str, offset: int) -> list[list[int]]:
    messages: list[list[int]] = []
    while len(messages) < POLL_MAX:
        found = nats.request("$JS.API.STREAM.MSG.GET.logs", {"seq": offset, "next_by_subj": subject}).get("message")
        if not found:
            break
        messages.append([found["seq"], int(base64.b64decode(found["data"]))])
        offset = found["seq"] + 1
    return messages


def create_stream(replicas: int) -> None:
    configuration = {"name": "logs", "subjects": ["logs.>"], "num_replicas": replicas}
    while True:  # Minos ends the setup command after a minute.
        try:
            Connection(timeout=2).request("$JS.API.STREAM.CREATE.logs", configuration)
            return
        except OSError as error:
            print(error, file=sys.stderr)
            time.sleep(0.2)


def serve() -> None:
    nats = None
    for line in sys.stdin:
        message = json.loads(line)
        request = message["body"]
        response = {"type": request["type"] + "_ok", "in_reply_to": request["msg_id"]}
        try:
            if request["type"] != "init":
                nats = nats or Connection()
                subject, value = "logs." + request["key"], request["value"]
                sends = request["type"] == "send"
                response["value"] = nats.request(subject, value)["seq"] if sends else poll(nats, subject, value)
        except (OSError, ValueError) as error:
            nats = None
            response |= {"type": "error", "code": 13, "text": str(error)}
        print(json.dumps({"src": message["dest"], "dest": message["src"], "body": response}), flush=True)


if len(sys.argv) > 2:
    create_stream(int(sys.argv[2]))
else:
    serve()
