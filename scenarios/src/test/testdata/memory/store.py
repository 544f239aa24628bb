"""A store that rewrites its file with each write, through a large buffer: store.py HOST PORT DATA MODE.

The mode in-place empties the file before it allocates that buffer, so an OOM kill strikes while the file is empty. The
mode torn does the same, and then cannot read the file. The mode rename is correct.
"""
import json
import mmap
import socket
import sys
from pathlib import Path
from typing import Any

BUFFER_BYTES = 4 << 20
host, port, data, mode = sys.argv[1:]
file = Path(data, "state")
stored = file.read_text() if file.exists() else "{}"
state = {"set": []} | json.loads(stored if stored or mode == "torn" else "{}")


def save() -> None:
    target = file.with_name("new") if mode == "rename" else file
    with target.open("wb") as out, mmap.mmap(-1, BUFFER_BYTES, mmap.MAP_PRIVATE | mmap.MAP_POPULATE) as buffer:
        out.write(buffer[:buffer.write(json.dumps(state).encode())])
    target.replace(file)


def answer(request: dict[str, Any]) -> dict[str, Any]:
    key = str(request.get("key", request.get("element", "")))
    if request["type"] == "read":
        if "key" not in request:
            return {"value": state["set"]}
        return {"value": state[key]} if key in state else {"type": "error", "code": 20}
    if request["type"] == "add":
        state["set"].append(request["element"])
    elif request["type"] == "write" or state.get(key) == request["from"]:
        state[key] = request.get("value", request.get("to"))
    else:
        return {"type": "error", "code": 22}
    save()
    return {}


with socket.create_server((host, int(port))) as server:
    while True:
        try:
            with server.accept()[0] as client:
                client.sendall(json.dumps(answer(json.loads(client.makefile().readline()))).encode() + b"\n")
        except (OSError, ValueError):
            continue  # The client has gone.
