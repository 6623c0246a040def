"""Reproducibility, and builds that fail or are interrupted."""

import os
import shlex
import shutil
import subprocess
import unittest

from fixture import KEY, VERSION, clone, copy_of, has_secret, hashes, new_directory, release, run, unsigned


class BuildTest(unittest.TestCase):
    def test_interrupted_build_in_another_environment_ends_with_identical_files(self):
        name, destination = "second clone", new_directory()
        (clone(name) / "docs/untracked.md").write_text("This file must not reach the tarball.")
        command = [clone(name) / "bin/release", VERSION, "--trial", "--key", KEY, "--repository", destination]
        with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as process:
            try:
                self.assertTrue(any("Building Matriarch ::" in line for line in process.stdout))
                self.assertIn(".lock", run(*command, status=1))
            finally:
                process.terminate()
                process.communicate(timeout=120)
        self.assertEqual((130, {}), (process.returncode, hashes(destination)))

        run(*command, env={"TZ": "Asia/Kathmandu", "LC_ALL": "C"}, umask=0o077)

        second = hashes(clone(name) / "target/release" / VERSION)
        contents = {(file, checksum) for file, checksum in second.items() if not file.endswith((".asc", "central-bundle.zip"))}
        self.assertEqual(set(hashes(unsigned()).items()), contents)
        self.assertEqual("?? docs/untracked.md\n", run("git", "-C", clone(name), "status", "--porcelain"))

    def test_failed_build_uploads_nothing_and_no_program_receives_a_secret(self):
        programs, destination = new_directory(), new_directory()
        for name, action in {"mvn": "exit 7", "gpg": f'exec {shlex.quote(shutil.which("gpg"))} "$@"'}.items():
            (programs / name).write_text(f'#!/bin/sh\n{{ echo "$*"; env; }} >> "$0.calls"\n{action}\n')
            (programs / name).chmod(0o755)
        path = {"PATH": f"{programs}:{os.environ['PATH']}"}
        self.assertIn("exited with 7", release("--output", new_directory(), "--repository", destination, env=path, status=1))
        self.assertEqual({}, hashes(destination))
        for name in ("mvn", "gpg"):
            self.assertFalse(has_secret((programs / f"{name}.calls").read_text()))

    def test_build_from_other_inputs_is_not_reused(self):
        output = copy_of(unsigned())
        self.assertIn("example.net", release("--output", output.parent, "--url", "https://example.net", status=1))
        self.assertEqual(hashes(unsigned()), hashes(output))
