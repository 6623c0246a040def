package io.matriarch.debian;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.MarkdownLinks;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.ar.ArArchiveEntry;
import org.apache.commons.compress.archivers.ar.ArArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is in the package. packages.sh installs it. */
class PackageIT {
    /** By name; small files with their text. */
    private static final Map<String, TarArchiveEntry> FILES = new TreeMap<>();

    private static final Map<String, TarArchiveEntry> CONTROL = new TreeMap<>();
    private static final Map<String, String> TEXTS = new TreeMap<>();

    /** The unpacked documentation. */
    @TempDir
    private static Path directory;

    @BeforeAll
    static void read() throws IOException {
        try (InputStream file = new BufferedInputStream(Files.newInputStream(Path.of(System.getProperty("deb"))));
                ArArchiveInputStream deb = new ArArchiveInputStream(file)) {
            for (ArArchiveEntry part = deb.getNextEntry(); part != null; part = deb.getNextEntry()) {
                byte[] bytes = deb.readAllBytes();
                if (part.getName().startsWith("control.tar")) {
                    unpack(bytes, CONTROL);
                } else if (part.getName().startsWith("data.tar")) {
                    unpack(bytes, FILES);
                }
            }
        }
    }

    private static void unpack(byte[] archive, Map<String, TarArchiveEntry> into) throws IOException {
        try (TarArchiveInputStream tar =
                new TarArchiveInputStream(new GZIPInputStream(new ByteArrayInputStream(archive)))) {
            for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                String name = entry.getName().replaceFirst("^\\.", "");
                into.put(name, entry);
                if (entry.isFile() && name.startsWith("/usr/share/doc/")) {
                    Path file = directory.resolve(name.substring(1));
                    Files.createDirectories(file.getParent());
                    Files.copy(tar, file);
                } else if (entry.isFile() && entry.getSize() < 100_000) {
                    TEXTS.put(name, new String(tar.readAllBytes(), StandardCharsets.UTF_8));
                }
            }
        }
    }

    @Test
    void programsAndLibrary_areWhereDebianHasThem() {
        for (String program : new String[] {"matriarch", "zkServer.sh", "zkCli.sh", "zkCleanup.sh"}) {
            assertThat(FILES).containsKey("/usr/share/matriarch/bin/" + program);
            assertThat(FILES.get("/usr/share/matriarch/bin/" + program).getMode() & 0777)
                    .as(program)
                    .isEqualTo(0755);
        }
        assertThat(FILES.get("/usr/bin/matriarch").getMode() & 0777).isEqualTo(0755);
        assertThat(FILES.get("/usr/share/matriarch/lib/matriarch.jar").getSize())
                .isGreaterThan(10_000_000);
        assertThat(FILES.get("/usr/share/zookeeper/bin").getLinkName()).isEqualTo("../matriarch/bin");
        assertThat(FILES.get("/lib/systemd/system/zookeeper.service").getLinkName())
                .isEqualTo("matriarch.service");
    }

    @Test
    void jvmOptionsAndMonitoringFiles_areIncluded() {
        assertThat(FILES)
                .containsKey("/usr/share/matriarch/libexec/jvm-options.sh")
                .containsKey("/usr/share/matriarch/libexec/dns.security")
                .containsKey("/usr/share/matriarch/monitoring/alerts.yml")
                .containsKey("/usr/share/matriarch/monitoring/grafana.json")
                .containsKey("/usr/share/matriarch/monitoring/grafana-services.json");
    }

    @Test
    void completions_areWhereTheShellsLoadThem() {
        assertThat(FILES)
                .containsKey("/usr/share/bash-completion/completions/matriarch")
                .containsKey("/usr/share/zsh/vendor-completions/_matriarch")
                .containsKey("/usr/share/fish/vendor_completions.d/matriarch.fish");
    }

    @Test
    void manualAndChangelog_areThere() {
        assertThat(FILES)
                .containsKey("/usr/share/man/man1/matriarch.1.gz")
                .containsKey("/usr/share/doc/matriarch/changelog.gz");
    }

    @Test
    void everyLink_leadsToAFileInThePackage() throws IOException {
        assertThat(MarkdownLinks.targetsIn(directory))
                .isNotEmpty()
                .filteredOn(Files::notExists)
                .isEmpty();
    }

    @Test
    void everything_belongsToRootAndOthersMayNotWrite() {
        assertThat(FILES).hasSizeGreaterThan(50);
        assertThat(FILES.values()).allSatisfy(entry -> {
            assertThat(entry.getLongUserId()).as(entry.getName()).isZero();
            if (!entry.isSymbolicLink()) {
                assertThat(entry.getMode() & 022).as(entry.getName()).isZero();
            }
        });
    }

    @Test
    void control_saysWhatItReplaces() {
        assertThat(TEXTS.get("/control"))
                .contains("Package: matriarch\n", "Conflicts: zookeeper, zookeeperd\n")
                .doesNotContain("[[");
        for (String script : new String[] {"postinst", "prerm", "postrm"}) {
            assertThat(CONTROL.get("/" + script).getMode() & 0777).as(script).isEqualTo(0755);
        }
    }

    @Test
    void everyUnit_waitsForMountsKeepsRestartingAndIsRemoved() {
        List<String> units = FILES.keySet().stream()
                .filter(name -> name.endsWith(".service") && !FILES.get(name).isSymbolicLink())
                .toList();
        assertThat(units).hasSizeGreaterThanOrEqualTo(3).allSatisfy(unit -> {
            String text = TEXTS.get(unit);
            assertThat(text.substring(0, text.indexOf("[Service]")))
                    .as(unit)
                    .contains("\nRequiresMountsFor=/", "\nStartLimitIntervalSec=0\n");
            for (String script : List.of("/postinst", "/prerm", "/postrm")) {
                assertThat(TEXTS.get(script)).as(script).contains(unit.substring(unit.lastIndexOf('/') + 1));
            }
        });
    }

    @Test
    void mountGenerator_isExecutable() {
        String generator = "/lib/systemd/system-generators/matriarch-mounts";
        assertThat(FILES).containsKey(generator);
        assertThat(FILES.get(generator).getMode() & 0777).isEqualTo(0755);
    }

    /** What the unit and the scripts name must be in the package. */
    @Test
    void unit_startsWhatIsThere() {
        String unit = TEXTS.get("/lib/systemd/system/matriarch.service");
        String program = unit.lines()
                .filter(line -> line.startsWith("ExecStart="))
                .findFirst()
                .orElseThrow()
                .replaceAll("ExecStart=| .*", "");
        assertThat(FILES).containsKey(program).containsKey("/usr/share/matriarch/zoo.cfg");
        assertThat(FILES).containsKeys("/lib/systemd/system/matriarch-backup.service", "/usr/bin/matriarch");
    }
}
