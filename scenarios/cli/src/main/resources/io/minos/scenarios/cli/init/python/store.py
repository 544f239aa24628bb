"""A placeholder for your store: n1 keeps the data, and the other nodes forward each request to it."""

import os
import socket
import socketserver
import sys
import threading
from pathlib import Path

name, host, port, peer_port, primary, directory = sys.argv[1:]
log = os.open(Path(directory, "log"), os.O_WRONLY | os.O_CREAT | os.O_APPEND | os.O_DSYNC)
entries = [line.split() for line in Path(directory, "log").read_text().splitlines()]
data = {entry[0]: entry[1] for entry in entries if len(entry) == 3}  # a torn entry lacks its full stop
lock = threading.Lock()


def apply(kind: str, key: str, *values: str) -> str:
    with lock:
        if kind != "write" and key not in data:
            return "missing"
        if kind == "cas" and data[key] != values[0]:
            return "different"
        if kind != "read":
            os.write(log, f"\n{key} {values[-1]} .".encode())
            data[key] = values[-1]
        return f"ok {data[key]}"


def forward(request: str) -> str:
    address, _, number = primary.partition(":")
    try:
        with socket.create_connection((address, int(number)), timeout=1) as connection:
            connection.sendall(request.encode())
            return connection.makefile().readline().strip()
    except OSError:
        return "unavailable"


class Handler(socketserver.StreamRequestHandler):
    def handle(self) -> None:
        request = self.rfile.readline().decode()
        if request.startswith(("read ", "write ", "cas ")) and request.endswith("\n"):
            response = apply(*request.split()) if name == "n1" else forward(request)
            self.wfile.write(response.encode() + b"\n")


class Server(socketserver.ThreadingTCPServer):
    allow_reuse_address = True
    request_queue_size = 128


for listening in (peer_port, port):
    threading.Thread(target=Server((host, int(listening)), Handler).serve_forever).start()
threading.Event().wait()
