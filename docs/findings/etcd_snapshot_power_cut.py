#!/usr/bin/env python3
"""Makes a member of etcd lose acknowledged writes without Minos, with three members and etcdctl.

    etcd_snapshot_power_cut.py ETCD [--control]

It needs root, mkfs.ext4, xfs_io and etcdctl, and etcd 3.5.10 or newer. Member 1 has an ext4 of its own with default
options, and the power cut is that file system's shutdown ioctl. --control syncs the directory member/snap before the
power cut. The exit code is 1 if the members then differ.
"""

import json
import os
import socket
import subprocess
import sys
import tempfile
import time
import traceback
from contextlib import ExitStack
from pathlib import Path

TIMEOUT_SECONDS = 60


def run(*command: str | Path) -> str:
    return subprocess.run(command, check=True, capture_output=True, text=True, timeout=TIMEOUT_SECONDS).stdout


class Cluster:
    def __init__(self, directory: Path, etcd: str) -> None:
        self.directory, self.etcd = directory, etcd
        self.image, self.disk = directory / "image", directory / "1"
        self.processes: dict[int, subprocess.Popen[bytes]] = {}
        with ExitStack() as held:
            urls = [f"http://127.0.0.1:{held.enter_context(socket.create_server(('127.0.0.1', 0))).getsockname()[1]}"
                    for _ in range(6)]
        self.clients, self.peers = dict(enumerate(urls[:3], 1)), dict(enumerate(urls[3:], 1))
        self.disk.mkdir()
        run("truncate", "-s", "512M", self.image)
        run("mkfs.ext4", "-q", self.image)
        run("mount", "-o", "loop", self.image, self.disk)

    def start(self, member: int) -> None:
        # The last two flags only make the leader send a snapshot after fewer writes.
        catch_up = "snapshot-catchup-entries"
        if f"--{catch_up}" not in run(self.etcd, "--help"):
            catch_up = f"experimental-{catch_up}"
        flags = {"name": member, "data-dir": self.directory / str(member) / "data",
                 "listen-client-urls": self.clients[member], "advertise-client-urls": self.clients[member],
                 "listen-peer-urls": self.peers[member], "initial-advertise-peer-urls": self.peers[member],
                 "initial-cluster": ",".join(f"{name}={url}" for name, url in self.peers.items()),
                 "snapshot-count": 10, catch_up: 5}
        with (self.directory / f"{member}.log").open("wb") as log:
            self.processes[member] = subprocess.Popen(
                [self.etcd, *(f"--{flag}={value}" for flag, value in flags.items())], stdout=log, stderr=log)

    def await_log(self, member: int, text: str) -> None:
        deadline = time.monotonic() + TIMEOUT_SECONDS
        while text not in (self.directory / f"{member}.log").read_text():
            if time.monotonic() > deadline or self.processes[member].poll() is not None:
                raise RuntimeError(f"member {member} did not log {text!r}")
            time.sleep(0.02)

    def kill(self, member: int) -> None:
        process = self.processes.pop(member)
        process.kill()
        process.wait(TIMEOUT_SECONDS)

    def etcdctl(self, member: int, *command: str) -> str:
        return run("etcdctl", "--endpoints", self.clients[member], "--command-timeout=30s", *command)


def diverges(cluster: Cluster, control: bool) -> bool:
    for member in (2, 3):
        cluster.start(member)
    cluster.await_log(2, "ready to serve client requests")
    cluster.start(1)
    cluster.await_log(1, "ready to serve client requests")
    for number in range(20):
        cluster.etcdctl(1, "put", "before", str(number))
    cluster.kill(1)
    for number in range(120):
        cluster.etcdctl(2, "put", f"key-{number}", "value")
    cluster.start(1)
    cluster.await_log(1, "closed old backend file")
    if control:
        run("sync", cluster.disk / "data/member/snap")
    run("xfs_io", "-x", "-c", "shutdown", cluster.disk)
    cluster.kill(1)
    run("umount", cluster.disk)
    run("mount", "-o", "loop", cluster.image, cluster.disk)
    cluster.start(1)
    cluster.await_log(1, "ready to serve client requests")
    counts = set()
    for member in (1, 2, 3):
        response = json.loads(cluster.etcdctl(member, "get", "--prefix", "key-", "-w", "json"))
        print(f"a linearizable read at member {member} has {response.get('count', 0)} of 120 keys,",
              f"at revision {response['header']['revision']}")
        counts.add(response.get("count", 0))
    return len(counts) > 1


def main(arguments: list[str]) -> int:
    if not arguments or arguments[1:] not in ([], ["--control"]):
        print(__doc__, file=sys.stderr)
        return 2
    if "OWN_MOUNTS" not in os.environ:
        # A mount namespace that somebody else creates meanwhile would keep the file system from being unmounted.
        os.execvpe("unshare", ["unshare", "--mount", sys.executable, __file__, *arguments],
                   {**os.environ, "OWN_MOUNTS": "1"})
    with tempfile.TemporaryDirectory() as directory:
        cluster = Cluster(Path(directory), arguments[0])
        try:
            return int(diverges(cluster, len(arguments) == 2))
        finally:
            for member in list(cluster.processes):
                cluster.kill(member)
            run("umount", cluster.disk)


if __name__ == "__main__":
    try:
        sys.exit(main(sys.argv[1:]))
    except Exception:  # noqa: BLE001 - Python would exit with 1, which means that the bug showed.
        traceback.print_exc()
        sys.exit(2)
