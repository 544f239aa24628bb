#!/usr/bin/env python3
"""Reproduces three findings on etcd without Minos. It starts its own members on loopback, and needs Linux.

    etcd_findings.py ETCD FINDING [--control]

    wal-gap        A member never starts after a write to its WAL failed. --control lets later writes fail too.
    verify-panic   A member panics while it installs a snapshot (3.6 or newer). --control leaves ETCD_VERIFY unset.
    revoked-lease  The leader renews a revoked lease. --control turns FastLeaseKeepAlive off (3.7 or newer).

The exit code is 1 if the finding showed, 0 if it did not, and 2 if the script could not tell.
"""

import base64
import http.client
import json
import os
import re
import resource
import socket
import subprocess
import sys
import tempfile
import time
import traceback
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing, suppress
from pathlib import Path
from typing import Any

TIMEOUT_SECONDS = 60
WRITES_MAX = 60
SNAPSHOTS_MAX = 100
LEASES = 10
FILE_BYTES_MAX = 1 << 20


def encoded(text: str) -> str:
    return base64.b64encode(text.encode()).decode()


class Member:
    def __init__(self, etcd: str, directory: Path, number: int, port: int, peers: list[str]) -> None:
        self.port, self.log = port, directory / f"{number}.log"
        url = f"http://127.0.0.1:{port}"
        flags = {"name": number, "data-dir": directory / str(number), "logger": "zap",
                 "listen-client-urls": url, "advertise-client-urls": url,
                 "listen-peer-urls": peers[number], "initial-advertise-peer-urls": peers[number],
                 "initial-cluster": ",".join(f"{name}={peer}" for name, peer in enumerate(peers))}
        self.command = [etcd, *(f"--{flag}={value}" for flag, value in flags.items()), "--log-outputs=stderr"]
        self.processes: list[subprocess.Popen[bytes]] = []

    def start(self, *flags: str, pipe: int | None = None, verify: bool = False) -> None:
        environment = {name: value for name, value in os.environ.items() if not name.startswith("ETCD_")}
        if verify:
            environment["ETCD_VERIFY"] = "all"
        with self.log.open("wb") as log:
            self.processes.append(
                subprocess.Popen([*self.command, *flags], stdout=log, stderr=pipe or log, env=environment))

    def post(self, path: str, body: dict[str, Any], seconds: float = TIMEOUT_SECONDS) -> dict[str, Any]:
        with closing(http.client.HTTPConnection("127.0.0.1", self.port, timeout=seconds)) as connection:
            connection.request("POST", f"/v3/{path}", json.dumps(body))
            response = connection.getresponse()
            result: dict[str, Any] = json.loads(response.readline())
        if response.status != http.client.OK:
            raise http.client.HTTPException(f"{path}: {result}")
        return result

    def put(self, seconds: float = TIMEOUT_SECONDS) -> None:
        self.post("kv/put", {"key": encoded("a")}, seconds)

    def serves(self) -> bool:
        """Waits until the member acknowledges a write or has exited."""
        deadline = time.monotonic() + TIMEOUT_SECONDS
        while self.processes[-1].poll() is None:
            with suppress(OSError, http.client.HTTPException):
                self.put(2)
                return True
            if time.monotonic() > deadline:
                raise TimeoutError("a member neither serves nor exits")
            time.sleep(0.02)
        return False

    def unexpected_exit(self) -> RuntimeError:
        return RuntimeError(f"a member exited for another reason: {self.log.read_text()[-2000:]}")

    def leads(self) -> bool:
        status = self.post("maintenance/status", {})
        return bool(status["leader"] == status["header"]["member_id"])

    def limit_files(self, size: int) -> None:
        resource.prlimit(self.processes[-1].pid, resource.RLIMIT_FSIZE, (size, resource.RLIM_INFINITY))

    def kill(self) -> None:
        for process in self.processes:
            process.kill()
            process.wait(TIMEOUT_SECONDS)


def start_all(members: list[Member], *flags: str, pipe: int | None = None) -> None:
    for member in members:
        member.start(*flags, pipe=pipe)
    for member in members:
        if not member.serves():
            raise member.unexpected_exit()


def fill(pipe: int) -> None:
    # The member shares the flags of the original descriptor, and its writes must block.
    filler = os.open(f"/proc/self/fd/{pipe}", os.O_WRONLY | os.O_NONBLOCK)
    with suppress(BlockingIOError):
        while True:
            os.write(filler, b" ")
    os.close(filler)


def fail_snapshot_record(member: Member, control: bool) -> None:
    """Fails the WAL's writes after each put, when a snapshot may be due, until the member logs an error."""
    for _ in range(WRITES_MAX):
        try:
            member.put(3)
            member.limit_files(FILE_BYTES_MAX)
            time.sleep(0.2)
            if is_logging(member):
                if not control:
                    member.limit_files(resource.RLIM_INFINITY)
                member.put(3)
                return
        except TimeoutError:
            return  # Raft has got the put, but the goroutine that would apply it is logging its panic.
        member.limit_files(resource.RLIM_INFINITY)
    raise RuntimeError("each snapshot was saved before the limit was set; set TMPDIR to a slower disk")


def is_logging(member: Member) -> bool:
    return any("pipe_write" in thread.read_text()
               for thread in Path(f"/proc/{member.processes[-1].pid}/task").glob("*/wchan"))


def wal_gap(members: list[Member], control: bool) -> bool:
    member = members[0]
    reader, writer = os.pipe()
    start_all(members, "--snapshot-count=1", "--log-level=error", pipe=writer)
    # A large compare moves the end of the WAL beyond the limit, and leaves the database below it.
    member.post("kv/txn", {"compare": [{"key": encoded("a"), "target": "VALUE", "value": encoded("x" * 1_200_000)}],
                           "success": [{"request_put": {"key": encoded("a")}}]})
    # The member logs its panic before it exits, so a full pipe delays the exit.
    fill(writer)
    os.close(writer)
    fail_snapshot_record(member, control)
    first = os.read(reader, 1 << 20)
    member.processes[-1].wait(TIMEOUT_SECONDS)
    log = (first + os.read(reader, 1 << 20)).decode().strip()
    failure = re.search(r'"failed to save snapshot","error":"write [^"]*"', log)
    if not failure:
        raise RuntimeError(f"the failed write was not a snapshot's record: {log[:2000]}")
    print("exit:", failure[0])
    for _ in range(2):
        member.start()
        if member.serves():
            print("the member started again")
            return False
        mismatches = re.findall(r'"[^"]*","error":"[^"]*crc mismatch[^"]*"', member.log.read_text())
        if not mismatches:
            raise member.unexpected_exit()
        print("start:", mismatches[-1])
    return True


def verify_panic(members: list[Member], control: bool) -> bool:
    flags = ["--snapshot-count=2", "--snapshot-catchup-entries=1", "--heartbeat-interval=30", "--election-timeout=300"]
    *majority, follower = members
    start_all(members, *flags)
    for snapshot in range(1, SNAPSHOTS_MAX + 1):
        # A leader does not compact its log for 30 s after it has sent a snapshot, unless it restarts.
        for member in members:
            member.kill()
        start_all(majority, *flags)
        for _ in range(12):
            majority[0].put()
        time.sleep(0.2)
        follower.start(*flags, "--corrupt-check-time=50us", verify=not control)
        if follower.serves():
            time.sleep(0.1)
        if not follower.serves():
            _, panic, trace = follower.log.read_text().partition("panic: ")
            if "monitorKVHash" not in trace:
                raise follower.unexpected_exit()
            print(f"{panic}{trace}the member panicked at snapshot {snapshot}")
            return True
        if "closing old backend file" not in follower.log.read_text():
            raise RuntimeError("the member caught up without a snapshot")
    print(f"the member survived {SNAPSHOTS_MAX} snapshots")
    return False


def renews_after_revocation(leader: Member, follower: Member, lease: int) -> bool:
    leader.post("lease/grant", {"ID": lease, "TTL": 600})
    leader.post("kv/put", {"key": encoded("lock"), "lease": lease})
    # Only the member that got a transaction evaluates its ranges, so the leader applies later than the followers.
    scan = {"key": encoded("k"), "range_end": encoded("l"), "limit": 1, "sort_order": "DESCEND", "sort_target": "VALUE"}
    slow = {"success": [{"request_put": {"key": encoded("a")}}, *[{"request_range": scan}] * 100]}
    with ThreadPoolExecutor() as threads:
        transaction = threads.submit(leader.post, "kv/txn", slow)
        time.sleep(0.04)
        follower.post("lease/revoke", {"ID": lease})
        gone = "kvs" not in follower.post("kv/range", {"key": encoded("lock")})
        try:
            renewal = leader.post("lease/keepalive", {"ID": lease})["result"]
        except http.client.HTTPException as error:
            if "waiting for the applied index" not in str(error):
                raise
            renewal = {}
        transaction.result()
    return gone and int(renewal.get("TTL", 0)) > 0


def revoked_lease(members: list[Member], control: bool) -> bool:
    start_all(members, *(["--feature-gates=FastLeaseKeepAlive=false"] if control else []))
    follower, _, leader = sorted(members, key=Member.leads)
    for batch in range(20):
        leader.post("kv/txn", {"success": [{"request_put": {"key": encoded(f"k{batch}-{i}"), "value": encoded(str(i))}}
                                           for i in range(100)]})
    renewed = sum(renews_after_revocation(leader, follower, lease) for lease in range(1, LEASES + 1))
    print(f"{renewed} of {LEASES} leases were renewed after their revocation was acknowledged and their key was gone")
    return renewed > 0


def main(arguments: list[str]) -> int:
    findings = {"wal-gap": (wal_gap, 1), "verify-panic": (verify_panic, 3), "revoked-lease": (revoked_lease, 3)}
    if len(arguments) < 2 or arguments[1] not in findings or arguments[2:] not in ([], ["--control"]):
        print(__doc__, file=sys.stderr)
        return 2
    shows, size = findings[arguments[1]]
    with ExitStack() as held:
        ports = [held.enter_context(socket.create_server(("127.0.0.1", 0))).getsockname()[1] for _ in range(2 * size)]
    peers = [f"http://127.0.0.1:{port}" for port in ports[size:]]
    with tempfile.TemporaryDirectory() as directory, ExitStack() as running:
        members = [Member(arguments[0], Path(directory), number, ports[number], peers) for number in range(size)]
        for member in members:
            running.callback(member.kill)
        return int(shows(members, len(arguments) == 3))


if __name__ == "__main__":
    try:
        sys.exit(main(sys.argv[1:]))
    except Exception:  # noqa: BLE001 - Python would exit with 1, which means that the bug showed.
        traceback.print_exc()
        sys.exit(2)
