"""An inventory over HTTP: POST /KEY/restock/N, /KEY/reserve/N and /KEY/level/0.

The first node keeps the stock and a journal. The other nodes forward each request to it.
"""
import argparse
import http.client
import http.server
import json
import os
import threading

parser = argparse.ArgumentParser()
for flag in ("--name", "--host", "--port", "--peer-port", "--cluster", "--data"):
    parser.add_argument(flag, required=True)
parser.add_argument("--retries", type=int, default=0, help="a bug: a request that timed out is forwarded again")
flags = parser.parse_args()
primary, primary_address = flags.cluster.split(",")[0].split("=")
stock: dict[str, int] = {}
lock = threading.Lock()
idle: list[http.client.HTTPConnection] = []


def recover() -> None:
    os.fsync(os.open(flags.data, os.O_RDONLY))
    text = os.pread(journal, os.fstat(journal).st_size, 0)
    whole = text[:text.split(b"\0")[0].rfind(b"\n") + 1]  # A crash may have torn the last record.
    os.ftruncate(journal, len(whole))
    os.fsync(journal)
    stock.update(json.loads(line) for line in whole.splitlines())


def store(key: str, level: int) -> None:
    record = (json.dumps([key, level]) + "\n").encode()
    try:
        if os.write(journal, record) < len(record):
            raise OSError("No space left on device")
        os.fsync(journal)
    except OSError as error:
        print("cannot write the journal:", error, flush=True)
        os._exit(1)
    stock[key] = level


def perform(path: str) -> object:
    key, operation, amount = path.rsplit("/", 2)
    with lock:
        level = stock.get(key, 0)
        if operation == "restock":
            store(key, level + int(amount))
            return None
        if operation == "reserve" and int(amount) <= level:
            store(key, level - int(amount))
        return level if operation == "level" else int(amount) <= level


def forward(path: str, retries: int) -> object:
    with lock:
        connection = idle.pop() if idle else http.client.HTTPConnection(primary_address, timeout=0.5)
    try:
        connection.request("POST", path)
        result = json.load(connection.getresponse())
        idle.append(connection)
        return result
    except TimeoutError:
        if retries == 0:
            raise
        return forward(path, retries - 1)


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def do_POST(self) -> None:
        try:
            body = json.dumps(perform(self.path) if flags.name == primary else forward(self.path, flags.retries))
        except (OSError, ValueError, http.client.HTTPException) as error:
            self.send_error(504, f"{primary} did not respond: {error}")
            return
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body.encode())

    def log_message(self, *arguments: object) -> None:
        pass


class Server(http.server.ThreadingHTTPServer):
    request_queue_size = 128

    def handle_error(self, *arguments: object) -> None:
        pass  # The client has gone.


try:
    journal = os.open(os.path.join(flags.data, "journal"), os.O_RDWR | os.O_CREAT | os.O_APPEND)
    recover()
except OSError as failure:
    raise SystemExit(f"cannot read the journal: {failure}") from failure
threading.Thread(target=Server((flags.host, int(flags.peer_port)), Handler).serve_forever, daemon=True).start()
Server((flags.host, int(flags.port)), Handler).serve_forever()
