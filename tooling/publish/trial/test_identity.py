"""The commit that a build records, for each way to obtain the sources."""

import hashlib
import os
import shutil
import unittest
from pathlib import Path

from fixture import ROOT, clone, new_directory, run

PROPERTIES = "server/target/classes/io/matriarch/server/internal/build.properties"
UNKNOWN = ("unknown", "false")


def git(directory, *arguments):
    settings = ["-c", "user.name=Trial", "-c", "user.email=trial@example.org", "-c", "commit.gpgSign=false"]
    return run("git", "-C", directory, *settings, *arguments).strip()


def head(directory):
    return git(directory, "log", "-1", "--no-show-signature", "--format=%H %ct")


def commit(directory):
    git(directory, "commit", "--allow-empty", "--message", "A later commit")


def unrelated_repository():
    directory = new_directory()
    git(directory, "init")
    commit(directory)
    return directory


def export(parent, revision="HEAD"):
    archive = new_directory() / "source.tar"
    git(ROOT, "archive", "--prefix=the source/", "--output", archive, revision)
    run("tar", "-xf", archive, "-C", parent)
    return parent / "the source"


def maven(source, module, *arguments, **environment):
    options = ["-Dmatriarch.quick", "-DskipTests", "-Dmaven.test.skip=true", "-Dharness.skipZooKeeper=true"]
    return run("mvn", *arguments, "-pl", module, "-am", *options, cwd=source, env=environment)


def identity(source, **environment):
    maven(source, "server", "compile", "-Dmaven.main.skip", **environment)
    properties = dict(line.split("=") for line in (source / PROPERTIES).read_text().splitlines())
    return properties["commit"], properties["modified"]


def tarball(source):
    return next(source.glob("dist/target/matriarch-*.tar.gz"))


class IdentityTest(unittest.TestCase):
    def test_shallow_clone(self):
        source = new_directory()
        git(source, "clone", "--depth=1", ROOT.as_uri(), ".")
        self.assertEqual((head(ROOT), "false"), identity(source))

    def test_linked_worktree_has_its_own_commit_and_changes(self):
        source = new_directory() / "linked worktree"
        git(clone("with worktree"), "worktree", "add", "--detach", source)
        commit(source)
        (source / "my data").mkdir()
        for name in ("zoo.cfg", "my data/myid"):
            (source / name).touch()
        self.assertEqual((head(source), "false"), identity(source))
        added = source / "wire/src/main/java/Added.java"
        added.touch()
        self.assertEqual((head(source), "true"), identity(source))
        added.unlink()
        (source / "README.md").write_text("Edited")
        self.assertEqual((head(source), "true"), identity(source))

    def test_archive_ignores_an_enclosing_repository(self):
        self.assertEqual((head(ROOT), "false"), identity(export(unrelated_repository())))

    def test_plain_copy_ignores_an_enclosing_repository(self):
        # Git substitutes nothing in the archive of a tree.
        self.assertEqual(UNKNOWN, identity(export(unrelated_repository(), "HEAD^{tree}")))

    def test_clone_builds_without_git(self):
        programs = new_directory()
        for name in {file.name for directory in os.get_exec_path() for file in Path(directory).glob("*")} - {"git"}:
            if program := shutil.which(name):
                (programs / name).symlink_to(program)
        self.assertEqual(UNKNOWN, identity(clone("without git"), PATH=str(programs)))


class TarballTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.source = clone("incremental")
        maven(cls.source, "dist", "package", TZ="America/Los_Angeles")
        cls.checksum = hashlib.sha256(tarball(cls.source).read_bytes()).hexdigest()

    def test_archive_in_another_time_zone_gives_the_same_bytes(self):
        source = export(new_directory())
        maven(source, "dist", "package", TZ="Asia/Kathmandu")
        self.assertEqual(self.checksum, hashlib.sha256(tarball(source).read_bytes()).hexdigest())

    def test_incremental_build_has_the_new_commit(self):
        commit(self.source)
        maven(self.source, "dist", "package")
        installed = new_directory()
        run("tar", "-xzf", tarball(self.source), "--strip-components=1", "-C", installed)
        for home in (self.source, installed):
            self.assertIn(head(self.source)[:8], run(home / "bin/matriarch", "version"))
