"""Invalid arguments are rejected before anything is built."""

import sys
import unittest

from fixture import CREDENTIALS, ROOT, URL, WORK, clone, new_directory, release, run

sys.path.append(str(ROOT / "tooling/publish/release"))
from destinations import open_destination
from inputs import check_changelog, check_url
from system import UsageError


class ArgumentsTest(unittest.TestCase):
    def assert_rejected(self, fact, *arguments, **options):
        output = new_directory()
        self.assertIn(fact, release("--output", output, *arguments, status=2, **options))
        self.assertEqual([], list(output.iterdir()))

    def test_versions(self):
        for version in ("1.0.0-SNAPSHOT", "1.0", "v1.0.0", "1.0.0/.."):
            self.assert_rejected(version, version=version)
        self.assertRaisesRegex(UsageError, "CHANGELOG", check_changelog, "9.8.7")

    def test_placeholders(self):
        self.assert_rejected(URL, trial=False)
        for host in ("git.example.com", "matriarch.invalid", "localhost", "127.0.0.1"):
            self.assert_rejected(host, "--source-url", f"https://{host}/matriarch", trial=False)
        # The license's address is the only public one in the POM.
        check_url("--url", "https://www.apache.org/licenses/LICENSE-2.0.txt", trial=False)

    def test_origin_that_cannot_be_published(self):
        for origin in (WORK, f"https://{CREDENTIALS}@example.org/matriarch.git"):
            run("git", "-C", clone("private"), "remote", "set-url", "origin", origin)
            self.assert_rejected("--source-url", checkout="private")

    def test_uncommitted_changes(self):
        (clone("changed") / "README.md").write_text("changed")
        self.assert_rejected("README.md", checkout="changed")

    def test_keys(self):
        self.assert_rejected("missing", key="missing")
        self.assert_rejected("one key", key="example.org")
        self.assert_rejected("RELEASE_GPG_PASSPHRASE", env={"RELEASE_GPG_PASSPHRASE": "wrong"})

    def test_destinations(self):
        self.assert_rejected("--unsigned", "--repository", new_directory(), key=None)
        self.assert_rejected("missing", "--downloads", WORK / "missing")
        self.assert_rejected("--repository", "--repository", "")

    def test_output_that_is_not_a_directory(self):
        file = new_directory() / "file"
        file.write_text("kept")
        for output in (file, file / "below"):
            self.assertIn("--output", release("--output", output, status=2))
        self.assertEqual("kept", file.read_text())

    def test_destination_urls(self):
        # Calls only the parser, so that a broken check cannot cause a request.
        self.assertRaisesRegex(UsageError, "--trial", open_destination, "repository", "https://host.invalid", {}, True)
        self.assertRaisesRegex(UsageError, "plaintext", open_destination, "repository", "http://host.invalid", {}, False)
        self.assertRaisesRegex(UsageError, "CREDENTIALS", open_destination, "repository", "https://a:b@host.invalid", {}, False)
