"""Uploads the files that a destination lacks. Only Maven's lists of versions are ever replaced."""

from __future__ import annotations

import re
import time
from pathlib import Path
from xml.etree import ElementTree

from destinations import Destination
from signing import SigningKey
from staging import BOM, GROUP, with_checksums
from system import ReleaseError, files_in


def upload(output: Path, version: str, key: SigningKey, repository: Destination | None, downloads: Destination | None) -> None:
    """Checks both destinations for conflicts before it writes to either."""
    plans = []
    if downloads:
        files = {f"{version}/{name}": file for name, file in files_in(output / "downloads").items()}
        plans.append((downloads, missing_files(downloads, files, key)))
    if repository:
        plans.append((repository, missing_files(repository, files_in(output / "maven"), key)))
    for destination, files in plans:
        print(f"Uploading {len(files)} files to {destination.location}")
        for number, name in enumerate(sorted(files, key=upload_order), 1):
            print(f"  [{number}/{len(files)}] {files[name].name}")
            data = files[name].read_bytes()
            destination.put(name, data)
            if destination.get(name) != data:
                raise ReleaseError(f"{destination.location}/{name} differs from the uploaded file. Delete it there, and run again.")
    if repository:
        for pom in sorted(output.glob("maven/**/*.pom")):
            list_version(repository, pom.parents[1].name, version)


def missing_files(destination: Destination, files: dict[str, Path], key: SigningKey) -> dict[str, Path]:
    print(f"Comparing with {destination.location}")
    missing = {}
    for name, file in files.items():
        present = destination.get(name)
        if present is None:
            missing[name] = file
        # A signature contains its time, so that of an earlier attempt can be different and valid.
        elif present != file.read_bytes() and not (file.suffix == ".asc" and key.has_signed(file.with_suffix(""), present)):
            raise ReleaseError(f"{destination.location}/{name} exists with other contents. Nothing was uploaded. Use a new version.")
    return missing


def upload_order(name: str) -> tuple[bool, bool, str]:
    """Puts the files from which users start last, so that the BOM and SHA256SUMS never refer to a missing file."""
    return f"/{BOM}/" in name, ".pom" in name or "SHA256SUMS" in name, name


def list_version(repository: Destination, artifact: str, version: str) -> None:
    """Adds the version to maven-metadata.xml, which version ranges and update tools read."""
    name = f"{GROUP.replace('.', '/')}/{artifact}/maven-metadata.xml"
    data = repository.get(name) or b"<metadata/>"
    try:
        versions = [each.text or "" for each in ElementTree.fromstring(data).iterfind(".//{*}versions/{*}version")]
    except ElementTree.ParseError as error:
        raise ReleaseError(f"{repository.location}/{name} is invalid: {error}. Repair it, and run again.") from None
    if version not in versions:
        data = metadata(artifact, sorted([*versions, version], key=version_order))
    for path, contents in with_checksums({name: data}).items():
        if repository.get(path) != contents:
            repository.put(path, contents)


def version_order(version: str) -> tuple[str, bool, str]:
    number, _, qualifier = re.sub(r"\d+", lambda digits: digits[0].zfill(20), version.lower()).partition("-")
    return number, not qualifier, qualifier


def metadata(artifact: str, versions: list[str]) -> bytes:
    def add(parent: ElementTree.Element, tag: str, text: str | None = None) -> ElementTree.Element:
        child = ElementTree.SubElement(parent, tag)
        child.text = text
        return child

    root = ElementTree.Element("metadata")
    add(root, "groupId", GROUP)
    add(root, "artifactId", artifact)
    versioning = add(root, "versioning")
    add(versioning, "latest", versions[-1])
    add(versioning, "release", [version for version in versions if not version.endswith("-SNAPSHOT")][-1])
    listed = add(versioning, "versions")
    for version in versions:
        add(listed, "version", version)
    add(versioning, "lastUpdated", time.strftime("%Y%m%d%H%M%S", time.gmtime()))
    ElementTree.indent(root)
    return bytes(ElementTree.tostring(root, "UTF-8", xml_declaration=True)) + b"\n"
