"""A store of one node with eight ways to keep its data. Each makes one classic mistake, and has a correct twin."""

import json
import mmap
import os
import socket
import sys
import time
import zlib
from abc import ABC, abstractmethod
from contextlib import suppress
from pathlib import Path
from typing import Any

PAGE = 4096
Table = dict[str, Any]  # A deleted key has None.


def encode(table: Table, size: int = 0) -> bytes:
    body = json.dumps(table).encode().ljust(size - 8)
    return body + b"%08x" % zlib.crc32(body)


def decode(block: bytes) -> Table:
    """Returns nothing for a block that was never written, or only in part."""
    return dict(json.loads(block[:-8])) if block[-8:] == b"%08x" % zlib.crc32(block[:-8]) else {}


def sync(path: Path) -> None:
    descriptor = os.open(path, os.O_RDONLY)
    os.fsync(descriptor)
    os.close(descriptor)


class Storage(ABC):
    def __init__(self, directory: Path, correct: bool) -> None:
        self.path = directory / "table"
        self.correct = correct
        self.path.touch()
        # After a kill the file may have unsynced changes, which no client may see before they are durable.
        sync(self.path)
        sync(directory)
        self.table = self.load(self.path.read_bytes())

    def load(self, content: bytes) -> Table:
        return decode(content)

    @abstractmethod
    def save(self, key: str) -> None:
        """Returns when the key's new value in `table` is durable."""


class NoDirectorySync(Storage):
    def save(self, key: str) -> None:
        new = self.path.with_suffix(".tmp")
        new.write_bytes(encode(self.table))
        sync(new)
        new.rename(self.path)
        if self.correct:
            sync(self.path.parent)


class RenameBeforeSync(Storage):
    def save(self, key: str) -> None:
        new = self.path.with_suffix(".tmp")
        new.write_bytes(encode(self.table))
        if self.correct:
            sync(new)
        new.rename(self.path)
        sync(self.path)
        sync(self.path.parent)


class Log(Storage):
    """Appends one page for each write."""

    def load(self, content: bytes) -> Table:
        pages = [decode(content[start:start + PAGE]) for start in range(0, len(content), PAGE)]
        self.end = len(pages) * PAGE
        return {key: value for page in pages for key, value in page.items()}

    def append(self, key: str, flags: int = 0) -> None:
        descriptor = os.open(self.path, os.O_WRONLY | flags)
        with mmap.mmap(-1, PAGE) as aligned:
            aligned.write(encode({key: self.table[key]}, PAGE))
            if os.pwrite(descriptor, aligned, self.end) < PAGE:
                raise OSError("No space left on device")
        os.close(descriptor)
        self.end += PAGE


class RetriedSync(Log):
    def save(self, key: str) -> None:
        self.append(key)
        while True:
            try:
                return sync(self.path)
            except OSError:
                time.sleep(0.02)
                if self.correct:
                    self.append(key)


class DirectWithoutSync(Log):
    def save(self, key: str) -> None:
        self.append(key, os.O_DIRECT)
        if self.correct:
            sync(self.path)


class UnsyncedDelete(Log):
    """Leaves a deletion to the sync of the next write."""

    def save(self, key: str) -> None:
        self.append(key)
        if self.correct or self.table[key] is not None:
            sync(self.path)


class RepairInPlace(Log):
    """Drops a torn last page by writing the log again. The correct twin truncates it."""

    def load(self, content: bytes) -> Table:
        last = max(0, len(content) - 1) // PAGE * PAGE
        if content and not decode(content[last:]):
            content = content[:last]
            if self.correct:
                os.truncate(self.path, last)
            else:
                self.path.write_bytes(content)
            sync(self.path)
        return super().load(content)

    def save(self, key: str) -> None:
        self.append(key)
        sync(self.path)


class SegmentsByName(Storage):
    """Rolls its log into numbered files, and replays them in the order of their names, in which 10 precedes 2."""

    SEGMENT = 1 << 20

    def load(self, content: bytes) -> Table:
        names = [path.name for path in self.path.parent.iterdir() if path.name.isdigit()]
        self.number = max(map(int, names), default=1) - 1
        self.roll()
        table: Table = {}
        for name in sorted(names, key=int) if self.correct else sorted(names):
            sync(self.path.with_name(name))
            for line in self.path.with_name(name).read_bytes().split(b"\n"):
                table |= decode(line)
        return table

    def roll(self) -> None:
        self.number += 1
        self.log = self.path.with_name(str(self.number))
        self.log.touch()
        sync(self.path.parent)

    def save(self, key: str) -> None:
        if self.log.stat().st_size > self.SEGMENT:
            self.roll()
        with self.log.open("ab") as file:
            file.write(b"\n" + encode({key: self.table[key]}) + b"\n")  # A torn write must spoil no other line.
        sync(self.log)


class AtomicWrite(Storage):
    """Overwrites the table in place. The correct twin alternates between two copies."""

    SIZE = 8 * PAGE

    def load(self, content: bytes) -> Table:
        return max(decode(content[:self.SIZE]), decode(content[self.SIZE:]), key=lambda copy: copy.get("version") or 0)

    def save(self, key: str) -> None:
        version = self.table["version"] = (self.table.get("version") or 0) + 1
        with self.path.open("r+b") as file:
            file.seek(version % 2 * self.SIZE if self.correct else 0)
            file.write(encode(self.table, self.SIZE))
        sync(self.path)


MISTAKES: dict[str, type[Storage]] = {
    "no-directory-sync": NoDirectorySync,
    "rename-before-sync": RenameBeforeSync,
    "retried-sync": RetriedSync,
    "direct-without-sync": DirectWithoutSync,
    "atomic-write": AtomicWrite,
    "unsynced-delete": UnsyncedDelete,
    "repair-in-place": RepairInPlace,
    "segments-by-name": SegmentsByName,
}


def answer(storage: Storage, request: dict[str, Any]) -> dict[str, Any]:
    """Speaks the messages of an adapter. The elements of the set are keys that consist of digits."""
    key = str(request.get("key", request.get("element", "")))
    if request["type"] == "delete" and storage.table.get(key) is None:
        return {"type": "error", "code": 20}
    if request["type"] in ("write", "add", "delete"):
        storage.table[key] = None if request["type"] == "delete" else request.get("value", 1)
        storage.save(key)
        return {}
    if request["type"] != "read":
        return {"type": "error", "code": 10}
    if not key:
        return {"value": [int(element) for element in storage.table if element.isdigit()]}
    return {"value": storage.table[key]} if storage.table.get(key) is not None else {"type": "error", "code": 20}


def serve(host: str, port: str, directory: str, mistake: str, correct: str) -> None:
    """An I/O error ends the process."""
    storage = MISTAKES[mistake](Path(directory), correct == "true")
    server = socket.create_server((host, int(port)))
    while True:
        with server.accept()[0] as client, suppress(ConnectionError):
            if (line := client.makefile().readline()).endswith("\n"):  # A reset may cut a request short.
                client.sendall(json.dumps(answer(storage, json.loads(line))).encode() + b"\n")


serve(*sys.argv[1:])
