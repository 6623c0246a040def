"""Reconciles the CycloneDX plugin's view of the dependencies with the files that the build really packaged."""

import json
import uuid
from pathlib import Path
from typing import Any
from urllib.parse import parse_qs, urlsplit
from zipfile import ZipFile

from system import ReleaseError, digest, files_in

Json = dict[str, Any]
Coordinates = tuple[str, str, str]


def of_distribution(target: Path) -> bytes:
    """Describes lib/matriarch.jar, which merges exactly the jars in target/libraries. The build omits some declared dependencies."""
    bom = read(target)
    merged = files_in(target / "libraries")
    bom["components"] = [component for component in bom["components"] if jar_name(component) in merged]
    missing = set(merged) - set(map(jar_name, bom["components"]))
    if missing:
        raise ReleaseError(f"The tarball's SBOM lacks {sorted(missing)}. Declare them as compile or runtime dependencies.")
    kept = {component["bom-ref"] for component in [bom["metadata"]["component"], *bom["components"]]}
    graph = {node["ref"]: node.get("dependsOn", []) for node in bom["dependencies"]}

    def kept_dependencies(ref: str) -> set[str]:
        return {found for child in graph.get(ref, []) for found in ([child] if child in kept else kept_dependencies(child))}

    bom["dependencies"] = [{"ref": ref, "dependsOn": sorted(kept_dependencies(ref))} for ref in sorted(kept)]
    for component in list(bom["components"]):
        add_undeclared(bom, component, embedded_artifacts(merged[jar_name(component)]))
    return serialize(bom, target / "matriarch.jar")


def of_shaded_jar(jar: Path) -> bytes:
    """Describes a library and its dependencies, including the embedded ones that its POM no longer declares."""
    bom = read(jar.parent)
    embedded = embedded_artifacts(jar)
    add_undeclared(bom, bom["metadata"]["component"], embedded)
    for component in bom["components"]:
        if coordinates(component) in embedded:
            component["properties"] = [{"name": "matriarch:shaded", "value": "true"}]
    return serialize(bom, jar)


def embedded_artifacts(jar: Path) -> set[Coordinates]:
    """Returns the group, name and version of each Maven artifact in a jar."""
    with ZipFile(jar) as archive:
        texts = [archive.read(name).decode() for name in archive.namelist() if name.endswith("/pom.properties")]
    found = [dict(line.split("=", 1) for line in text.splitlines() if "=" in line) for text in texts]
    return {(each["groupId"], each["artifactId"], each["version"]) for each in found}


def read(target: Path) -> Json:
    file = target / "bom.json"
    if not file.exists():
        raise ReleaseError(f"The build did not write {file}. The module needs the CycloneDX plugin, and Maven must not be offline.")
    return dict(json.loads(file.read_bytes()))


def coordinates(component: Json) -> Coordinates:
    return component["group"], component["name"], component["version"]


def jar_name(component: Json) -> str:
    classifier = parse_qs(urlsplit(component["purl"]).query).get("classifier", [])
    return "-".join([component["name"], component["version"], *classifier]) + ".jar"


def add_undeclared(bom: Json, container: Json, embedded: set[Coordinates]) -> None:
    """Adds artifacts that a dependency has shaded itself, such as JCTools in Netty. They are not in Maven's dependency graph."""
    node = next(node for node in bom["dependencies"] if node["ref"] == container["bom-ref"])
    for group, name, version in sorted(embedded - set(map(coordinates, [container, *bom["components"]]))):
        purl = f"pkg:maven/{group}/{name}@{version}?type=jar"
        bom["components"].append({"type": "library", "bom-ref": purl, "group": group, "name": name, "version": version, "purl": purl})
        node.setdefault("dependsOn", []).append(purl)


def serialize(bom: Json, jar: Path) -> bytes:
    bom["metadata"]["component"]["hashes"] = [{"alg": "SHA-256", "content": digest(jar.read_bytes())}]
    # The serial number identifies these contents, and is reproducible.
    bom["serialNumber"] = uuid.uuid5(uuid.NAMESPACE_URL, json.dumps(bom, sort_keys=True)).urn
    return json.dumps(bom, indent=2).encode() + b"\n"
