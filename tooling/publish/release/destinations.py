"""The places that a release can be uploaded to. Both kinds have get, which returns None for a missing file, and put."""

from __future__ import annotations

import base64
import re
from http.client import HTTPException
from pathlib import Path
from typing import Union
from urllib.error import HTTPError
from urllib.request import ProxyHandler, Request, build_opener

from system import ReleaseError, UsageError, write_atomically

URL = re.compile(r"(https?)://([\w.-]+|\[[0-9a-f:]+])(:\d+)?(/[\w.~%+/-]*)?", re.ASCII)
TIMEOUT_SECONDS = 600


def open_destination(option: str, location: str, secrets: dict[str, str], trial: bool) -> Destination:
    """Validates the value of --repository or --downloads, without contacting it."""
    if location and ":" not in location:
        if not Path(location).is_dir():
            raise UsageError(f"--{option} '{location}' is not a directory. Create it, or pass an https:// URL.")
        return Directory(Path(location).resolve())
    variable = f"RELEASE_{option.upper()}_CREDENTIALS"
    url = URL.fullmatch(location)
    if not url:
        # The message omits the value, which can contain a password.
        raise UsageError(f"--{option} must be a directory, or an https:// URL without a query. Put credentials into {variable}.")
    is_local = url[2] in ("127.0.0.1", "[::1]", "localhost")
    if trial and not is_local:
        raise UsageError(f"--trial cannot upload to {location}. Pass a directory or a server on 127.0.0.1.")
    if url[1] == "http" and not is_local:
        raise UsageError(f"--{option} {location} is plaintext. Use https://.")
    if secrets[variable] and ":" not in secrets[variable]:
        raise UsageError(f"Invalid {variable}: expected USER:PASSWORD.")
    return HttpServer(location.rstrip("/"), is_local, variable, secrets[variable])


class Directory:
    """A directory on this machine."""

    def __init__(self, location: Path) -> None:
        self.location = location

    def get(self, name: str) -> bytes | None:
        try:
            return (self.location / name).read_bytes()
        except FileNotFoundError:
            return None

    def put(self, name: str, data: bytes) -> None:
        write_atomically(self.location / name, data)


class HttpServer:
    """A server that accepts PUT with basic authentication, as Maven repositories do."""

    def __init__(self, location: str, is_local: bool, variable: str, credentials: str) -> None:
        self.location = location
        self._opener = build_opener(ProxyHandler({} if is_local else None))
        self._variable = variable
        self._credentials = credentials

    def get(self, name: str) -> bytes | None:
        return self._send("GET", name, None, {"Cache-Control": "no-cache"})

    def put(self, name: str, data: bytes) -> None:
        self._send("PUT", name, data, {"Content-Type": "application/octet-stream"})

    def _send(self, method: str, name: str, data: bytes | None, headers: dict[str, str]) -> bytes | None:
        request = Request(f"{self.location}/{name}", data, headers, method=method)
        if self._credentials:
            # Repositories redirect downloads to other hosts, which must not receive the credentials.
            request.add_unredirected_header("Authorization", "Basic " + base64.b64encode(self._credentials.encode()).decode())
        try:
            with self._opener.open(request, timeout=TIMEOUT_SECONDS) as response:
                return bytes(response.read())
        except HTTPError as error:
            if method == "GET" and error.code == 404:
                return None
            problem = f"HTTP status {error.code}" + (f". Check {self._variable}" if error.code in (401, 403) else "")
        except (OSError, HTTPException) as error:
            problem = str(error)
        raise ReleaseError(f"{method} {request.full_url} failed: {problem}. Run the same command again to continue.")


Destination = Union[Directory, HttpServer]
