"""The values that determine a release's contents, and their validation."""

import argparse
import re
from dataclasses import dataclass
from datetime import datetime, timezone

from system import UsageError, git

NUMBER = r"(0|[1-9][0-9]*)"
VERSION = re.compile(rf"{NUMBER}\.{NUMBER}\.{NUMBER}(?:-(alpha|beta|rc)\.{NUMBER})?")
URL = re.compile(r"https://([\w.-]+)(:\d+)?(/[\w.~%+/-]*)?", re.ASCII)
MAINTAINER = re.compile(r"(\w[\w .,'()-]*) <([\w.+-]+@[\w.-]+)>")
NON_PUBLIC_HOST = re.compile(r"^[^.]*$|(^|\.)(example\.\w+|example|test|invalid|localhost|localdomain|local|internal|lan|arpa|\d+)$")
PLACEHOLDER = re.compile(r"[/@](example|todo|tbd|changeme|placeholder|owner|user(name)?|(your|my)[-_]?(org|name|domain|company))([/.]|$)")


@dataclass(frozen=True)
class Inputs:
    """Two builds with equal inputs and tools produce equal files."""

    version: str
    commit: str
    timestamp: str
    url: str
    source_url: str
    maintainer: str
    trial: bool

    @property
    def time(self) -> datetime:
        return datetime.strptime(self.timestamp, "%Y-%m-%dT%H:%M:%S%z")


def read_inputs(options: argparse.Namespace, key_owner: str) -> Inputs:
    """Combines the command line with the checked-out commit."""
    if not VERSION.fullmatch(options.version):
        raise UsageError(f"Invalid version '{options.version}': expected a release version, such as 1.2.0 or 1.2.0-rc.1.")
    origin = git("config", "--default", "", "--get", "remote.origin.url")
    source_url = options.source_url or origin
    check_url("--source-url" if options.source_url else "The Git origin (the default of --source-url)", source_url, options.trial)
    url = options.url or source_url.removesuffix(".git")
    check_url("--url", url, options.trial)
    maintainer = options.maintainer or key_owner
    contact = MAINTAINER.fullmatch(maintainer)
    if not contact:
        raise UsageError(f"Invalid maintainer '{maintainer}': pass --maintainer 'NAME <EMAIL>', with no symbols in NAME except .,'()-")
    if not options.trial:
        check_public("--maintainer", contact[2], contact[2].split("@")[1])
        check_changelog(options.version)
    changes = git("status", "--porcelain", "--untracked-files=no")
    if changes:
        raise UsageError(f"The release would omit uncommitted changes. Commit or stash them:\n{changes}")
    commit, seconds = git("log", "-1", "--no-show-signature", "--format=%H %ct").split()
    timestamp = datetime.fromtimestamp(int(seconds), timezone.utc).strftime("%Y-%m-%dT%H:%M:%SZ")
    return Inputs(options.version, commit, timestamp, url, source_url, maintainer, options.trial)


def check_url(name: str, url: str, trial: bool) -> None:
    match = URL.fullmatch(url)
    if not match:
        # The message omits the value, because a Git URL can contain a token.
        raise UsageError(f"{name} must be an https:// URL without credentials or a query.")
    if not trial:
        check_public(name, url, match[1])


def check_public(name: str, address: str, host: str) -> None:
    if NON_PUBLIC_HOST.search(host.lower().rstrip(".")) or PLACEHOLDER.search(address.lower()):
        raise UsageError(f"{name} is a placeholder or not public: '{address}'. Pass the real address, or --trial for a local test.")


def check_changelog(version: str) -> None:
    """The tarball contains the changelog, which must not call a final version unreleased."""
    heading = rf"(?mi)^## {re.escape(version)}(?!.*(?:un|not )released)( |$)"
    if "-" not in version and not re.search(heading, git("show", "HEAD:CHANGELOG.md")):
        raise UsageError(f"CHANGELOG.md does not list {version} as released. Commit a heading '## {version} (DATE)'.")
