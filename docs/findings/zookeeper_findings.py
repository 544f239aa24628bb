#!/usr/bin/env python3
"""Reproduces the findings on ZooKeeper without Minos, with three servers and ZooKeeper's command-line client.

    zookeeper_findings.py full-disk|first-snapshot|empty-log|hole|takeover CLASSPATH [--control]

It needs root, mkfs.ext4, xfs_io and strace. Server 1 has an ext4 of its own with default options, and a power cut is
that file system's shutdown ioctl. --control leaves the disk unfilled, syncs it before the power cut, or lets the client
that takes a session over use a new request number. The exit code is 1 if the bug showed.
"""

import os
import socket
import struct
import subprocess
import sys
import tempfile
import time
import traceback
from contextlib import ExitStack, suppress
from pathlib import Path

TIMEOUT_SECONDS = 90


def run(*command: str | Path) -> str:
    return subprocess.run(command, check=True, capture_output=True, text=True, timeout=TIMEOUT_SECONDS).stdout


class ExitedError(Exception):
    """A server has exited."""


class Ensemble:
    def __init__(self, directory: Path, classpath: str) -> None:
        self.directory = directory
        self.image, self.disk = directory / "image", directory / "1"
        self.disk.mkdir()
        run("truncate", "-s", "32M", self.image)
        run("mkfs.ext4", "-q", "-m", "0", "-b", "4096", self.image)
        run("mount", "-o", "loop", self.image, self.disk)
        self.java = ["java", "-XX:TieredStopAtLevel=1", "-cp", classpath]
        self.processes: dict[int, subprocess.Popen[bytes]] = {}
        with ExitStack() as held:
            self.ports = {server: [held.enter_context(socket.create_server(("127.0.0.1", 0))).getsockname()[1]
                                   for _ in range(3)] for server in (1, 2, 3)}
        members = "".join(f"server.{server}=127.0.0.1:{quorum}:{election};127.0.0.1:{client}\n"
                          for server, (client, quorum, election) in self.ports.items())
        for server in self.ports:
            data = directory / str(server) / "data"
            data.mkdir(parents=True)
            (data / "myid").write_text(str(server))
            (directory / f"{server}.cfg").write_text(
                f"dataDir={data}\ntickTime=2000\ninitLimit=10\nsyncLimit=5\nadmin.enableServer=false\n{members}")
        run("sync", "-f", self.disk)

    def start(self, *servers: int, wrapper: tuple[str, ...] = ()) -> None:
        for server in servers:
            with (self.directory / f"{server}.log").open("ab") as log:
                self.processes[server] = subprocess.Popen(
                    [*wrapper, *self.java, "org.apache.zookeeper.server.quorum.QuorumPeerMain",
                     self.directory / f"{server}.cfg"], stdout=log, stderr=log)
        for server in servers:
            self.await_serving(server)

    def await_serving(self, server: int) -> None:
        deadline = time.monotonic() + TIMEOUT_SECONDS
        while time.monotonic() < deadline:
            if self.processes[server].poll() is not None:
                raise ExitedError(server)
            with suppress(OSError), socket.create_connection(("127.0.0.1", self.ports[server][0]), 5) as connection:
                connection.sendall(b"srvr")
                if b"Mode: " in connection.makefile("rb").read():
                    return
            time.sleep(0.2)
        raise TimeoutError(f"server {server} does not serve")

    def kill(self, *servers: int) -> None:
        for server in servers:
            self.processes[server].kill()
        for server in servers:
            self.processes.pop(server).wait(TIMEOUT_SECONDS)

    def client(self, server: int, *command: str) -> str:
        words = [*self.java, "org.apache.zookeeper.ZooKeeperMain", "-server", f"127.0.0.1:{self.ports[server][0]}"]
        return run(*words, *command)


def sized(data: bytes) -> bytes:
    return struct.pack(">i", len(data)) + data


class Connection:
    """Speaks the clients' protocol, because the command-line client cannot take a session over."""

    CREATE, GET_CHILDREN, MULTI_READ = 1, 8, 22

    def __init__(self, port: int, session: bytes = bytes(8) + sized(bytes(16))) -> None:
        self.socket = socket.create_connection(("127.0.0.1", port), TIMEOUT_SECONDS)
        self.responses = self.socket.makefile("rb")
        self.socket.sendall(sized(struct.pack(">iqi", 0, 0, 30_000) + session + b"\0"))
        self.session = self.receive()[8:36]  # The id and the password.

    def send(self, number: int, operation: int, body: bytes) -> None:
        self.socket.sendall(sized(struct.pack(">ii", number, operation) + body))

    def receive(self) -> bytes:
        return self.responses.read(struct.unpack(">i", self.responses.read(4))[0])

    def send_create(self, number: int, path: str) -> None:
        open_acl = struct.pack(">ii", 1, 31) + sized(b"world") + sized(b"anyone")
        self.send(number, self.CREATE, sized(path.encode()) + sized(b"") + open_acl + bytes(4))

    def create(self, number: int, path: str) -> str | None:
        """Returns the path that the server says it has created, or None after an error."""
        self.send_create(number, path)
        response = self.receive()
        return None if any(response[12:16]) else response[20:].decode()

    def close(self) -> None:
        """Leaves the session alive."""
        self.responses.close()
        self.socket.close()


def takeover(ensemble: Ensemble, control: bool) -> bool:
    old_port, new_port = ensemble.ports[2][0], ensemble.ports[3][0]
    reader = Connection(new_port)
    children = 3000
    for number in range(1, children + 1):
        reader.send_create(number, f"/before/{number}")
    for _ in range(children):
        reader.receive()
    listing = struct.pack(">i?i", Connection.GET_CHILDREN, False, -1) + sized(b"/before") + b"\0"
    for attempt in range(1, 21):
        first = Connection(old_port)
        # A server applies no commit during a read, so a long one makes it lag.
        reader.send(children + attempt, Connection.MULTI_READ, listing * 300 + struct.pack(">i?i", -1, True, -1))
        assert first.create(1, f"/first{attempt}")
        first.close()
        second = Connection(new_port, first.session)
        # ZooKeeper's Java client numbers its requests from 1, also in a session that it takes over.
        created = second.create(2 if control else 1, "/missing/child")
        second.close()
        reader.receive()
        if created:
            print(f"attempt {attempt}: creating /missing/child, which has no parent, succeeded and returned {created}")
            return True
    print("creating /missing/child was refused each time")
    return False


def full_disk(ensemble: Ensemble, control: bool) -> bool:
    ballast = ensemble.disk / "ballast"
    if not control:
        with suppress(OSError), ballast.open("wb", buffering=0) as file:
            while file.write(bytes(4096)):
                pass
    # The record crosses the end of the log's last page, so server 1 can write only a part of it.
    ensemble.client(2, "create", "/during", "x" * 5000)
    ballast.unlink(missing_ok=True)
    ensemble.await_serving(1)
    ensemble.kill(3)
    ensemble.client(2, "create", "/acknowledged")
    ensemble.kill(1, 2)
    ensemble.start(1, 3)
    ensemble.client(3, "create", "/after")
    ensemble.start(2)
    lists = {server: ensemble.client(server, "ls", "/") for server in (1, 2, 3)}
    assert all("after" in names for names in lists.values())
    lacking = [server for server, names in lists.items() if "acknowledged" not in names]
    print("servers that lack /acknowledged:", lacking)
    return bool(lacking)


def cut_power(ensemble: Ensemble, control: bool) -> bool:
    if control:
        run("sync", "-f", ensemble.disk)
    run("xfs_io", "-x", "-c", "shutdown", ensemble.disk)
    ensemble.kill(1)
    run("umount", ensemble.disk)
    run("mount", "-o", "loop", ensemble.image, ensemble.disk)
    print(*(f"{file.name}: {file.stat().st_size} bytes" for file in sorted(ensemble.disk.glob("data/*/*.*"))), sep="\n")
    # ZooKeeper may repair its files in a start that fails.
    for _ in range(3):
        with suppress(ExitedError):
            ensemble.start(1)
            print("server 1 serves again")
            return False
    log = (ensemble.directory / "1.log").read_text()
    [error] = [error for error in ("No snapshot found", "FileHeader.deserialize", "out of order") if error in log]
    print("server 1 exits at each start, with", error)
    return True


def crash_before_sync(ensemble: Ensemble, number: int) -> None:
    """Kills server 1 at this sync of a new log, and starts it again. Opening a session is the first transaction."""
    ensemble.kill(1)
    run("sync", "-f", ensemble.disk)
    with suppress(ExitedError):
        ensemble.start(1, wrapper=("strace", "-f", "-D", "-o", "/dev/null", "-e", "trace=fdatasync",
                                   "-e", f"inject=fdatasync:signal=KILL:when={number}"))
    ensemble.client(2, "create", "/second")
    ensemble.processes[1].wait(TIMEOUT_SECONDS)
    ensemble.start(1)
    ensemble.client(1, "create", "/third")


def empty_log(ensemble: Ensemble, control: bool) -> bool:
    crash_before_sync(ensemble, 1)
    return cut_power(ensemble, control)


def hole_in_log(ensemble: Ensemble, control: bool) -> bool:
    crash_before_sync(ensemble, 2)
    return cut_power(ensemble, control)


def main(arguments: list[str]) -> int:
    findings = {"full-disk": full_disk, "first-snapshot": cut_power, "empty-log": empty_log, "hole": hole_in_log,
                "takeover": takeover}
    if len(arguments) < 2 or arguments[0] not in findings or arguments[2:] not in ([], ["--control"]):
        print(__doc__, file=sys.stderr)
        return 2
    if "OWN_MOUNTS" not in os.environ:
        # A mount namespace that somebody else creates meanwhile would keep the file system from being unmounted.
        os.execvpe("unshare", ["unshare", "--mount", sys.executable, __file__, *arguments],
                   {**os.environ, "OWN_MOUNTS": "1"})
    with tempfile.TemporaryDirectory() as directory:
        ensemble = Ensemble(Path(directory), arguments[1])
        try:
            ensemble.start(1, 2)
            ensemble.start(3)
            ensemble.client(1, "create", "/before")
            return int(findings[arguments[0]](ensemble, len(arguments) == 3))
        finally:
            ensemble.kill(*ensemble.processes)
            run("umount", ensemble.disk)


if __name__ == "__main__":
    try:
        sys.exit(main(sys.argv[1:]))
    except Exception:  # noqa: BLE001 - Python would exit with 1, which means that the bug showed.
        traceback.print_exc()
        sys.exit(2)
