"""Uploads, including repeated, interrupted and conflicting ones."""

import re
import unittest

from fixture import MAINTAINER, OTHER_KEY, SERVER, TARBALL, VERSION, copy_of, hashes, new_directory, release, signed, unsigned
from repository import Repository

METADATA = "/maven/io/matriarch/matriarch-server/maven-metadata.xml"


class UploadTest(unittest.TestCase):
    def setUp(self):
        self.server = Repository(self)

    def upload(self, output, **options):
        return release("--output", output.parent, "--maintainer", MAINTAINER, *self.server.options, **options)

    def assert_nothing_uploaded(self, fact, output, **options):
        self.assertIn(fact, self.upload(output, status=1, **options))
        self.assertEqual([], self.server.writes)

    def test_directories(self):
        repository, downloads = new_directory(), new_directory()
        release("--output", signed().parent, "--repository", repository, "--downloads", downloads)
        self.assertEqual(hashes(signed() / "downloads"), hashes(downloads / VERSION))
        artifacts = {name: checksum for name, checksum in hashes(repository).items() if "maven-metadata" not in name}
        self.assertEqual(hashes(signed() / "maven"), artifacts)

    def test_interrupted_upload_continues_and_a_repeated_one_writes_nothing(self):
        self.server.write_limit = 100
        self.upload(signed(), status=1)
        self.assertEqual(100, len(self.server.files))
        self.assertEqual([], [name for name in self.server.files if name.endswith((".pom", ".xml"))])
        self.server.write_limit = None
        self.upload(signed())
        for name in hashes(signed() / "maven"):
            self.assertTrue(self.server.files[f"/maven/{name}"] == (signed() / "maven" / name).read_bytes(), name)
        self.server.writes.clear()
        self.upload(signed())
        # The same files with new signatures, as after a build on another machine.
        self.upload(copy_of(unsigned()))
        self.assertEqual([], self.server.writes)

    def test_other_versions_stay_listed(self):
        versions = "<version>9.8.6</version><version>9.8.7</version><version>9.10.0</version>"
        self.server.files[METADATA] = f"<metadata><versioning><versions>{versions}</versions></versioning></metadata>".encode()
        self.upload(signed())
        metadata = self.server.files[METADATA].decode()
        self.assertEqual(["9.8.6", VERSION, "9.8.7", "9.10.0"], re.findall("<version>(.*?)<", metadata))
        self.assertIn("<release>9.10.0<", metadata)

    def test_conflict_at_one_destination_prevents_both_uploads(self):
        for name in (f"{SERVER}.jar", f"{SERVER}.jar.asc"):
            self.server.files = {f"/maven/{name}": b"another release"}
            self.assert_nothing_uploaded(name, signed())

    def test_changed_or_added_file(self):
        for name in (f"downloads/{TARBALL}", "downloads/SHA256SUMS.asc", f"maven/{SERVER}.jar", f"maven/{SERVER}.pom.md5", "maven/added"):
            output = copy_of(signed())
            (output / name).write_bytes(b"changed")
            self.assert_nothing_uploaded((output / name).name, output)

    def test_signatures_of_another_key(self):
        self.assert_nothing_uploaded(".asc", signed(), key=OTHER_KEY)

    def test_wrong_password(self):
        self.assert_nothing_uploaded("RELEASE_REPOSITORY_CREDENTIALS", signed(), env={"RELEASE_REPOSITORY_CREDENTIALS": "trial:wrong"})

    def test_file_that_the_server_truncates(self):
        self.server.size_limit = 10
        self.assertIn("differs", self.upload(signed(), status=1))
