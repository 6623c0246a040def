"""The checks that a staged release must pass before any upload."""

import json
import tempfile
from dataclasses import asdict
from pathlib import Path
from xml.etree import ElementTree
from zipfile import ZipFile

from inputs import Inputs
from signing import SigningKey
from staging import CHECKSUMS, GROUP, MANIFEST, SUMS
from system import ReleaseError, digest, files_in, run

CENTRAL_ELEMENTS = (
    "groupId artifactId version name description url licenses/license/name licenses/license/url "
    "developers/developer/name developers/developer/email scm/connection scm/developerConnection scm/url"
).split()


def unusable(output: Path, problem: str) -> ReleaseError:
    return ReleaseError(f"{problem}. Move {output} away to build again, or pass another --output.")


def check_checksums(inputs: Inputs, output: Path) -> list[Path]:
    """Checks that the directory holds exactly the unchanged files of this release, and returns those that need a signature."""

    def read(name: str) -> bytes:
        if not (output / name).is_file():
            raise unusable(output, f"{name} is missing")
        return (output / name).read_bytes()

    def check(name: str, checksum: str, source: str, kind: str = "sha256") -> str:
        if digest(read(name), kind) != checksum:
            raise unusable(output, f"{name} does not match its checksum in {source}")
        return name

    names = [SUMS] + [check("downloads/" + line[66:], line[:64], SUMS) for line in read(SUMS).decode(errors="replace").splitlines()]
    manifest = json.loads(read(MANIFEST))
    for key, value in asdict(inputs).items():
        if manifest["inputs"].get(key) != value:
            raise unusable(output, f"The existing build has the {key} '{manifest['inputs'].get(key)}', not '{value}'")
    expected = set()
    for name, checksum in manifest["maven"].items():
        names.append(check(f"maven/{name}", checksum, MANIFEST))
        for kind in CHECKSUMS:
            sidecar = f"maven/{name}.{kind}"
            check(f"maven/{name}", read(sidecar).decode(errors="replace"), sidecar, kind)
            expected.add(sidecar)
    expected.update(names, (f"{name}.asc" for name in names))
    for name in files_in(output):
        if name.startswith(("maven/", "downloads/")) and name not in expected:
            raise unusable(output, f"{name} is not a part of the release")
    return [output / name for name in names]


def check_signatures(key: SigningKey, output: Path, files: list[Path]) -> None:
    for file in files:
        if not key.has_signed(file, Path(f"{file}.asc").read_bytes()):
            raise unusable(output, f"{file.name}.asc is not a valid signature by the key {key.fingerprint}")


def check_contents(inputs: Inputs, output: Path) -> None:
    """Checks Maven Central's requirements, and runs the tarball."""
    poms = sorted(output.glob("maven/**/*.pom"))
    for pom in poms:
        check_pom(pom, {(each.parents[1].name, inputs.version) for each in poms})
    for jar in output.glob("maven/**/*.jar"):
        needed = {"sources": ".java", "javadoc": "package-summary.html"}.get(jar.stem.rpartition("-")[2], ".class")
        with ZipFile(jar) as archive:
            if not any(name.endswith(needed) for name in archive.namelist()):
                raise ReleaseError(f"{jar.name} contains no {needed} file. Fix the publish profile of its module.")
    with tempfile.TemporaryDirectory(dir=output.parent) as directory:
        run("tar", "-xzf", output / f"downloads/matriarch-{inputs.version}.tar.gz", "-C", directory)
        reported = run(f"{directory}/matriarch-{inputs.version}/bin/matriarch", "--version")
    if inputs.version not in reported.split():
        raise ReleaseError(f"The tarball reports '{reported}' instead of the version {inputs.version}.")


def check_pom(file: Path, published: set[tuple[str, str]]) -> None:
    contents = file.read_text("utf-8").replace("${project.version}", file.parent.name)
    pom = ElementTree.fromstring(contents)
    for path in CENTRAL_ELEMENTS:
        if not pom.findtext("{*}" + path.replace("/", "/{*}")):
            raise ReleaseError(f"{file.name} has no {path}, which Maven Central requires. Add it to the module's POM.")
    for text in ("${", "SNAPSHOT", "<parent>", "<repositories>"):
        if text in contents:
            raise ReleaseError(f"{file.name} contains '{text}'. A published POM must stand alone and depend only on releases.")
    for dependency in pom.iterfind(".//{*}dependency"):
        group, name, version = (dependency.findtext("{*}" + tag) for tag in ("groupId", "artifactId", "version"))
        if group == GROUP and (name, version) not in published:
            raise ReleaseError(f"{file.name} depends on {name}, which is not published. List it in tooling/publish/bom/pom.xml.")
