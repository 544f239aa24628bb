#!/usr/bin/env python3
"""Shows without Minos that a new watch's first event can lack its previous value (Debian: python3-etcd3).

    etcd_watch_prev_kv.py ADDRESS [SECONDS]

ADDRESS is HOST:PORT of an etcd that may be written to and is not compacted.
SECONDS and the exit codes are those of etcd_watch_start.py.
"""

import queue
import sys
from typing import Any

from etcd3 import etcdrpc as rpc  # type: ignore[import-not-found]
from etcd_watch_start import BATCH, KEY, main  # type: ignore[import-not-found]


def watch_batch(channel: Any) -> list[str]:
    """Opens BATCH watches, and returns a sentence for each whose first event had no previous value."""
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
    return ["a watch received its first event without the previous value" for had in first.values() if not had]


if __name__ == "__main__":
    sys.exit(main(watch_batch, 5000, __doc__))
