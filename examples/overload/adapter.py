"""A Redis client with a timeout of its own, whose every request keeps the server's one thread busy for a fixed time.

DEBUG SLEEP stands for an expensive command. Since the server sleeps, its capacity is the same on every machine.
"""
import io
import json
import socket
import sys

ADDRESS = (sys.argv[1], int(sys.argv[2]))
SERVICE_SECONDS = "0.025"  # The server can serve 40 requests a second.
TIMEOUT_SECONDS = 0.5


def encode(*words: str) -> bytes:
    """Returns a command in Redis's protocol, as an array of bulk strings."""
    parts = [word.encode() for word in words]
    return b"*%d\r\n" % len(parts) + b"".join(b"$%d\r\n%s\r\n" % (len(part), part) for part in parts)


def reply(stream: io.BufferedReader) -> str | None:
    line = stream.readline()
    if not line.startswith((b"+", b"$")):
        raise OSError(line.decode().strip() or "the server closed the connection")
    return stream.readline()[:-2].decode() if line.startswith(b"$") and line != b"$-1\r\n" else None


def call(*command: str) -> str | None:
    """Closing the connection does not take the request back: the server still does the work, for nobody."""
    with socket.create_connection(ADDRESS, TIMEOUT_SECONDS) as connection, connection.makefile("rb") as stream:
        connection.sendall(encode("DEBUG", "SLEEP", SERVICE_SECONDS) + encode(*command))
        reply(stream)
        return reply(stream)


def answer(body: dict[str, object]) -> dict[str, object]:
    if body["type"] == "init":
        return {"type": "init_ok"}
    if body["type"] == "write":
        call("SET", str(body["key"]), json.dumps(body["value"]))
        return {"type": "write_ok"}
    if body["type"] == "read":
        value = call("GET", str(body["key"]))
        return {"type": "error", "code": 20} if value is None else {"type": "read_ok", "value": json.loads(value)}
    return {"type": "error", "code": 10, "text": "only read and write are supported"}


for line in sys.stdin:
    message = json.loads(line)
    try:
        body = answer(message["body"])
    except TimeoutError:
        body = {"type": "error", "code": 0, "text": f"no response within {TIMEOUT_SECONDS} s"}
    except OSError as error:
        body = {"type": "error", "code": 13, "text": str(error)}
    body["in_reply_to"] = message["body"]["msg_id"]
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": body}), flush=True)
