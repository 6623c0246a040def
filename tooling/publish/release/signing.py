"""Detached OpenPGP signatures, made and verified by GnuPG."""

import tempfile
from pathlib import Path

from system import ReleaseError, UsageError, run


class SigningKey:
    """A secret key in the user's keyring. Without a passphrase, gpg-agent unlocks it."""

    def __init__(self, name: str, passphrase: str) -> None:
        try:
            listing = run("gpg", "--batch", "--with-colons", "--list-secret-keys", "--", name)
        except ReleaseError as error:
            raise UsageError(f"Cannot find --key '{name}'; see 'gpg --list-secret-keys'. {error}") from None
        records = [line.split(":") for line in listing.splitlines()]
        if sum(record[0] == "sec" for record in records) != 1:
            raise UsageError(f"--key '{name}' does not match exactly one key. Pass a fingerprint.")
        self.fingerprint = next(record[9] for record in records if record[0] == "fpr")
        self.owner = next(record[9] for record in records if record[0] == "uid")
        self._passphrase = passphrase

    def check_usable(self) -> None:
        """Reports an expired key or a wrong passphrase before the build instead of after it."""
        with tempfile.NamedTemporaryFile() as empty:
            try:
                self.sign(Path(empty.name))
            except ReleaseError as error:
                advice = "Unlock it in gpg-agent, or set RELEASE_GPG_PASSPHRASE."
                raise UsageError(f"Cannot sign with the key {self.fingerprint}. {advice} {error}") from None

    def sign(self, file: Path) -> bytes:
        command = ["gpg", "--batch", "--local-user", self.fingerprint, "--digest-algo", "SHA512", "--armor", "--output", "-"]
        if self._passphrase:
            command += ["--pinentry-mode", "loopback", "--passphrase-fd", "0"]
        return run(*command, "--detach-sign", file, stdin=self._passphrase.encode()).encode() + b"\n"

    def has_signed(self, file: Path, signature: bytes) -> bool:
        """Returns whether the signature is valid and from this key. Any other key in the keyring would satisfy gpg itself."""
        try:
            status = run("gpg", "--batch", "--no-auto-key-retrieve", "--status-fd", "1", "--verify", "-", file, stdin=signature)
        except ReleaseError:
            return False
        records = {words[1]: words[-1] for words in map(str.split, status.splitlines())}
        return "GOODSIG" in records and records.get("VALIDSIG") == self.fingerprint
