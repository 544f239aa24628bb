#!/usr/bin/env python3
"""Shows without Minos that a watch begins before the revision of its creation (Debian: python3-etcd3).

    etcd_watch_start.py ADDRESS [SECONDS]

ADDRESS is HOST:PORT of an etcd that may be written to. The script runs until the bug shows (exit code 1), or
until so many watches have passed that it would have shown at its known rate (0). If SECONDS end it sooner, or it
fails, the exit code is 2.
"""

import queue
import sys
import threading
import time
import traceback
import uuid
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import grpc  # type: ignore[import-untyped]
from etcd3 import etcdrpc as rpc  # type: ignore[import-not-found]

KEY = f"/{uuid.uuid4()}".encode()
BATCH = 50
# A sample of this many times the known interval between hits misses the bug in less than 1% of the attempts.
INTERVALS = 5


def write(channel: Any, done: threading.Event) -> None:
    kv = rpc.KVStub(channel)
    while not done.is_set():
        kv.Put(rpc.PutRequest(key=KEY, value=b"value"), 30)


def watch_batch(channel: Any) -> list[str]:
    """Opens BATCH watches, and returns a sentence for each that began too early."""
    requests: queue.Queue[Any] = queue.Queue()
    for _ in range(BATCH):
        requests.put(rpc.WatchRequest(create_request=rpc.WatchCreateRequest(key=KEY)))
    responses = rpc.WatchStub(channel).Watch(iter(requests.get, None), 30)
    created: dict[int, int] = {}
    first: dict[int, int] = {}
    try:
        while len(first) < BATCH:
            response = next(responses)
            if response.created:
                created[response.watch_id] = response.header.revision
            elif response.events:
                first.setdefault(response.watch_id, response.events[0].kv.mod_revision)
    finally:
        requests.put(None)
        responses.cancel()
    return [f"a watch that was created at revision {created[watch]} received an event of revision {first[watch]}"
            for watch in first if first[watch] <= created[watch]]


def sample(batch: Callable[[Any], list[str]], one_in: int, address: str, seconds: str = "inf") -> int:
    """Opens batches of watches under concurrent writes, and returns the exit code."""
    channel = grpc.insecure_channel(address, options=[("grpc.enable_http_proxy", 0)])
    rpc.KVStub(channel).Put(rpc.PutRequest(key=KEY, value=b"first"), 30)
    deadline = time.monotonic() + float(seconds)
    done = threading.Event()
    hits: list[str] = []
    watches = 0
    with ThreadPoolExecutor(8) as threads:
        try:
            for _ in range(8):
                threads.submit(write, channel, done)
            while not hits and watches < INTERVALS * one_in and time.monotonic() < deadline:
                hits = batch(channel)
                watches += BATCH
        finally:
            done.set()
    if hits:
        print(f"after {watches} watches: {hits[0]}")
        return 1
    enough = watches >= INTERVALS * one_in
    print(f"none of {watches} watches showed the bug, whose known rate is 1 in {one_in}"
          + ("" if enough else f"; they are too few to tell, which takes {INTERVALS * one_in}"))
    return 0 if enough else 2


def main(batch: Callable[[Any], list[str]], one_in: int, usage: str) -> int:
    if len(sys.argv) not in (2, 3):
        print(usage, file=sys.stderr)
        return 2
    try:
        return sample(batch, one_in, *sys.argv[1:])
    except (grpc.RpcError, ValueError):
        traceback.print_exc(limit=0)
        return 2


if __name__ == "__main__":
    sys.exit(main(watch_batch, 800, __doc__))
