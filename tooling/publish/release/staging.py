"""Collects a build's artifacts into the directories maven and downloads, with their checksums."""

import gzip
import io
import json
import tarfile
from collections.abc import Iterator
from dataclasses import asdict
from datetime import datetime
from pathlib import Path
from xml.etree import ElementTree
from zipfile import ZipFile

import sbom
from build import CHART
from inputs import Inputs
from system import digest, files_in, write_atomically

GROUP = "io.matriarch"
BOM = "matriarch-bom"
CHECKSUMS = ("md5", "sha1", "sha256", "sha512")
MANIFEST = "downloads/release.json"
SUMS = "downloads/SHA256SUMS"


def stage(inputs: Inputs, tools: list[str], source: Path, output: Path) -> None:
    """Writes the unsigned release. SHA256SUMS covers the downloads, and one of those, the manifest, covers the Maven files."""
    version = inputs.version
    maven = dict(maven_files(source, version))
    manifest = {"inputs": asdict(inputs), "tools": tools, "maven": {name: digest(data) for name, data in maven.items()}}
    packages = [source / f"dist/target/matriarch-{version}.tar.gz", source / f"dist/debian/target/matriarch_{version}_all.deb"]
    downloads = {file.name: file.read_bytes() for file in packages}
    downloads[f"matriarch-chart-{version}.tgz"] = chart(source / CHART, inputs.time)
    downloads[f"matriarch-{version}.cdx.json"] = sbom.of_distribution(source / "dist/target")
    downloads["release.json"] = json.dumps(manifest, indent=2).encode() + b"\n"
    for name, data in with_checksums(maven).items():
        write_atomically(output / "maven" / name, data)
    for name, data in downloads.items():
        write_atomically(output / "downloads" / name, data)
    write_atomically(output / SUMS, "".join(f"{digest(data)}  {name}\n" for name, data in sorted(downloads.items())).encode())


def with_checksums(files: dict[str, bytes]) -> dict[str, bytes]:
    return files | {f"{name}.{kind}": digest(data, kind).encode() for name, data in files.items() for kind in CHECKSUMS}


def maven_files(source: Path, version: str) -> Iterator[tuple[str, bytes]]:
    """Yields the repository path and contents of each file of the BOM and of the libraries that it lists."""
    poms = {ElementTree.parse(pom).findtext("{*}artifactId"): pom for pom in source.glob("**/target/flattened-pom.xml")}
    libraries = [name.text or "" for name in ElementTree.parse(poms[BOM]).iterfind(".//{*}dependency/{*}artifactId")]
    for name in sorted([BOM, *libraries]):
        base = f"{GROUP.replace('.', '/')}/{name}/{version}/{name}-{version}"
        yield f"{base}.pom", poms[name].read_bytes()
        if name != BOM:
            for suffix in (".jar", "-sources.jar", "-javadoc.jar"):
                yield base + suffix, poms[name].with_name(f"{name}-{version}{suffix}").read_bytes()
            jar = poms[name].with_name(f"{name}-{version}.jar")
            if any(group != GROUP for group, _, _ in sbom.embedded_artifacts(jar)):
                yield f"{base}-cyclonedx.json", sbom.of_shaded_jar(jar)


def chart(directory: Path, time: datetime) -> bytes:
    """Packages the chart with fixed times, owners and modes, and without needing Helm."""
    buffer = io.BytesIO()
    with gzip.GzipFile(fileobj=buffer, mode="wb", mtime=0) as compressed, tarfile.open(fileobj=compressed, mode="w") as archive:
        for name, file in files_in(directory).items():
            entry = tarfile.TarInfo(f"{directory.name}/{name}")
            entry.size, entry.mtime = file.stat().st_size, int(time.timestamp())
            archive.addfile(entry, io.BytesIO(file.read_bytes()))
    return buffer.getvalue()


def write_central_bundle(output: Path) -> None:
    """Writes the signed Maven files as the single archive that Maven Central's portal accepts."""
    buffer = io.BytesIO()
    with ZipFile(buffer, "w") as archive:
        for name, file in files_in(output / "maven").items():
            archive.write(file, name)
    write_atomically(output / "central-bundle.zip", buffer.getvalue())
