#!/usr/bin/env python3
"""Reproduces the findings on kine without Minos, through etcd's gRPC API (Debian: python3-etcd3).

    kine_findings.py lost-put ADDRESS
    kine_findings.py incomplete-list ADDRESS
    kine_findings.py progress-goes-back ADDRESS
    kine_findings.py refused-create ADDRESS
    kine_findings.py skipped-events ADDRESS OTHER_ADDRESS OTHER_PID

An address is HOST:PORT of a kine or etcd that may be written to and compacted. The exit code is 1 if the bug showed.
All but skipped-events are races, which one attempt can miss; the exit code is then 2.
"""

import os
import queue
import signal
import sys
import time
import traceback
import uuid
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import grpc  # type: ignore[import-untyped]
from etcd3 import etcdrpc as rpc  # type: ignore[import-not-found]

PREFIX = f"/{uuid.uuid4()}/".encode()
END = PREFIX[:-1] + b"0"
TIMEOUT_SECONDS = 30


class RefusedError(Exception):
    """The comparison of a transaction failed."""


def channel(address: str) -> Any:
    return grpc.insecure_channel(address, options=[("grpc.enable_http_proxy", 0)])


def if_unchanged(kv: Any, key: bytes, revision: int, change: Any) -> int:
    """Sends a transaction of the shape that kube-apiserver uses, and returns its revision."""
    compare = rpc.Compare(key=key, target=rpc.Compare.MOD, result=rpc.Compare.EQUAL, mod_revision=revision)
    read = [rpc.RequestOp(request_range=rpc.RangeRequest(key=key))] if revision else []
    response = kv.Txn(rpc.TxnRequest(compare=[compare], success=[change], failure=read), TIMEOUT_SECONDS)
    if not response.succeeded:
        raise RefusedError(key)
    return int(response.header.revision)


def create(kv: Any, name: str) -> int:
    key = PREFIX + name.encode()
    return if_unchanged(kv, key, 0, rpc.RequestOp(request_put=rpc.PutRequest(key=key, value=b"value")))


def lost_put(address: str) -> bool:
    kv = rpc.KVStub(channel(address))

    def put(value: int) -> int:
        request = rpc.PutRequest(key=PREFIX + b"key", value=b"%d" % value)
        return int(kv.Put(request, TIMEOUT_SECONDS).header.revision)

    put(-1)
    with ThreadPoolExecutor(8) as threads:
        revisions = list(threads.map(put, range(200)))
    lost = [value for value, revision in enumerate(revisions)
            if kv.Range(rpc.RangeRequest(key=PREFIX + b"key", revision=revision)).kvs[0].value != b"%d" % value]
    print(f"{len(lost)} of {len(revisions)} acknowledged puts are not there at the revision of their response")
    return bool(lost)


def incomplete_list(address: str) -> bool:
    kv = rpc.KVStub(channel(address))
    lists = []
    with ThreadPoolExecutor(8) as threads:
        creations = {f"key-{number}": threads.submit(create, kv, f"key-{number}") for number in range(500)}
        while not all(creation.done() for creation in creations.values()):
            page = kv.Range(rpc.RangeRequest(key=PREFIX, range_end=END), TIMEOUT_SECONDS)
            lists.append((page.header.revision, {item.key[len(PREFIX):].decode() for item in page.kvs}))
    misses = [(revision, name, creation.result()) for revision, names in lists for name, creation in creations.items()
              if creation.result() <= revision and name not in names]
    for revision, name, created in misses[:3]:
        print(f"the list at revision {revision} lacks {name}, which was created at revision {created}")
    print(f"{len({miss[0] for miss in misses})} revisions with incomplete lists, in {len(lists)} lists")
    return bool(misses)


def skipped_events(address: str, other: str, other_pid: str) -> bool:
    kv = rpc.KVStub(channel(address))
    key = PREFIX + b"object"
    created = create(kv, "object")
    requests: queue.Queue[Any] = queue.Queue()
    requests.put(rpc.WatchRequest(create_request=rpc.WatchCreateRequest(key=PREFIX, range_end=END,
                                                                        start_revision=created)))
    responses = rpc.WatchStub(channel(other)).Watch(iter(requests.get, None), 4 * TIMEOUT_SECONDS)
    next(response for response in responses if response.events)
    os.kill(int(other_pid), signal.SIGSTOP)
    try:
        time.sleep(1)
        deleted = if_unchanged(kv, key, created, rpc.RequestOp(request_delete_range=rpc.DeleteRangeRequest(key=key)))
        # kine keeps the last 1,000 revisions.
        newest = max(create(kv, f"other-{number}") for number in range(1100))
        kv.Compact(rpc.CompactionRequest(revision=newest), TIMEOUT_SECONDS)
    finally:
        os.kill(int(other_pid), signal.SIGCONT)
    for response in responses:
        revisions = [event.kv.mod_revision for event in response.events]
        if response.canceled or deleted in revisions:
            print("the watch was canceled" if response.canceled else "the watch delivered the deletion")
            return False
        if newest in revisions:
            print(f"the watch went on to revision {newest} without the deletion at revision {deleted}")
            return True
    raise RuntimeError("the watch ended early")


def progress_goes_back(address: str) -> bool:
    kv = rpc.KVStub(channel(address))
    requests: queue.Queue[Any] = queue.Queue()
    requests.put(rpc.WatchRequest(create_request=rpc.WatchCreateRequest(key=PREFIX, range_end=END)))
    responses = rpc.WatchStub(channel(address)).Watch(iter(requests.get, None), 4 * TIMEOUT_SECONDS)
    next(responses)
    # An empty progress_request is field 3, which this client's schema lacks.
    progress_request = rpc.WatchRequest.FromString(b"\x1a\x00")

    def write(number: int) -> None:
        create(kv, f"key-{number}")
        for _ in range(5):
            requests.put(progress_request)

    newest = events = notifications = behind = 0
    with ThreadPoolExecutor(8) as threads:
        threads.map(write, range(3000))
        for response in responses:
            events += len(response.events)
            if response.events:
                newest = response.events[-1].kv.mod_revision
            elif not response.canceled:
                notifications += 1
                behind += response.header.revision < newest
            if events == 3000 or response.canceled:
                break
    responses.cancel()
    print(f"{behind} of {notifications} progress notifications had a lower revision than an earlier event")
    return bool(behind)


def refused_create(address: str) -> bool:
    kv = rpc.KVStub(channel(address))

    def create_and_delete(name: str) -> None:
        key = PREFIX + name.encode()
        if_unchanged(kv, key, create(kv, name), rpc.RequestOp(request_delete_range=rpc.DeleteRangeRequest(key=key)))

    def is_refused(name: str) -> bool:
        try:
            create(kv, name)
            return False
        except RefusedError:
            return not kv.Range(rpc.RangeRequest(key=PREFIX + name.encode()), TIMEOUT_SECONDS).kvs

    names = [f"key-{number}" for number in range(300)]
    with ThreadPoolExecutor(16) as threads:
        list(threads.map(create_and_delete, names))
        # kine keeps the last 1,000 revisions.
        newest = max(threads.map(lambda number: create(kv, f"other-{number}"), range(1100)))
        creations = [threads.submit(is_refused, name) for name in names]
        creations[20].result()
        kv.Compact(rpc.CompactionRequest(revision=newest), TIMEOUT_SECONDS)
    refused = sum(creation.result() for creation in creations)
    print(f"{refused} of {len(names)} creations were refused although the key did not exist")
    return bool(refused)


def race(showed: bool) -> int:
    if not showed:
        print("this bug is a race, and one attempt is too small a sample to rule it out")
    return 1 if showed else 2


def main(arguments: list[str]) -> int:
    match arguments:
        case ["lost-put", address]:
            return race(lost_put(address))
        case ["incomplete-list", address]:
            return race(incomplete_list(address))
        case ["progress-goes-back", address]:
            return race(progress_goes_back(address))
        case ["refused-create", address]:
            return race(refused_create(address))
        case ["skipped-events", address, other, other_pid]:
            return int(skipped_events(address, other, other_pid))
    print(__doc__, file=sys.stderr)
    return 2


if __name__ == "__main__":
    try:
        sys.exit(main(sys.argv[1:]))
    except Exception:  # noqa: BLE001 - Python would exit with 1, which means that the bug showed.
        traceback.print_exc()
        sys.exit(2)
