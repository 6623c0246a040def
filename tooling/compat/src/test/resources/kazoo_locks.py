"""Takes kazoo's locks on request. Arguments: SERVERS PATH. Commands on standard input: "KIND MILLIS" or "release"."""

import sys

from kazoo.client import KazooClient
from kazoo.exceptions import LockTimeout

client = KazooClient(hosts=sys.argv[1])
client.start(timeout=30)
held = []
for line in sys.stdin:
    kind, *arguments = line.split()
    if kind == "release":
        held.pop().release()
        print("released", flush=True)
        continue
    lock = getattr(client, kind)(sys.argv[2])
    try:
        lock.acquire(timeout=int(arguments[0]) / 1000)
        held.append(lock)
        print("held", flush=True)
    except LockTimeout:
        print("timeout", flush=True)
