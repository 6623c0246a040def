package io.matriarch.dist;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.MarkdownLinks;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is in matriarch-VERSION.tar.gz. */
class TarballIT {
    private static final Pattern NAMED_PAGE = Pattern.compile("(docs/[\\w/.-]+\\.md)(?:#([\\w-]+))?");

    @TempDir
    private static Path directory;

    private static Installation installation;

    @BeforeAll
    static void unpack() throws IOException, InterruptedException {
        installation = Installation.below(directory);
    }

    @Test
    void twoBuilds_giveTheSameBytes() throws IOException {
        Path again = Installation.only(Path.of("target", "once-more"));
        assertThat(Files.mismatch(Installation.tarball(), again)).isEqualTo(-1);
    }

    @Test
    void oneFolder_holdsProgramConfigurationAndLicences() throws IOException {
        try (Stream<Path> top = Files.list(directory)) {
            assertThat(top).singleElement().asString().contains("matriarch-");
        }
        assertThat(Stream.of("LICENSE", "README.md", "conf/zoo.cfg", "docs/guide/operations.md", "lib/matriarch.jar"))
                .allMatch(name -> Files.isRegularFile(installation.file(name)));
        for (String script : List.of("matriarch", "zkServer.sh", "zkCli.sh", "zkEnv.sh", "zkCleanup.sh")) {
            assertThat(installation.file("bin/" + script)).isExecutable();
        }
    }

    @Test
    void everyLink_leadsToAFileInTheTarball() throws IOException {
        assertThat(MarkdownLinks.targetsIn(directory))
                .isNotEmpty()
                .filteredOn(Files::notExists)
                .isEmpty();
    }

    @Test
    void everyPageThatAMessageAlertOrScriptNames_isInTheTarball() throws IOException {
        List<byte[]> contents = new ArrayList<>(
                ownClassesIn(installation.file("lib/matriarch.jar")).values());
        for (String part : List.of("bin", "conf", "libexec", "monitoring", "systemd")) {
            try (Stream<Path> files = Files.walk(installation.file(part))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    contents.add(Files.readAllBytes(file));
                }
            }
        }
        List<MatchResult> links = contents.stream()
                .flatMap(content -> NAMED_PAGE
                        .matcher(new String(content, StandardCharsets.ISO_8859_1))
                        .results())
                .toList();
        assertThat(links).isNotEmpty().allSatisfy(link -> {
            Path page = installation.file(link.group(1));
            assertThat(page).isRegularFile();
            if (link.group(2) != null) {
                assertThat(MarkdownLinks.anchorsIn(page)).as(link.group()).contains(link.group(2));
            }
        });
    }

    @Test
    void eachLibrary_isNamedWithItsLicence() throws IOException {
        String named = Files.readString(installation.file("licenses/README.md"));
        try (Stream<Path> libraries = Files.list(Path.of("target", "libraries"))) {
            List<String> families = libraries
                    .map(library -> library.getFileName().toString())
                    .filter(name -> !name.startsWith("matriarch-"))
                    .map(name -> name.replaceAll("^(jackson|jline|logback|netty|slf4j|zookeeper)-.*|-[0-9].*", "$1"))
                    .distinct()
                    .toList();
            assertThat(families).hasSizeGreaterThan(10).allMatch(named::contains);
        }
        assertThat(installation.file("licenses/EPL-2.0.md")).exists();
    }

    @Test
    void ownClasses_areThoseThatTheUnitTestsRan() throws IOException {
        Map<String, byte[]> compiled = new TreeMap<>();
        for (Path jar : ownJars()) {
            ownClassesIn(jar)
                    .forEach((name, bytes) -> assertThat(compiled.put(name, bytes))
                            .as("another copy of %s, which is in %s", name, jar)
                            .isNull());
        }
        Map<String, byte[]> packed = ownClassesIn(installation.file("lib/matriarch.jar"));

        assertThat(packed.keySet()).hasSizeGreaterThan(1000).isEqualTo(compiled.keySet());
        assertThat(packed.keySet().stream().filter(name -> !Arrays.equals(packed.get(name), compiled.get(name))))
                .allSatisfy(name -> assertThat(new String(compiled.get(name), StandardCharsets.ISO_8859_1))
                        .as(name)
                        .containsAnyOf(
                                "org/bouncycastle/",
                                "org/apache/commons/cli/",
                                "org/apache/commons/text/",
                                "io/prometheus/metrics/",
                                "io/micrometer/prometheusmetrics/"));
    }

    private static List<Path> ownJars() throws IOException {
        try (Stream<Path> libraries = Files.list(Path.of("target", "libraries"));
                Stream<Path> own = Files.list(Path.of("target"))) {
            return Stream.concat(libraries, own)
                    .filter(file -> file.getFileName().toString().matches("matriarch-.*\\.jar"))
                    .toList();
        }
    }

    private static Map<String, byte[]> ownClassesIn(Path file) throws IOException {
        Map<String, byte[]> classes = new TreeMap<>();
        try (JarFile jar = new JarFile(file.toFile())) {
            for (JarEntry entry : Collections.list(jar.entries())) {
                if (entry.getName().matches("io/matriarch/(?!shaded/).*\\.class")) {
                    classes.put(entry.getName(), jar.getInputStream(entry).readAllBytes());
                }
            }
        }
        return classes;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "org.apache.zookeeper.server.quorum.QuorumPeerMain",
                "org.apache.zookeeper.server.ZooKeeperServerMain",
                "org.apache.zookeeper.server.embedded.ZooKeeperServerEmbeddedImpl",
                "org.apache.zookeeper.server.PurgeTxnLog",
                "org.apache.zookeeper.version.VersionInfoMain"
            })
    void whatScriptsStart_isOursAndNotApaches(String name) throws IOException {
        String file = name.replace('.', '/') + ".class";
        try (JarFile jar = new JarFile(installation.file("lib/matriarch.jar").toFile())) {
            byte[] packed = jar.getInputStream(jar.getEntry(file)).readAllBytes();
            assertThat(packed).isEqualTo(Files.readAllBytes(Path.of("target", "classes", file)));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "org.apache.zookeeper.client.FourLetterWordMain",
                "org.apache.zookeeper.server.SnapshotFormatter",
                "org.apache.zookeeper.server.SnapshotComparer",
                "org.apache.zookeeper.server.SnapshotRecursiveSummary",
                "org.apache.zookeeper.server.persistence.TxnLogToolkit"
            })
    void toolsOfApaches_areThere(String name) throws Exception {
        URL[] jar = {installation.file("lib/matriarch.jar").toUri().toURL()};
        try (URLClassLoader loader = new URLClassLoader(jar, ClassLoader.getPlatformClassLoader())) {
            assertThat(loader.loadClass(name).getMethod("main", String[].class)).isNotNull();
        }
    }
}
