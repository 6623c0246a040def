"""Works only while it leads. Usage: python3 service.py SIDECAR PATH"""

import signal
import sys
import time

from candidate import Candidate


def main(sidecar: str, path: str) -> None:
    # Without a handler, PID 1 of a container would ignore SIGTERM.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
    candidate = Candidate(sidecar, path)
    while True:
        candidate.wait()
        now = time.time()
        # Check the lease before each unit of work, and send the token with it.
        while (token := candidate.token()) is not None:
            print(f"{now:.6f} leading with token {token}", flush=True)
            time.sleep(0.1)
            now = time.time()
        print(f"{now:.6f} not leading", flush=True)


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    main(sys.argv[1], sys.argv[2])
