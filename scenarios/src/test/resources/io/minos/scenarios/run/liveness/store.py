"""A store whose nodes share a directory, with bugs that make it hang or leak. With only an address, its adapter."""
import faulthandler
import fcntl
import json
import os
import signal
import socket
import sys
import threading
import time
from collections import deque
from pathlib import Path
from typing import Any

Body = dict[str, Any]
UNAVAILABLE: Body = {"type": "error", "code": 11}


class Node:
    def __init__(self, name: str, data: str, shared: str, bug: str) -> None:
        self.name, self.data, self.shared, self.bug = name, Path(data), Path(shared), bug
        self.sessions: list[int] = []
        self.resumed = 0.0
        self.shared.mkdir(exist_ok=True)
        (self.shared / f"{name}.pid").write_text(str(os.getpid()))
        faulthandler.register(signal.SIGUSR1)
        signal.signal(signal.SIGCONT, lambda *_: setattr(self, "resumed", time.time()))
        self.started = time.time() if (self.data / "started").exists() else 0.0
        if bug == "stuck" and self.started:
            wait_forever()
        if bug == "follower" and self.started:
            (self.shared / f"{name}.pid").unlink()  # It still forwards requests, and no longer counts for a quorum.
        (self.data / "started").touch()
        if bug.endswith("-queue") and name == "n1":
            threading.Thread(target=self.replicate, daemon=True).start()

    def replicate(self) -> None:
        """Queues a message for each stalled follower, a hundred times a second."""
        queue: deque[bytes] = deque(maxlen=12 if self.bug == "bounded-queue" else None)
        while True:
            time.sleep(0.01)
            if self.running_nodes() < 3:
                queue.append(b"m" * (256 << 10))
            else:
                queue.clear()

    def running_nodes(self) -> int:
        stats = [Path(f"/proc/{pid.read_text()}/stat") for pid in self.shared.glob("*.pid")]
        return sum(stat.exists() and ") T " not in stat.read_text() for stat in stats)

    def answer(self, body: Body) -> Body:
        kind = body["type"]
        if kind == "metrics":
            return {"sessions": len(self.sessions)}
        if self.running_nodes() < (3 if self.bug == "majority" else 2):
            return UNAVAILABLE
        if self.bug == "reads" and kind == "read" and time.time() - self.resumed < 8:
            return UNAVAILABLE
        if self.bug == "leak":
            self.leak()
        file = self.shared / str(body["key"]).encode().hex()
        with (self.shared / "lock").open("w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            if kind != "write" and not file.exists():
                return self.refuse(20)
            if self.bug == "unreadable" and kind == "read" and file.stat().st_mtime < self.started:
                return {"type": "error", "code": 13, "text": "the table is damaged"}
            if kind == "read":
                return {"type": "read_ok", "value": json.loads(file.read_text())}
            if kind == "cas" and json.loads(file.read_text()) != body["from"]:
                return self.refuse(22)
            (self.shared / "new").write_text(json.dumps(body["to" if kind == "cas" else "value"]))
            (self.shared / "new").replace(file)
        return {"type": kind + "_ok"}

    def refuse(self, code: int) -> Body:
        if self.bug == "leak-on-error":
            self.leak()
        return {"type": "error", "code": code}

    def leak(self) -> None:
        (self.data / f"{len(self.sessions)}.tmp").touch()
        self.sessions.append(os.open(os.devnull, os.O_RDONLY))
        threading.Thread(target=wait_forever, daemon=True).start()


def wait_forever() -> None:
    threading.Event().wait()


def serve(address: tuple[str, int], node: Node) -> None:
    with socket.create_server(address) as server:
        while True:
            try:
                with server.accept()[0] as client:
                    client.sendall(json.dumps(node.answer(json.loads(client.recv(4096)))).encode())
            except (OSError, ValueError):
                continue  # The client has gone.


def adapt(address: tuple[str, int]) -> None:
    for message in map(json.loads, sys.stdin):
        body: Body = {"type": "init_ok"}
        try:
            if message["body"]["type"] != "init":
                with socket.create_connection(address) as node:
                    node.sendall(json.dumps(message["body"]).encode())
                    body = json.loads(node.recv(4096))
        except (OSError, ValueError):
            body = {"type": "error", "code": 13}
        body["in_reply_to"] = message["body"]["msg_id"]
        print(json.dumps({"src": message["dest"], "dest": message["src"], "body": body}), flush=True)


if sys.argv[3:]:
    serve((sys.argv[1], int(sys.argv[2])), Node(*sys.argv[3:]))
else:
    adapt((sys.argv[1], int(sys.argv[2])))
