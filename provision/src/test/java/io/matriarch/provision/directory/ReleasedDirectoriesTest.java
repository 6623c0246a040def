package io.matriarch.provision.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.core.isolation.IsolationRule.Owner;
import io.matriarch.provision.directory.Inventory.Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens directories that the code of releases 0.2.0 (065a23c2) and 0.3.0 (4041c716) has written, each with one application. */
class ReleasedDirectoriesTest {
    @TempDir
    Path parent;

    private Path unpack(String commit, String kind) throws IOException {
        try (ZipInputStream zip = new ZipInputStream(getClass().getResourceAsStream(commit + ".zip"))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (entry.isDirectory()) {
                    Files.createDirectories(parent.resolve(entry.getName()));
                } else {
                    Files.copy(zip, parent.resolve(entry.getName()));
                }
            }
        }
        return parent.resolve(kind);
    }

    private static Map<String, String> files(Path root) throws IOException {
        Map<String, String> contents = new TreeMap<>();
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                contents.put(root.relativize(file).toString(), Files.readString(file));
            }
        }
        return contents;
    }

    @ParameterizedTest
    @CsvSource({"065a23c2, tls", "065a23c2, plaintext", "4041c716, tls", "4041c716, plaintext"})
    void aDirectory_keepsItsDescriptionKeysAndPasswords(String commit, String kind) throws IOException {
        Path root = unpack(commit, kind);
        Map<String, String> secrets = files(root);
        secrets.keySet().removeIf(name -> !name.matches(".*(\\.pem|password|session-secrets|revisions|myid)"));

        try (EnsembleDirectory directory = EnsembleDirectory.open(root)) {
            Inventory inventory = directory.inventory();
            App billing = inventory.requireApp("billing");

            assertThat(inventory.founded()).isTrue();
            assertThat(inventory.members())
                    .extracting(Server::host)
                    .containsExactly("zk1.example.com", "zk2.example.com", "zk3.example.com");
            assertThat(inventory.blueprint().altNames()).containsExactly("zk.example.com");
            assertThat(inventory.blueprint().enables(Blueprint.ISOLATION)).isEqualTo(commit.equals("4041c716"));
            assertThat(billing.installDir()).isEqualTo("/etc/billing");
            assertThat(billing.parsedRules())
                    .containsExactly(new Owner("/billing", new AppCredentials(directory, billing).identity()));
            assertThat(InventoryFile.parse(Files.readString(root.resolve(InventoryFile.NAME)), root))
                    .isEqualTo(inventory);
        }
        assertThat(root.resolve(InventoryFile.NAME))
                .content()
                .as("release 0.3.0 can read it")
                .doesNotContain("custody");
        assertThat(root.resolve("hosts/zk2.example.com/zoo.cfg")).content().contains("maxClientCnxns=500\n");
        assertThat(files(root)).containsAllEntriesOf(secrets).containsKey(Revisions.NAME);
    }

    @ParameterizedTest
    @ValueSource(strings = {"tls", "plaintext"})
    void format1_isNotConvertedByAReportOrADryRun(String kind) throws IOException {
        Path root = unpack("065a23c2", kind);
        Map<String, String> before = files(root);

        try (EnsembleDirectory report = EnsembleDirectory.openToRead(root);
                EnsembleDirectory copy =
                        EnsembleDirectory.openCopy(root, Files.createDirectory(parent.resolve("copy")))) {
            assertThat(report.inventory()).isEqualTo(copy.inventory());
        }
        assertThat(files(root)).isEqualTo(before);
    }

    @Test
    void format1_getsAMissingPasswordOnlyFromACommandThatChangesIt() throws IOException {
        Path root = unpack("065a23c2", "plaintext");
        Files.delete(root.resolve("apps/billing/password"));
        Map<String, String> before = files(root);

        try (EnsembleDirectory report = EnsembleDirectory.openToRead(root)) {
            AppCredentials credentials =
                    new AppCredentials(report, report.inventory().requireApp("billing"));
            assertThatThrownBy(credentials::identity).isInstanceOf(IOException.class);
        }
        assertThat(files(root)).isEqualTo(before);

        try (EnsembleDirectory directory = EnsembleDirectory.open(root)) {
            App billing = directory.inventory().requireApp("billing");
            assertThat(billing.parsedRules())
                    .containsExactly(new Owner("/billing", new AppCredentials(directory, billing).identity()));
        }
    }

    @Test
    void aConversionThatHasRecordedNoOwner_isCompleted() throws IOException {
        Path root = unpack("4041c716", "tls");
        Path file = root.resolve(InventoryFile.NAME);
        Files.writeString(file, Files.readString(file).replaceFirst("\"rules\" : .*", "\"rules\" : [ ],"));

        try (EnsembleDirectory directory = EnsembleDirectory.open(root)) {
            assertThat(directory.inventory().requireApp("billing").rules())
                    .singleElement()
                    .asString()
                    .contains("/billing", "CN=billing");
        }
    }

    @Test
    void aLaterFormat_isRefused() throws IOException {
        Path root = unpack("4041c716", "plaintext");
        Path file = root.resolve(InventoryFile.NAME);
        Files.writeString(file, Files.readString(file).replace("\"format\" : 2", "\"format\" : 3"));

        assertThatThrownBy(() -> EnsembleDirectory.open(root)).hasMessageContainingAll("ensemble.json", "format 2");
    }
}
