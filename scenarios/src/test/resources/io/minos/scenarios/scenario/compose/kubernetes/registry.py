"""A private registry on loopback. It serves the image localhost/minos:test from containerd, under any name."""
import base64
import http.server
import subprocess

MEDIA_TYPE, DIGEST = subprocess.check_output(["ctr", "images", "list", "name==localhost/minos:test"],
                                             text=True).splitlines()[1].split()[1:3]


class Registry(http.server.BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        if self.headers["Authorization"] != "Basic " + base64.b64encode(b"user:password").decode():
            self.send_response(401)
            self.send_header("WWW-Authenticate", 'Basic realm="test"')
            self.end_headers()
            return
        reference = self.path.rsplit("/", 1)[1]
        digest = reference if reference.startswith("sha256:") else DIGEST
        content = subprocess.check_output(["ctr", "content", "get", digest])
        self.send_response(200)
        self.send_header("Content-Type", MEDIA_TYPE)
        self.send_header("Content-Length", str(len(content)))
        self.send_header("Docker-Content-Digest", digest)
        self.end_headers()
        if self.command == "GET":
            self.wfile.write(content)

    do_HEAD = do_GET


http.server.ThreadingHTTPServer(("127.0.0.1", 5000), Registry).serve_forever()
