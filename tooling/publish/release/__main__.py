"""Builds, signs, verifies and uploads a release of the checked-out commit."""

import argparse
import fcntl
import os
import shutil
import signal
import sys
from pathlib import Path
from typing import BinaryIO

import verification
from build import build, export
from destinations import open_destination
from inputs import Inputs, read_inputs
from signing import SigningKey
from staging import stage, write_central_bundle
from system import ROOT, ReleaseError, UsageError, write_atomically
from upload import upload

SECRETS = ("RELEASE_GPG_PASSPHRASE", "RELEASE_REPOSITORY_CREDENTIALS", "RELEASE_DOWNLOADS_CREDENTIALS")
FOOTER = """\
DEST is an existing directory or an https:// URL. Without a destination, nothing
is uploaded. Repeat the command to continue after an interruption.

environment:
  RELEASE_GPG_PASSPHRASE          the key's passphrase (default: ask gpg-agent)
  RELEASE_REPOSITORY_CREDENTIALS  USER:PASSWORD for --repository
  RELEASE_DOWNLOADS_CREDENTIALS   USER:PASSWORD for --downloads

Exits with 0 on success, 1 if a step failed, and 2 for invalid arguments.
See docs/internals/releasing.md."""


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        prog="bin/release", description=__doc__, epilog=FOOTER, formatter_class=argparse.RawDescriptionHelpFormatter, allow_abbrev=False
    )
    parser.add_argument("version", metavar="VERSION", help="such as 1.2.0 or 1.2.0-rc.1 (also alpha and beta)")
    signing = parser.add_mutually_exclusive_group(required=True)
    signing.add_argument("--key", metavar="FINGERPRINT", help="the GnuPG key that signs the release")
    signing.add_argument("--unsigned", action="store_true", help="only build, to reproduce a release")
    parser.add_argument("--source-url", metavar="URL", help="the public Git repository (default: origin)")
    parser.add_argument("--url", help="the project's home page (default: the source URL)")
    parser.add_argument("--maintainer", metavar="'NAME <EMAIL>'", help="the contact in POMs and packages (default: the key's owner)")
    parser.add_argument("--repository", metavar="DEST", help="upload the libraries to this Maven repository")
    parser.add_argument("--downloads", metavar="DEST", help="upload the other files to DEST/VERSION")
    parser.add_argument("--output", metavar="DIR", type=Path, help="build in DIR/VERSION (default DIR: target/release)")
    parser.add_argument("--trial", action="store_true", help="allow placeholder addresses, and only local destinations")
    return parser.parse_args()


def release(options: argparse.Namespace, secrets: dict[str, str]) -> None:
    for program in ["git", "tar", "mvn"] + ([] if options.unsigned else ["gpg"]):
        if not shutil.which(program):
            raise UsageError(f"No {program} in PATH. Install it.")
    repository, downloads = (
        None if location is None else open_destination(option, location, secrets, options.trial)
        for option, location in (("repository", options.repository), ("downloads", options.downloads))
    )
    if options.unsigned and (repository or downloads):
        raise UsageError("An --unsigned build cannot be uploaded. Pass --key instead.")
    key = None if options.unsigned else SigningKey(options.key, secrets["RELEASE_GPG_PASSPHRASE"])
    inputs = read_inputs(options, key.owner if key else "")
    if key:
        key.check_usable()
    output = (options.output or ROOT / "target/release").resolve() / inputs.version
    try:
        output.parent.mkdir(parents=True, exist_ok=True)
    except OSError as error:
        raise UsageError(f"Cannot create the directory {output.parent}: {error.strerror}. Choose another --output.") from None
    with open(f"{output}.lock", "ab") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            raise ReleaseError(f"Another release or its Maven process holds {lock.name}. Wait for it to exit.") from None
        if not output.exists():
            create(inputs, output, lock)
        print(f"Verifying {output}")
        for leftover in output.glob("**/.*.asc.partial"):
            leftover.unlink()
        files = verification.check_checksums(inputs, output)
        if key:
            sign(key, output, files)
            upload(output, inputs.version, key, repository, downloads)
    print(f"Matriarch {inputs.version} is in {output}")
    print("The upload is complete." if repository or downloads else "Nothing was uploaded.")


def create(inputs: Inputs, output: Path, lock: BinaryIO) -> None:
    """Creates the output directory by renaming, so that it exists only after a complete and checked build."""
    work, log = Path(f"{output}.partial"), Path(f"{output}.log")
    if work.exists():
        shutil.rmtree(work)
    print(f"Building {inputs.version} from {inputs.commit}; Maven logs to {log}")
    export(inputs, work / "source")
    tools = build(work / "source", log, lock)
    stage(inputs, tools, work / "source", work / "staged")
    verification.check_contents(inputs, work / "staged")
    (work / "staged").rename(output)
    shutil.rmtree(work)


def sign(key: SigningKey, output: Path, files: list[Path]) -> None:
    unsigned = [file for file in files if not Path(f"{file}.asc").exists()]
    # Existing signatures come first, so that nothing is signed in a directory that changed after an earlier attempt.
    verification.check_signatures(key, output, [file for file in files if file not in unsigned])
    print(f"Signing {len(unsigned)} of {len(files)} files with {key.fingerprint}")
    for file in unsigned:
        write_atomically(Path(f"{file}.asc"), key.sign(file))
    verification.check_signatures(key, output, unsigned)
    write_central_bundle(output)


def main() -> int:
    # Maven and its plugins must not inherit the secrets.
    secrets = {name: os.environ.pop(name, "") for name in SECRETS}
    # Jars record the modes of their files.
    os.umask(0o022)
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        release(parse_options(), secrets)
        return 0
    except (ReleaseError, OSError) as error:
        print(f"release: {error}", file=sys.stderr)
        return getattr(error, "exit_code", 1)
    except KeyboardInterrupt:
        print("release: Interrupted. Run the same command again to continue.", file=sys.stderr)
        return 130


if __name__ == "__main__":
    sys.exit(main())
