#!/usr/bin/env python3
"""Makes a member of etcd panic without Minos, by authenticated reads while it installs a snapshot.

    etcd_auth_snapshot_panic.py ETCD [--control]

It starts three members of etcd 3.6 or newer on loopback. --control leaves authentication off.
The exit code is 1 if the member panicked on a nil pointer in one of eight such clusters.
"""

import http.client
import json
import signal
import socket
import subprocess
import sys
import tempfile
import threading
import time
import traceback
from collections.abc import Callable
from contextlib import ExitStack, closing, suppress
from pathlib import Path
from typing import Any

TIMEOUT_SECONDS = 60
CLUSTERS = 8
READERS = 8
KEY = "aw=="


def connect(port: int) -> http.client.HTTPConnection:
    return http.client.HTTPConnection("127.0.0.1", port, timeout=TIMEOUT_SECONDS)


def post(connection: http.client.HTTPConnection, path: str, body: dict[str, Any], token: str = "") -> dict[str, Any]:
    connection.request("POST", f"/v3/{path}", json.dumps(body), {"Authorization": token} if token else {})
    response = connection.getresponse()
    result: dict[str, Any] = json.load(response)
    if response.status != http.client.OK:
        raise http.client.HTTPException(f"{path}: {result}")
    return result


def await_true(condition: Callable[[], bool], what: str) -> None:
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while not condition():
        if time.monotonic() > deadline:
            raise TimeoutError(what)
        time.sleep(0.05)


class Member:
    def __init__(self, etcd: str, directory: Path, number: int, ports: list[int]) -> None:
        urls = [f"http://127.0.0.1:{port}" for port in ports]
        self.port, self.log = ports[number], directory / f"{number}.log"
        # The last two flags only make the leader send a snapshot after fewer writes.
        flags = {"name": number, "data-dir": directory / str(number),
                 "listen-client-urls": urls[number], "advertise-client-urls": urls[number],
                 "listen-peer-urls": urls[3 + number], "initial-advertise-peer-urls": urls[3 + number],
                 "initial-cluster": ",".join(f"{name}={url}" for name, url in enumerate(urls[3:])),
                 "snapshot-count": 10, "snapshot-catchup-entries": 5}
        with self.log.open("wb") as log:
            self.process = subprocess.Popen([etcd, *(f"--{flag}={value}" for flag, value in flags.items())],
                                            stdout=log, stderr=log)

    def leads(self) -> bool:
        status = post(connect(self.port), "maintenance/status", {})
        return bool(status["leader"] == status["header"]["member_id"])

    def has_snapshot(self) -> bool:
        return "closing old backend file" in self.log.read_text()

    def read_until_dead(self, token: str) -> None:
        while self.process.poll() is None:
            with suppress(OSError, http.client.HTTPException), closing(connect(self.port)) as connection:
                while True:
                    post(connection, "kv/range", {"key": KEY, "serializable": True}, token)

    def close(self) -> None:
        self.process.kill()
        self.process.wait(TIMEOUT_SECONDS)


def enable_authentication(leader: http.client.HTTPConnection) -> str:
    root = {"name": "root", "password": "root"}
    post(leader, "auth/user/add", root)
    post(leader, "auth/user/grant", {"user": "root", "role": "root"})
    post(leader, "auth/enable", {})
    return str(post(leader, "auth/authenticate", root)["token"])


def force_snapshot(leader: http.client.HTTPConnection, follower: Member, token: str) -> None:
    follower.process.send_signal(signal.SIGSTOP)
    for _ in range(650):  # The leader has up to 512 messages in flight, and then stops sending.
        post(leader, "kv/put", {"key": KEY, "value": KEY}, token)
    follower.process.send_signal(signal.SIGCONT)
    await_true(follower.has_snapshot, "no snapshot came")
    time.sleep(1)


def panics(members: list[Member], control: bool) -> bool:
    await_true(lambda: all("ready to serve client" in one.log.read_text() for one in members), "etcd did not start")
    follower, _, leader = sorted(members, key=Member.leads)
    writer = connect(leader.port)
    token = "" if control else enable_authentication(writer)
    post(connect(follower.port), "kv/range", {"key": KEY}, token)
    for _ in range(READERS):
        threading.Thread(target=follower.read_until_dead, args=(token,), daemon=True).start()
    force_snapshot(writer, follower, token)
    before, panic, trace = follower.log.read_text().partition("panic: runtime error: invalid memory address")
    if panic:
        print(*before.splitlines()[-5:], *(panic + trace).splitlines()[:24], sep="\n")
    elif follower.process.poll() is not None:
        raise RuntimeError(f"the member ended for another reason: {before[-2000:]}")
    print("the member", "panicked" if panic else "survived")
    return bool(panic)


def attempt(etcd: str, control: bool) -> bool:
    with ExitStack() as held:
        ports = [held.enter_context(socket.create_server(("127.0.0.1", 0))).getsockname()[1] for _ in range(6)]
    with tempfile.TemporaryDirectory() as directory, ExitStack() as running:
        return panics([running.enter_context(closing(Member(etcd, Path(directory), number, ports)))
                       for number in range(3)], control)


def main(arguments: list[str]) -> int:
    if not arguments or arguments[1:] not in ([], ["--control"]):
        print(__doc__, file=sys.stderr)
        return 2
    # A leader does not compact its log for 30 s after it has sent a snapshot, so each attempt has a new cluster.
    return int(any(attempt(arguments[0], len(arguments) == 2) for _ in range(CLUSTERS)))


if __name__ == "__main__":
    try:
        sys.exit(main(sys.argv[1:]))
    except Exception:  # noqa: BLE001 - Python would exit with 1, which means that the bug showed.
        traceback.print_exc()
        sys.exit(2)
