"""Errors, child processes and file operations that all steps share."""

from __future__ import annotations

import hashlib
import os
import subprocess
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]


class ReleaseError(Exception):
    """A failed step. The message gives the problem and the fix."""

    exit_code = 1


class UsageError(ReleaseError):
    """An invalid argument or a missing prerequisite."""

    exit_code = 2


def run(*command: str | Path, stdin: bytes = b"") -> str:
    """Returns the standard output of a command that must succeed."""
    result = subprocess.run(command, input=stdin, capture_output=True, check=False)
    if result.returncode != 0:
        raise ReleaseError(f"{command[0]} exited with {result.returncode}: {result.stderr.decode(errors='replace').strip()}")
    return result.stdout.decode(errors="replace").strip()


def git(*arguments: str | Path) -> str:
    return run("git", "-C", ROOT, *arguments)


def digest(data: bytes, algorithm: str = "sha256") -> str:
    return hashlib.new(algorithm, data, usedforsecurity=False).hexdigest()


def files_in(directory: Path) -> dict[str, Path]:
    """Returns all files below a directory by their relative names, in sorted order."""
    return {file.relative_to(directory).as_posix(): file for file in sorted(directory.rglob("*")) if file.is_file()}


def write_atomically(file: Path, data: bytes) -> None:
    """Writes a file completely or not at all. The next attempt reuses the temporary file of an interrupted one."""
    file.parent.mkdir(parents=True, exist_ok=True)
    partial = file.with_name(f".{file.name}.partial")
    with partial.open("wb") as stream:
        stream.write(data)
        stream.flush()
        os.fsync(stream.fileno())
    partial.replace(file)
