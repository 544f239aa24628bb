"""A store over HTTP: GET /KEY, PUT /KEY, and PUT with If-Match, which writes only in place of that value.

GET /PREFIX* lists keys and their values, one pair a line.

The first node has the data. The others hand on what they are asked.
"""
import argparse
import http.client
import http.server
import json
import os
import socket
import threading
import time

flags = argparse.ArgumentParser()
for flag in ("--name", "--port", "--peer-port", "--cluster", "--data"):
    flags.add_argument(flag, required=True)
flags.add_argument("--host", default="127.0.0.1")
flags.add_argument("--stale", action="store_true", help="a bug: the others answer for a second with what they read before")
flags.add_argument("--resolve-once", action="store_true", help="a bug: the first node's name is looked up only at the start")
flags = flags.parse_args()

first, address = flags.cluster.split(",")[0].split("=")
if flags.resolve_once:
    host, port = address.split(":")
    address = f"{socket.gethostbyname(host)}:{port}"
data, lock, read_before = {}, threading.Lock(), {}
log = open(os.path.join(flags.data, "log"), "ab+", buffering=0)


def answer(method, key, value, expected):
    """The status, and the value that was read."""
    if flags.name != first:
        return handed_on(method, key, value, expected)
    with lock:
        if key.endswith("*"):
            return 200, "".join(f"{k[1:]} {v}\n" for k, v in data.items() if k.startswith(key[:-1]))
        if method == "GET" or expected is not None and data.get(key) != expected:
            return (200 if method == "GET" else 412, data[key]) if key in data else (404, "")
        log.write(b"\n" + json.dumps([key, value]).encode())
        os.fsync(log.fileno())
        data[key] = value
        return 204, ""


def handed_on(method, key, value, expected):
    asked, told = read_before.get(key, (0, None))
    if flags.stale and method == "GET" and time.monotonic() - asked < 1:
        return told
    connection = http.client.HTTPConnection(address, timeout=5)
    connection.request(method, key, value, {} if expected is None else {"If-Match": expected})
    response = connection.getresponse()
    told = response.status, response.read().decode()
    if method == "GET":
        read_before[key] = time.monotonic(), told
    return told


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        value = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
        try:
            status, text = answer(self.command, self.path, value, self.headers.get("If-Match"))
        except (OSError, http.client.HTTPException) as e:
            status, text = 500, str(e)
        self.send_response(status)
        self.send_header("Content-Length", str(len(text.encode())))  # or a body that a kill cuts off looks complete
        self.end_headers()
        self.wfile.write(text.encode())

    do_PUT = do_GET


log.seek(0)
for line in log.read().splitlines():
    try:
        data.update([json.loads(line)])
    except ValueError:
        pass  # the node was killed while it wrote this
for port in (flags.peer_port, flags.port):
    server = http.server.ThreadingHTTPServer((flags.host, int(port)), Handler)
    threading.Thread(target=server.serve_forever).start()
