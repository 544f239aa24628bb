#!/usr/bin/env python3
"""Shows without Minos that a watch begins before the revision of its creation (Debian: python3-etcd3).

    etcd_watch_start.py ADDRESS SECONDS

ADDRESS is HOST:PORT of an etcd that may be written to. The exit code is 1 if the bug showed.
"""

import queue
import sys
import time
import uuid
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import grpc  # type: ignore[import-untyped]
from etcd3 import etcdrpc as rpc  # type: ignore[import-not-found]

KEY = f"/{uuid.uuid4()}".encode()
BATCH = 50


def write(channel: Any, deadline: float) -> None:
    kv = rpc.KVStub(channel)
    while time.monotonic() < deadline:
        kv.Put(rpc.PutRequest(key=KEY, value=b"value"), 30)


def watch_batch(channel: Any) -> list[tuple[int, int]]:
    """Returns, for each watch, the revision of its creation and that of its first event."""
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
    return [(created[watch], first[watch]) for watch in first]


def main(address: str, seconds: str) -> int:
    channel = grpc.insecure_channel(address, options=[("grpc.enable_http_proxy", 0)])
    deadline = time.monotonic() + float(seconds)
    watches = []
    with ThreadPoolExecutor(8) as threads:
        for _ in range(8):
            threads.submit(write, channel, deadline + 3)
        while time.monotonic() < deadline:
            watches += watch_batch(channel)
    early = [(created, first) for created, first in watches if first <= created]
    for created, first in early[:3]:
        print(f"a watch that was created at revision {created} received an event of revision {first}")
    print(f"{len(early)} of {len(watches)} watches received an event that does not follow their creation")
    return int(bool(early))


if __name__ == "__main__":
    if len(sys.argv) != 3:
        print(__doc__, file=sys.stderr)
        sys.exit(2)
    sys.exit(main(*sys.argv[1:]))
