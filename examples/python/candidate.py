"""A client of `matriarch sidecar` that needs only the standard library."""

from __future__ import annotations

import contextlib
import json
import socket
import sys
import threading
import time
import urllib.parse

RETRY_SECONDS = 0.5


def clock() -> int:
    """Returns monotonic milliseconds."""
    return time.monotonic_ns() // 1_000_000


class Candidate:
    """Takes part in an election until it is closed.

    `sidecar` is HOST:PORT or the path of a Unix socket.
    """

    def __init__(self, sidecar: str, path: str, data: str = "") -> None:
        self._sidecar = sidecar
        self._query = urllib.parse.urlencode({"path": path, "data": data})
        self._changed = threading.Condition()
        self._token: int | None = None
        self._valid_until = 0
        self._socket: socket.socket | None = None
        self._closed = threading.Event()
        threading.Thread(target=self._run, daemon=True).start()

    def token(self) -> int | None:
        """Returns the fencing token while the lease is valid, else None."""
        with self._changed:
            return self._token if clock() < self._valid_until else None

    def wait(self) -> None:
        """Blocks until this candidate leads."""
        with self._changed:
            self._changed.wait_for(lambda: self.token() is not None)

    def close(self) -> None:
        """Resigns. Stop the work first: the successor leads at once."""
        with self._changed:
            self._closed.set()
            self._token = None
            if self._socket:
                with contextlib.suppress(OSError):
                    self._socket.shutdown(socket.SHUT_RDWR)

    def _run(self) -> None:
        while not self._closed.is_set():
            try:
                with self._connect() as connection:
                    self._stream(connection)
            except OSError as error:
                print(f"sidecar: {error}", file=sys.stderr)
            self._closed.wait(RETRY_SECONDS)

    def _connect(self) -> socket.socket:
        if "/" not in self._sidecar:
            host, _, port = self._sidecar.rpartition(":")
            return socket.create_connection((host.strip("[]"), int(port)))
        connection = socket.socket(socket.AF_UNIX)
        connection.connect(self._sidecar)
        return connection

    def _stream(self, connection: socket.socket) -> None:
        with self._changed:
            if self._closed.is_set():
                return
            self._socket = connection
        connection.sendall(
            f"POST /election?{self._query}&clock={clock()} HTTP/1.1\r\n"
            "Host: localhost\r\nTransfer-Encoding: chunked\r\n\r\n".encode()
        )
        try:
            with connection.makefile("rb") as lines:
                for line in lines:
                    # Skip the HTTP head, and a line that was cut off.
                    if line.startswith(b"{") and line.endswith(b"\n"):
                        self._update(line)
                        now = b"%d\n" % clock()
                        connection.sendall(b"%x\r\n%s\r\n" % (len(now), now))
        finally:
            self._update(b'{"state": "disconnected"}')

    def _update(self, line: bytes) -> None:
        update = json.loads(line)
        if update["state"] == "failed":
            print(f"sidecar: {update['reason']}", file=sys.stderr)
        with self._changed:
            leads = update["state"] == "leading" and not self._closed.is_set()
            self._token = int(update["fencingToken"]) if leads else None
            self._valid_until = update.get("validUntil", 0)
            self._changed.notify_all()
