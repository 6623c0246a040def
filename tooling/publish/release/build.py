"""Exports the commit, sets its version and builds it with Maven."""

import os
import re
import subprocess
from email.utils import format_datetime
from pathlib import Path
from typing import BinaryIO
from xml.etree import ElementTree

from inputs import MAINTAINER, Inputs
from system import ReleaseError, files_in, git, run

CHART = "dist/kubernetes/matriarch"


def export(inputs: Inputs, source: Path) -> None:
    """Writes the commit's files to a new directory, with the release's version and metadata."""
    source.mkdir(parents=True)
    archive = source.with_suffix(".tar")
    git("-c", "core.autocrlf=false", "-c", "tar.umask=022", "archive", "--output", archive, inputs.commit)
    run("tar", "-xf", archive, "-C", source)
    committed = ElementTree.parse(source / "pom.xml").findtext("{*}version", "")
    # Only Matriarch's coordinates change. The same digits can be a dependency's version, or name a release in the changelog.
    coordinates = re.compile(rb"(<artifactId>matriarch[\w-]*</artifactId>\s*<version>)" + re.escape(committed.encode()) + b"<")
    for file in files_in(source).values():
        if file.name == "pom.xml" or file.suffix == ".md":
            file.write_bytes(coordinates.sub(rb"\g<1>" + inputs.version.encode() + b"<", file.read_bytes()))
    name, email = MAINTAINER.findall(inputs.maintainer)[0]
    properties = {
        "project.build.outputTimestamp": inputs.timestamp,
        "matriarch.url": inputs.url,
        "matriarch.repository": inputs.source_url,
        "matriarch.commit": inputs.commit,
        "matriarch.maintainer.name": name,
        "matriarch.maintainer.email": email,
    }
    for key, value in properties.items():
        replace(source / "pom.xml", f"<{key}/?>.*", f"<{key}>{value}</{key}>")
    replace(source / CHART / "Chart.yaml", "^version: .*", f"version: {inputs.version}")
    replace(source / CHART / "Chart.yaml", "^appVersion: .*", f"appVersion: {inputs.version}\nhome: {inputs.url}")
    replace(source / CHART / "values.yaml", "^image: .*", f"image: matriarch:{inputs.version}")
    # For dpkg, a tilde sorts a prerelease before the final version.
    debian, debian_version = source / "dist/debian", inputs.version.replace("-", "~")
    replace(debian / "control/control", "^Version: .*", f"Version: {debian_version}")
    replace(debian / "control/control", "^Maintainer: .*", f"Maintainer: {inputs.maintainer}\nHomepage: {inputs.url}")
    replace(debian / "files/changelog", "@version@", debian_version)
    replace(debian / "files/changelog", "^ -- .*", f" -- {inputs.maintainer}  {format_datetime(inputs.time)}")


def replace(file: Path, pattern: str, replacement: str) -> None:
    text, count = re.subn(pattern, lambda _: replacement, file.read_text("utf-8"), flags=re.MULTILINE)
    if count != 1:
        raise ReleaseError(f"Expected one match of '{pattern}' in {file}, found {count}. Update {__file__}.")
    file.write_text(text, "utf-8")


def build(source: Path, log: Path, lock: BinaryIO) -> list[str]:
    """Builds the export without installing anything into the local Maven repository, and returns the tools' versions."""
    command = ["mvn", "verify", "--show-version", "--strict-checksums", "-Ppublish", "-Dstyle.color=never"]
    command += ["-DskipTests", "-Dmaven.test.skip=true", "-Dmatriarch.quick", "-Dharness.skipZooKeeper=true"]
    command += ["-pl", "tooling/publish/bom,tooling/publish/testkit,spring-boot,dist/debian", "-am"]
    environment = dict(os.environ, TZ="UTC", LC_ALL="C.UTF-8")
    # Maven inherits the lock, so that a build that outlives a killed release still excludes the next one.
    with log.open("wb", buffering=0) as stream, subprocess.Popen(
        command, cwd=source, env=environment, pass_fds=[lock.fileno()], stdout=subprocess.PIPE, stderr=subprocess.STDOUT
    ) as maven:
        try:
            for line in maven.stdout or ():
                stream.write(line)
                if re.search(rb"Building Matriarch|\[ERROR] \S", line):
                    print("  " + line.decode(errors="replace").removeprefix("[INFO] ").rstrip())
        except BaseException:
            maven.terminate()
            maven.wait()
            raise
    if maven.returncode != 0:
        raise ReleaseError(f"Maven exited with {maven.returncode}. Its output is in {log}.")
    return re.findall(r"Apache Maven [\d.]+|Java version: [^,]+, vendor: [^,]+", log.read_text("utf-8", "replace"))
