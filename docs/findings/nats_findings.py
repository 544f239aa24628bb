#!/usr/bin/env python3
"""Reproduces the findings on NATS without Minos, through its Python client (PyPI: nats-py).

    nats_findings.py NATS_SERVER refused-update
    nats_findings.py NATS_SERVER slow-catch-up UNCOMMITTED
    nats_findings.py NATS_SERVER crash s2|none
    nats_findings.py NATS_SERVER repeated-event JNATS_CLASS_PATH
    nats_findings.py NATS_SERVER missing-key

It starts its servers on loopback, and removes them in the end. The exit code is 1 if a refused update was applied,
if the bucket does not come back after the crash, if an event came twice, or if a start failed. It is 2 if a race
was missed.
"""

import asyncio
import json
import signal
import subprocess
import sys
import tempfile
import time
import traceback
import urllib.request
from collections.abc import Awaitable, Callable
from pathlib import Path
from typing import Any

import nats  # type: ignore[import-not-found]

NODES = (1, 2, 3)
CLIENT, ROUTE, MONITOR = 14220, 16220, 18220
COMMITTED = 500
ELECTIONS = 10
WATCHES = 20
WATCHER = """
import io.nats.client.*;
import io.nats.client.api.*;

class Watcher {
    public static void main(String[] arguments) throws Exception {
        for (int count = 0; count < Integer.parseInt(arguments[1]); count++) {
            int watch = count;
            Nats.connect(arguments[0]).keyValue("test").watchAll(new KeyValueWatcher() {
                public void watch(KeyValueEntry entry) { System.out.println(watch + " " + entry.getRevision()); }
                public void endOfData() {}
            });
        }
        System.in.read();
        System.exit(0);
    }
}
"""


class Cluster:
    def __init__(self, program: str, directory: Path) -> None:
        self.program = program
        self.directory = directory
        self.servers: dict[int, subprocess.Popen[bytes]] = {}

    def start(self, *nodes: int) -> None:
        for node in nodes:
            configuration = self.directory / f"{node}.conf"
            configuration.write_text(json.dumps({
                "server_name": str(node), "listen": f"127.0.0.1:{CLIENT + node}", "http": f"127.0.0.1:{MONITOR + node}",
                "jetstream": {"store_dir": str(self.directory / str(node)), "sync_interval": "always"},
                "cluster": {"name": "test", "listen": f"127.0.0.1:{ROUTE + node}",
                            "routes": [f"nats-route://127.0.0.1:{ROUTE + other}" for other in NODES]}}))
            self.servers[node] = subprocess.Popen([self.program, "-c", configuration], stderr=subprocess.DEVNULL)

    def kill(self, *nodes: int) -> None:
        for node in nodes:
            self.servers[node].kill()
            self.servers[node].wait()


async def eventually[T](attempt: Callable[[], Awaitable[T]]) -> T:
    for _ in range(60):
        try:
            return await attempt()
        except (nats.errors.Error, OSError):
            await asyncio.sleep(0.5)
    return await attempt()


async def connect(node: int) -> Any:
    return await eventually(lambda: nats.connect(f"nats://127.0.0.1:{CLIENT + node}", allow_reconnect=False))


async def bucket_at(node: int) -> Any:
    jetstream = (await connect(node)).jetstream(timeout=2)
    return await eventually(lambda: jetstream.key_value("test"))


async def stream_at(node: int) -> Any:
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    with opener.open(f"http://127.0.0.1:{MONITOR + node}/jsz?streams=true", timeout=5) as page:
        accounts = json.load(page).get("account_details", [])
    return next((stream for account in accounts for stream in account.get("stream_detail", [])), {})


async def leader_among(nodes: list[int]) -> int:
    for _ in range(300):
        for node in nodes:
            if (await stream_at(node)).get("cluster", {}).get("leader") == str(node):
                return node
        await asyncio.sleep(0.1)
    raise TimeoutError("there is no leader")


async def create_bucket(cluster: Cluster) -> None:
    cluster.start(*NODES)
    await asyncio.sleep(1)
    jetstream = (await connect(1)).jetstream(timeout=1)
    bucket = await eventually(lambda: jetstream.create_key_value(bucket="test", replicas=3))
    await eventually(lambda: bucket.put("key", b"first"))


async def refused_update(cluster: Cluster) -> int:
    """One client updates a key while a former leader wakes up and the present one is slow."""
    await create_bucket(cluster)
    buckets = {node: await bucket_at(node) for node in NODES}
    for election in range(1, ELECTIONS + 1):
        former = await leader_among(list(NODES))
        cluster.servers[former].send_signal(signal.SIGSTOP)
        present = await leader_among([node for node in NODES if node != former])
        bucket = buckets[next(node for node in NODES if node not in (former, present))]
        await asyncio.sleep(0.5)
        revision = await bucket.put("key", b"old")
        cluster.servers[present].send_signal(signal.SIGSTOP)
        update = asyncio.create_task(bucket.update("key", b"new", last=revision))
        for node in (former, present):
            await asyncio.sleep(0.2)
            cluster.servers[node].send_signal(signal.SIGCONT)
        outcome = (await asyncio.gather(update, return_exceptions=True))[0]
        await asyncio.sleep(2)
        entry = await bucket.get("key")
        print(f"election {election}: the update at revision {revision} returned '{outcome}',"
              f" and the key is {entry.value.decode()} at revision {entry.revision}")
        if "wrong last sequence" in str(outcome) and entry.value == b"new":
            return 1
    print(f"this bug is a race, and {ELECTIONS} elections are too small a sample to rule it out")
    return 2


async def slow_catch_up(cluster: Cluster, uncommitted: int) -> int:
    """The leader takes writes while its followers are down, and comes back after they have gone on without it."""
    await create_bucket(cluster)
    leader = await leader_among(list(NODES))
    followers = [node for node in NODES if node != leader]
    client = await connect(leader)
    cluster.kill(*followers)
    for _ in range(uncommitted):
        await client.publish("$KV.test.key", b"never acknowledged")
        await asyncio.sleep(0.005)
    await client.flush()
    cluster.kill(leader)

    cluster.start(*followers)
    await asyncio.sleep(1)
    bucket = await bucket_at(followers[0])
    newest = max([await eventually(lambda: bucket.put("key", b"acknowledged")) for _ in range(COMMITTED)])

    cluster.start(leader)
    began = time.monotonic()
    while (await eventually(lambda: stream_at(leader))).get("state", {}).get("last_seq", 0) < newest:
        if time.monotonic() - began > 600:
            raise TimeoutError("the former leader has not caught up in 10 minutes")
        await asyncio.sleep(0.2)
    print(f"with {uncommitted} uncommitted writes, the former leader caught up in {time.monotonic() - began:.0f} s")
    return 0


async def crash(cluster: Cluster, compression: str) -> int:
    """All servers are killed after the block that holds the last snapshot's sequence has been filled."""
    await create_bucket(cluster)
    jetstream = (await connect(1)).jetstream(timeout=5)
    stream = await jetstream.stream_info("KV_test")
    await jetstream.update_stream(stream.config, compression=compression)
    bucket = await bucket_at(1)
    for number in range(10):
        await bucket.put(f"early-{number}", b"x" * 8192)
    for server in cluster.servers.values():  # Each takes a snapshot as it shuts down.
        server.terminate()
        server.wait()

    cluster.start(*NODES)
    await asyncio.sleep(1)
    bucket = await bucket_at(1)
    for number in range(600):
        await bucket.put(f"late-{number}", b"x" * 8192)
    await asyncio.sleep(1)
    cluster.kill(*NODES)

    cluster.start(*NODES)
    await asyncio.sleep(1)
    try:
        entry = await (await bucket_at(1)).get("late-599")
    except nats.errors.Error as error:
        print(f"with compression {compression}, the bucket does not come back: {error}")
        return 1
    print(f"with compression {compression}, the bucket is back at revision {entry.revision}")
    return 0


async def repeated_event(cluster: Cluster, class_path: str) -> int:
    """Watches of the Java client replace their lost consumers, whose servers then restart."""
    await create_bucket(cluster)
    source = cluster.directory / "Watcher.java"
    source.write_text(WATCHER)
    watcher = await asyncio.create_subprocess_exec(
        "java", "-cp", class_path, source, f"nats://127.0.0.1:{CLIENT + 1}", str(WATCHES),
        stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)

    async def one_event_each() -> set[bytes]:
        assert watcher.stdout
        return {await asyncio.wait_for(watcher.stdout.readuntil(), 60) for _ in range(WATCHES)}

    try:
        await one_event_each()
        jetstream = (await connect(1)).jetstream(timeout=5)
        for consumer in await jetstream.consumers_info("KV_test"):
            await jetstream.delete_consumer("KV_test", consumer.name)
        await (await bucket_at(1)).put("key", b"second")
        delivered = await one_event_each()
        await asyncio.sleep(1)
        cluster.kill(2, 3)
        cluster.start(2, 3)
        await asyncio.sleep(12)
    finally:
        watcher.kill()
    repeated = delivered.intersection((await watcher.communicate())[0].splitlines(keepends=True))
    print(f"{len(repeated)} of {WATCHES} watches delivered a revision twice")
    return 1 if repeated else 2


def missing_key(cluster: Cluster) -> int:
    """strace kills an encrypted server between the creation of a block and that of the block's key."""
    configuration = cluster.directory / "encrypted.conf"
    configuration.write_text(json.dumps({
        "server_name": "1", "listen": f"127.0.0.1:{CLIENT}",
        "jetstream": {"store_dir": str(cluster.directory), "key": "test"},
        "cluster": {"name": "test", "listen": f"127.0.0.1:{ROUTE}", "routes": [f"nats-route://127.0.0.1:{ROUTE}"]}}))
    server = ["timeout", "5", cluster.program, "-c", str(configuration)]
    blocks = cluster.directory / "jetstream/$SYS/_js_/_meta_/msgs"
    subprocess.run(["strace", "-f", "-P", blocks / "1.key.tmp", "-e", "inject=openat:signal=KILL", *server],
                   capture_output=True, check=False)
    if not (blocks / "1.blk").exists() or (blocks / "1.key").exists():
        print("the kill did not come between the block and its key")
        return 2
    logs = [subprocess.run(server, capture_output=True, text=True, check=False).stderr for _ in range(2)]
    for number, log in enumerate(logs, 1):
        print(f"start {number}:", *(line for line in log.splitlines() if "[FTL]" in line or "is ready" in line))
    return int("corrupt state file" in logs[0])


def main(arguments: list[str]) -> int:
    with tempfile.TemporaryDirectory() as directory:
        cluster = Cluster(arguments[0] if arguments else "", Path(directory))
        try:
            match arguments[1:]:
                case ["refused-update"]:
                    return asyncio.run(refused_update(cluster))
                case ["slow-catch-up", uncommitted]:
                    return asyncio.run(slow_catch_up(cluster, int(uncommitted)))
                case ["crash", compression]:
                    return asyncio.run(crash(cluster, compression))
                case ["repeated-event", class_path]:
                    return asyncio.run(repeated_event(cluster, class_path))
                case ["missing-key"]:
                    return missing_key(cluster)
        finally:
            cluster.kill(*cluster.servers)
    print(__doc__, file=sys.stderr)
    return 2


if __name__ == "__main__":
    try:
        sys.exit(main(sys.argv[1:]))
    except Exception:  # noqa: BLE001 - Python would exit with 1, which means that the bug showed.
        traceback.print_exc()
        sys.exit(2)
