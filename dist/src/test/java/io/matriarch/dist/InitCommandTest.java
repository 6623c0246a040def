package io.matriarch.dist;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.cli.provision.InitCommand;
import io.matriarch.junit.VerifyTier;
import io.matriarch.provision.directory.Certificates;
import io.matriarch.provision.directory.EnsembleDirectory;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

@VerifyTier
class InitCommandTest {
    @TempDir
    Path parent;

    private final StringWriter output = new StringWriter();

    private Path root() {
        return parent.resolve("ensemble");
    }

    private int init(String arguments) {
        return new CommandLine(new InitCommand())
                .setOut(new PrintWriter(output))
                .setErr(new PrintWriter(output))
                .execute(Stream.concat(Stream.of("--dir", root().toString()), Stream.of(arguments.split(" ")))
                        .toArray(String[]::new));
    }

    private Map<String, String> files() throws IOException {
        Map<String, String> contents = new TreeMap<>();
        try (Stream<Path> files = Files.walk(root())) {
            for (Path file : files.filter(Files::isRegularFile)
                    .filter(file -> !file.endsWith(".lock"))
                    .toList()) {
                contents.put(root().relativize(file).toString(), Files.readString(file));
            }
        }
        return contents;
    }

    @Test
    void filesArePrivate_andNeverOverwritten() throws IOException {
        assertThat(init("zk1.example.com 10.0.0.2 [fd00::3]")).isZero();
        Map<String, String> before = files();
        for (String name : before.keySet()) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(root().resolve(name))))
                    .endsWith("------");
        }
        assertThat(before.get("hosts/10.0.0.2/zoo.cfg")).contains("server.3=[fd00::3]:2888:3888");

        assertThat(init("other")).isEqualTo(1);
        EnsembleDirectory.open(root()).close();
        assertThat(files()).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a b A|twice",
                "a:2181|a:2181",
                "ops@a|ops@a",
                "../a|../a",
                "a,b|a,b",
                "0.0.0.0|0.0.0.0",
                "a localhost|loopback",
                "a --admin-port 2888|must differ",
                "a --client-port 70000|70000",
                "a --data-dir data|absolute",
                "a --set tickTime=often|often",
                "a --set server.2=b:1:2|server.2",
                "a --set audit.enabel=true|audit.enable",
                "127.0.0.1 --prefix /x|separate"
            })
    void invalidInput_createsNothing(String arguments, String fact) {
        assertThat(init(arguments)).isEqualTo(2);
        assertThat(output.toString().replaceFirst("(?s)Usage:.*", "")).contains(fact);
        assertThat(parent).isEmptyDirectory();
    }

    @Test
    void hostFiles_areDerivedFromTheDescription() throws IOException {
        assertThat(init("a b c --set tickTime=500")).as("%s", output).isZero();
        assertThat(output.toString()).doesNotContain("Warning");
        Files.writeString(root().resolve("hosts/a/zoo.cfg"), "maxClientCnxns=7\n", StandardOpenOption.APPEND);
        try (EnsembleDirectory directory = EnsembleDirectory.open(root())) {
            directory.save(directory
                    .inventory()
                    .with(io.matriarch.core.quorum.Configuration.parse("server.1=a:2888:3888"))
                    .withHost("b"));
        }
        assertThat(files().get("hosts/a/zoo.cfg"))
                .contains("tickTime=500")
                .doesNotContain("maxClientCnxns", "tickTime=2000", "server.2");
        assertThat(files().get("hosts/b/zoo.cfg")).contains("server.4=b:2888:3888:observer");
        assertThat(files()).doesNotContainKeys("hosts/a/initialize", "hosts/b/initialize");
    }

    @Test
    void aLogDirectory_isNotLookedForOnThisMachine() throws IOException {
        Path file = Files.createFile(parent.resolve("file"));

        assertThat(init("a --set dataLogDir=" + file + "/log")).as("%s", output).isZero();
    }

    @ParameterizedTest
    @CsvSource({"a b", "a b --plaintext"})
    void presentAndFutureMembers_areIsolated_andShareOneSecret(String arguments) throws IOException {
        assertThat(init(arguments)).isZero();
        try (EnsembleDirectory directory = EnsembleDirectory.open(root())) {
            directory.save(directory.inventory().withHost("c"));
        }
        Map<String, String> files = files();
        for (String host : List.of("a", "b", "c")) {
            assertThat(files.get("hosts/" + host + "/zoo.cfg").lines())
                    .contains(
                            "matriarch.isolation=true",
                            "enforceQuota=true",
                            "matriarch.session.secretFile=/etc/zookeeper/matriarch/session-secrets");
            assertThat(files.get("hosts/" + host + "/session-secrets"))
                    .matches("[0-9a-f]{64}\n")
                    .isEqualTo(files.get("session-secrets"));
        }
    }

    @Test
    void aRenewal_givesTheHostsANewRevision() throws IOException {
        init("a");
        String before = files().get("hosts/a/revisions");
        try (EnsembleDirectory directory = EnsembleDirectory.open(root())) {
            new Certificates(directory).renew();
        }
        assertThat(files().get("hosts/a/revisions")).startsWith(before).isNotEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource({"ssh", "rotation", "role", "host", "tls", "clientPort"})
    void nullInARequiredField_isRejectedWithItsLine(String field) throws IOException {
        init("a");
        Path file = root().resolve("ensemble.json");
        String text = Files.readString(file).replaceFirst("(\"" + field + "\" : )[^,\n]*", "$1null");
        Files.writeString(file, text);
        long line = text.substring(0, text.indexOf('"' + field + "\" : null") + 1)
                .lines()
                .count();

        assertThatThrownBy(() -> EnsembleDirectory.open(root()))
                .hasMessageContainingAll("line " + line + ":", field, "null");
    }

    @Test
    void invalidSecret_reachesNoHost_andIsNotShown() throws IOException {
        init("a");
        Files.writeString(root().resolve("session-secrets"), "hunter2\n");
        assertThatThrownBy(() -> EnsembleDirectory.open(root()))
                .hasMessageContainingAll("session-secrets", "line 1")
                .hasMessageNotContaining("hunter2");
        assertThat(files().get("hosts/a/session-secrets")).doesNotContain("hunter2");
    }

    /** Servers get the files of a stage one by one, and applications only between the two commands. */
    @Test
    void duringARotation_everyHandshakeThatCanOccurSucceeds() throws Exception {
        init("a b");
        List<Map<String, String>> stages = new ArrayList<>(List.of(files()));
        for (int stage = 1; stage <= 4; stage++) {
            try (EnsembleDirectory directory = EnsembleDirectory.open(root())) {
                new Certificates(directory).advanceRotation();
            }
            stages.add(files());
        }
        for (int one = 0; one <= 4; one++) {
            for (int other = 0; other <= 4; other++) {
                Map<String, String> server = stages.get(one);
                Map<String, String> peer = stages.get(other);
                if (Math.abs(one - other) <= 1 || (other == 0 && one <= 2) || (other == 2 && one >= 2)) {
                    assertThat(List.of(
                                    trusts(peer.get("hosts/b/ca.pem"), server.get("hosts/a/server.pem")),
                                    trusts(peer.get("backup/ca.pem"), server.get("hosts/a/server.pem")),
                                    trusts(server.get("hosts/a/ca.pem"), peer.get("backup/quorum.pem")),
                                    trusts(server.get("hosts/a/client-ca.pem"), peer.get("admin/client.pem"))))
                            .as("stages %d and %d", one, other)
                            .containsOnly(true);
                }
                assertThat(trusts(server.get("hosts/a/ca.pem"), peer.get("admin/client.pem")))
                        .isFalse();
            }
        }
        assertThat(trusts(
                        stages.get(4).get("hosts/a/client-ca.pem"),
                        stages.get(0).get("admin/client.pem")))
                .isFalse();
        assertThat(trusts(stages.get(4).get("hosts/a/ca.pem"), stages.get(0).get("hosts/b/server.pem")))
                .isFalse();
    }

    private static boolean trusts(String trustStore, String keyStore) throws GeneralSecurityException {
        for (Certificate authority : certificates(trustStore)) {
            try {
                certificates(keyStore).iterator().next().verify(authority.getPublicKey());
                return true;
            } catch (java.security.SignatureException e) {
                // Try the next authority.
            }
        }
        return false;
    }

    private static Collection<? extends Certificate> certificates(String pem) throws GeneralSecurityException {
        return CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(
                        pem.substring(pem.indexOf("-----BEGIN CERTIFICATE")).getBytes(StandardCharsets.US_ASCII)));
    }

    @Test
    void companyCa_listsTheMissingFiles_andCreatesNoKey() {
        assertThat(init("a --company-ca --alt-name lb.example.com --set maxClientCnxns=7"))
                .isZero();

        assertThat(output.toString())
                .contains("authority/servers.pem is missing", "hosts/a/server.pem is missing", "[a, lb.example.com]")
                .doesNotContain("Warning: --set");
        assertThat(root().resolve("authority")).isEmptyDirectory();
        assertThat(root().resolve("hosts/a/server.pem")).doesNotExist();
    }
}
