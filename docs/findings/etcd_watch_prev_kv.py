#!/usr/bin/env python3
"""Shows without Minos that a new watch's first event can lack its previous value (Debian: python3-etcd3).

    etcd_watch_prev_kv.py ADDRESS SECONDS

ADDRESS is HOST:PORT of an etcd that may be written to and is not compacted. The exit code is 1 if the bug showed.
"""

import queue
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import grpc  # type: ignore[import-untyped]
from etcd3 import etcdrpc as rpc  # type: ignore[import-not-found]
from etcd_watch_start import BATCH, KEY, write  # type: ignore[import-not-found]


def watch_batch(channel: Any) -> list[bool]:
    """Returns, for each watch, whether its first event had a previous value."""
    requests: queue.Queue[Any] = queue.Queue()
    for _ in range(BATCH):
        requests.put(rpc.WatchRequest(create_request=rpc.WatchCreateRequest(key=KEY, prev_kv=True)))
    responses = rpc.WatchStub(channel).Watch(iter(requests.get, None), 30)
    first: dict[int, bool] = {}
    try:
        while len(first) < BATCH:
            response = next(responses)
            if response.events:
                first.setdefault(response.watch_id, response.events[0].HasField("prev_kv"))
    finally:
        requests.put(None)
        responses.cancel()
    return list(first.values())


def main(address: str, seconds: str) -> int:
    channel = grpc.insecure_channel(address, options=[("grpc.enable_http_proxy", 0)])
    rpc.KVStub(channel).Put(rpc.PutRequest(key=KEY, value=b"first"), 30)
    deadline = time.monotonic() + float(seconds)
    watches: list[bool] = []
    with ThreadPoolExecutor(8) as threads:
        for _ in range(8):
            threads.submit(write, channel, deadline + 3)
        while time.monotonic() < deadline:
            watches += watch_batch(channel)
    print(f"{watches.count(False)} of {len(watches)} watches received their first event without its previous value")
    return int(not all(watches))


if __name__ == "__main__":
    if len(sys.argv) != 3:
        print(__doc__, file=sys.stderr)
        sys.exit(2)
    sys.exit(main(*sys.argv[1:]))
