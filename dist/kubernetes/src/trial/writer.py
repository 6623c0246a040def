"""A client that creates znodes continuously, and remembers which creates were acknowledged."""

import random
import socket
import struct
import threading
import time
import uuid

from api import wait_for

CREATE, EXISTS, SYNC = 1, 3, 9


def sized(data):
    return struct.pack(">i", len(data)) + data


class Writer:
    def __init__(self, find_addresses):
        self.find_addresses = find_addresses
        self.connection = None
        self.acknowledged = []
        self.longest_pause_seconds = 0
        self.stopped = threading.Event()
        self.thread = threading.Thread(target=self.write, daemon=True)
        self.thread.start()

    def write(self):
        open_acl = struct.pack(">ii", 1, 31) + sized(b"world") + sized(b"anyone")
        previous = None
        while not self.stopped.wait(0.05):
            path = f"/{uuid.uuid4()}".encode()
            if self.request(CREATE, sized(path) + sized(b"") + open_acl + bytes(4)) == 0:
                self.acknowledged.append(path)
                now = time.monotonic()
                self.longest_pause_seconds = max(self.longest_pause_seconds, now - (previous or now))
                previous = now

    def await_writes(self):
        wanted = len(self.acknowledged) + 3
        wait_for("more writes", lambda: len(self.acknowledged) >= wanted or self.stopped.is_set(), 30)

    def stop(self):
        self.stopped.set()
        self.thread.join()
        self.disconnect()

    def missing(self):
        """Stops writing, and returns the acknowledged paths that do not exist."""
        self.stop()
        wait_for("a server", lambda: self.request(SYNC, sized(b"/")) == 0)
        missing = [path for path in self.acknowledged if self.request(EXISTS, sized(path) + b"\0") != 0]
        self.disconnect()
        return missing

    def request(self, opcode, body):
        """Returns the error code of the reply, or None if there was no reply."""
        try:
            if not self.connection:
                self.connection = socket.create_connection((random.choice(self.find_addresses()), 2181), timeout=0.3)
                self.connection.settimeout(5)
                self.exchange(struct.pack(">iqiq", 0, 0, 4000, 0) + sized(bytes(16)) + b"\0")
            return struct.unpack_from(">i", self.exchange(struct.pack(">ii", 1, opcode) + body), 12)[0]
        except (OSError, IndexError, struct.error):
            self.disconnect()
            return None

    def exchange(self, message):
        self.connection.sendall(sized(message))
        with self.connection.makefile("rb") as reply:
            return reply.read(struct.unpack(">i", reply.read(4))[0])

    def disconnect(self):
        if self.connection:
            self.connection.close()
        self.connection = None
