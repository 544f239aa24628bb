#!/usr/bin/env python3
"""A grow-only counter that speaks Maelstrom's protocol. Each node gossips what every node has added.

It saves its state before it acknowledges an add. With --in-memory it does not, and so a kill loses acknowledged adds.
"""
import json
import os
import sys
import threading
import time
from pathlib import Path
from typing import Any

STATE = Path(os.environ["MINOS_DATA_DIR"]) / "counts.json"
GOSSIP_SECONDS = 0.1

lock = threading.Lock()
counts: dict[str, int] = json.loads(STATE.read_text()) if STATE.exists() else {}


def send(src: str, dest: str, body: dict[str, Any]) -> None:
    print(json.dumps({"src": src, "dest": dest, "body": body}), flush=True)


def save() -> None:
    if "--in-memory" not in sys.argv:
        STATE.with_suffix(".new").write_text(json.dumps(counts))
        STATE.with_suffix(".new").replace(STATE)  # a kill leaves the old file or the new one, never half of one


def gossip(me: str, nodes: list[str]) -> None:
    while True:
        time.sleep(GOSSIP_SECONDS)
        with lock:
            for node in nodes:
                if node != me:
                    send(me, node, {"type": "gossip", "counts": counts})


def handle(me: str, body: dict[str, Any]) -> dict[str, Any]:
    """Returns the fields of the response."""
    if body["type"] == "init":
        threading.Thread(target=gossip, args=(me, body["node_ids"]), daemon=True).start()
    elif body["type"] == "add":
        counts[me] = counts.get(me, 0) + body["delta"]
        save()
    elif body["type"] == "gossip":
        counts.update({node: max(count, counts.get(node, 0)) for node, count in body["counts"].items()})
    elif body["type"] == "read":
        return {"value": sum(counts.values())}
    return {}


for line in sys.stdin:
    message = json.loads(line)
    request = message["body"]
    with lock:
        response = handle(message["dest"], request)
        if "msg_id" in request:
            response.update(type=request["type"] + "_ok", in_reply_to=request["msg_id"])
            send(message["dest"], message["src"], response)
