"""The clones, keys and builds that all tests share. try.sh creates and deletes TRIAL_DIR."""

import atexit
import base64
import functools
import hashlib
import os
import secrets
import shutil
import subprocess
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
WORK = Path(os.environ["TRIAL_DIR"])
VERSION = "9.8.7-rc.1"
URL = "https://example.org/matriarch"
MAINTAINER = "Release Trial <trial@example.org>"
KEY, OTHER_KEY = "trial@example.org", "other@example.org"
PASSPHRASE, PASSWORD = secrets.token_hex(), secrets.token_hex()
CREDENTIALS = f"trial:{PASSWORD}"
ENCODED_CREDENTIALS = base64.b64encode(CREDENTIALS.encode()).decode()
TARBALL = f"matriarch-{VERSION}.tar.gz"
SERVER = f"io/matriarch/matriarch-server/{VERSION}/matriarch-server-{VERSION}"


def run(*command, status=0, env=None, **options):
    """Returns a command's output, after checking its exit status and that it printed no secret."""
    options.update(stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=1500)
    result = subprocess.run(command, env=os.environ | (env or {}), check=False, **options)
    assert not has_secret(result.stdout), f"{command[0]} printed a secret"
    assert result.returncode == status and "Traceback" not in result.stdout, f"Exit status {result.returncode}:\n{result.stdout}"
    return result.stdout


def has_secret(text):
    return any(secret in text for secret in (PASSPHRASE, PASSWORD, ENCODED_CREDENTIALS))


def new_directory():
    return Path(tempfile.mkdtemp(dir=WORK))


def hashes(directory):
    files = [file for file in directory.rglob("*") if file.is_file()]
    return {str(file.relative_to(directory)): hashlib.sha256(file.read_bytes()).hexdigest() for file in files}


def clone(name):
    directory = WORK / name
    if not directory.exists():
        run("git", "clone", "--quiet", "--shared", ROOT, directory)
        run("git", "-C", directory, "remote", "set-url", "origin", f"{URL}.git")
    return directory


def release(*arguments, version=VERSION, key=KEY, trial=True, checkout="first", **options):
    flags = (["--key", key] if key else ["--unsigned"]) + (["--trial"] if trial else [])
    return run(clone(checkout) / "bin/release", version, *flags, *arguments, **options)


@functools.cache
def unsigned():
    release("--maintainer", MAINTAINER, key=None, env={"TZ": "UTC"}, umask=0o002)
    return clone("first") / "target/release" / VERSION


@functools.cache
def signed():
    output = copy_of(unsigned())
    release("--output", output.parent)
    return output


def copy_of(output):
    return shutil.copytree(output, new_directory() / VERSION)


def create_keys():
    home = new_directory()
    # Without a cache, every signature needs the passphrase.
    (home / "gpg-agent.conf").write_text("default-cache-ttl 0\ns2k-count 65536\n")
    os.environ.update(GNUPGHOME=str(home), RELEASE_GPG_PASSPHRASE=PASSPHRASE)
    atexit.register(run, "gpgconf", "--homedir", home, "--kill", "gpg-agent")
    gpg = ["gpg", "--batch", "--pinentry-mode", "loopback", "--passphrase-fd", "0"]
    for owner in (MAINTAINER, f"Other Key <{OTHER_KEY}>"):
        run(*gpg, "--quick-generate-key", owner, "ed25519", "sign", "1d", input=PASSPHRASE)


os.environ.update(RELEASE_REPOSITORY_CREDENTIALS=CREDENTIALS, RELEASE_DOWNLOADS_CREDENTIALS=CREDENTIALS)
create_keys()
