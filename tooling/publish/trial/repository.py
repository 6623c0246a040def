"""An HTTP repository on 127.0.0.1 that requires credentials and does not allow a released file to be replaced."""

import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from fixture import ENCODED_CREDENTIALS


class Repository(ThreadingHTTPServer):
    def __init__(self, test):
        super().__init__(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.options = ["--repository", f"{self.url}/maven", "--downloads", f"{self.url}/downloads"]
        self.files = {}
        self.reads = []
        self.writes = []
        # Faults: drop the connection after this many writes, and store only this many bytes of a file.
        self.write_limit = None
        self.size_limit = None
        threading.Thread(target=self.serve_forever, daemon=True).start()
        test.addCleanup(self.server_close)
        test.addCleanup(self.shutdown)


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        if not self.is_authorized():
            self.respond(401)
        elif self.path in self.server.files:
            self.server.reads.append(self.path)
            self.respond(200, self.server.files[self.path])
        else:
            self.respond(404)

    def do_PUT(self):
        data = self.rfile.read(int(self.headers["Content-Length"]))
        if not self.is_authorized():
            self.respond(401)
        elif self.path in self.server.files and "maven-metadata" not in self.path:
            self.respond(409)
        elif len(self.server.writes) != self.server.write_limit:
            self.server.files[self.path] = data[: self.server.size_limit]
            self.server.writes.append(self.path)
            self.respond(201)

    def is_authorized(self):
        return self.headers["Authorization"] == f"Basic {ENCODED_CREDENTIALS}"

    def respond(self, status, body=b""):
        self.send_response(status)
        self.send_header("WWW-Authenticate", 'Basic realm="trial"')
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_):
        pass
