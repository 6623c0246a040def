"""The released files, as seen by their users' tools."""

import json
import re
import shutil
import unittest
from pathlib import Path
from zipfile import ZipFile

from fixture import MAINTAINER, PASSWORD, ROOT, SERVER, TARBALL, URL, VERSION, copy_of, hashes, new_directory, release, run, signed
from repository import Repository

LIBRARIES = ("candidate", "core", "keys", "server", "spring-boot-starter", "storage", "testkit", "wire")
CACHE = Path.home() / ".m2/repository"


def unpack(name):
    directory = new_directory()
    run("tar", "-xzf", signed() / "downloads" / name, "--strip-components=1", "-C", directory)
    return directory


def code_directories(jar):
    """Returns the directories with classes or native code, under their names before relocation."""
    with ZipFile(jar) as archive:
        names = [name for name in archive.namelist() if name.endswith((".class", ".so")) and "module-info" not in name]
    return {re.sub(r"io/matriarch/shaded/|/[^/]*$", "", name) for name in names}


class ArtifactsTest(unittest.TestCase):
    def test_exactly_the_libraries_are_published(self):
        suffixes = (".pom", ".jar", "-sources.jar", "-javadoc.jar")
        names = [f"matriarch-{library}-{VERSION}{suffix}" for library in LIBRARIES for suffix in suffixes]
        names += [f"matriarch-bom-{VERSION}.pom", f"matriarch-server-{VERSION}-cyclonedx.json"]
        files = hashes(signed() / "maven")
        expected = [name + suffix for name in names for suffix in ("", ".asc", ".md5", ".sha1", ".sha256", ".sha512")]
        self.assertCountEqual(expected, [Path(name).name for name in files])
        with ZipFile(signed() / "central-bundle.zip") as bundle:
            self.assertCountEqual(files, bundle.namelist())
        for pom in signed().rglob("*.pom"):
            for text in (f"<url>{URL}<", f"<connection>scm:git:{URL}.git<", "<email>trial@example.org<"):
                self.assertIn(text, pom.read_text())
        self.assertEqual([], list(CACHE.glob(f"io/matriarch/*/{VERSION}/*.jar")))

    def test_signatures_and_checksums_verify_until_a_file_changes(self):
        output = copy_of(signed())
        for signature in output.rglob("*.asc"):
            run("gpg", "--verify", signature, signature.with_suffix(""))
        downloads = output / "downloads"
        self.assertEqual(5, len(run("sha256sum", "--check", "--strict", "SHA256SUMS", cwd=downloads).splitlines()))
        with (downloads / TARBALL).open("ab") as file:
            file.write(b"\0")
        run("sha256sum", "--check", "SHA256SUMS", cwd=downloads, status=1)
        run("gpg", "--verify", f"{TARBALL}.asc", TARBALL, cwd=downloads, status=1)

    def test_tarball_reports_the_version(self):
        home = unpack(TARBALL)
        self.assertIn(VERSION, run(home / "bin/matriarch", "--version").split())
        self.assertIn(VERSION, run(home / "bin/zkServer.sh", "version", cwd=home))

    def test_tarball_reports_the_commit_as_unmodified(self):
        commit, date = run("git", "-C", ROOT, "log", "-1", "--format=%H%n%cd", "--date=format-local:%F %R", env={"TZ": "UTC"}).splitlines()
        self.assertIn(f"(commit {commit[:8]}, {date} UTC)", run(unpack(TARBALL) / "bin/matriarch", "version"))

    def test_debian_package_has_the_metadata_and_the_same_jar(self):
        package, root = signed() / f"downloads/matriarch_{VERSION}_all.deb", new_directory()
        for field, value in {"Version": "9.8.7~rc.1", "Maintainer": MAINTAINER, "Homepage": URL}.items():
            self.assertEqual(value, run("dpkg-deb", "--field", package, field).strip())
        run("dpkg-deb", "--extract", package, root)
        self.assertEqual(hashes(unpack(TARBALL) / "lib"), hashes(root / "usr/share/matriarch/lib"))

    def test_chart_has_the_version(self):
        self.assertIn(f"\nversion: {VERSION}\n", (unpack(f"matriarch-chart-{VERSION}.tgz") / "Chart.yaml").read_text())

    @unittest.skipUnless(shutil.which("helm"), "needs Helm")
    def test_helm_renders_the_chart(self):
        self.assertIn(f"matriarch:{VERSION}", run("helm", "template", "zk", signed() / f"downloads/matriarch-chart-{VERSION}.tgz"))

    def test_sbom_matches_the_tarball(self):
        bom = json.loads((signed() / f"downloads/matriarch-{VERSION}.cdx.json").read_bytes())
        self.assert_describes(bom, bom["components"], unpack(TARBALL) / "lib/matriarch.jar")

    def test_sbom_matches_the_shaded_server(self):
        bom = json.loads((signed() / f"maven/{SERVER}-cyclonedx.json").read_bytes())
        shaded = [component for component in bom["components"] if "properties" in component]
        self.assertIn("netty-handler", [component["name"] for component in shaded])
        self.assert_describes(bom, shaded, signed() / f"maven/{SERVER}.jar")

    def assert_describes(self, bom, components, jar):
        """Compares the code in the shipped jar with that in the original jar of each listed component, in both directions."""
        subject = bom["metadata"]["component"]
        self.assertEqual(hashes(jar.parent)[jar.name], subject["hashes"][0]["content"])
        refs = {ref for node in bom["dependencies"] for ref in node.get("dependsOn", [])}
        self.assertEqual({component["bom-ref"] for component in bom["components"]}, refs)
        # Netty embeds JCTools, which therefore has no jar of its own.
        self.assertEqual({"org.jctools"}, {component["group"] for component in components if "hashes" not in component})
        shipped, described = code_directories(jar), set()
        for component in components:
            if component["group"] != "io.matriarch" and "hashes" in component:
                directory = CACHE.joinpath(*component["group"].split("."), component["name"], component["version"])
                checksums = [each["content"] for each in component["hashes"]]
                (original,) = [directory / name for name, checksum in hashes(directory).items() if checksum in checksums]
                self.assertTrue(code_directories(original) & shipped, f"{original.name} is not shipped")
                described |= code_directories(original)
        self.assertEqual(set(), {name for name in shipped - described if "io/matriarch/" not in name})

    def test_projects_resolve_and_run_the_uploaded_libraries(self):
        server, directory = Repository(self), new_directory()
        release("--output", signed().parent, *server.options)
        server.reads.clear()
        modules = ("tooling/outside/projects/plain", "examples/spring-boot")
        settings = Path(__file__).with_name("settings.xml")
        environment = {"TRIAL_URL": f"{server.url}/maven", "TRIAL_PASSWORD": PASSWORD, "TRIAL_CACHE": CACHE.as_uri()}
        environment["MAVEN_OPTS"] = "-XX:TieredStopAtLevel=1"
        for module in modules:
            pom = shutil.copytree(ROOT / module, directory / module, ignore=shutil.ignore_patterns("target")) / "pom.xml"
            pom.write_text(re.sub(r"(<artifactId>matriarch[\w-]*</artifactId>\s*<version>)[^<]+", rf"\g<1>{VERSION}", pom.read_text()))
            log = run("mvn", "-B", "-ntp", "-s", settings, f"-Dmaven.repo.local={directory}/local", "-f", pom, "test", env=environment)
            self.assertRegex(log, r"Tests run: [1-9]\d*, Failures: 0, Errors: 0, Skipped: 0\n")
        jars = {Path(name).name for name in server.reads if name.endswith(".jar")}
        self.assertEqual({f"matriarch-{library}-{VERSION}.jar" for library in LIBRARIES}, jars)
