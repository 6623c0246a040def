package io.matriarch.cli;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.tls.Extension;
import io.matriarch.harness.tls.TestIdentity;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.DryStart;
import io.matriarch.server.MatriarchServer;
import io.matriarch.server.config.ConfigException;
import io.matriarch.server.config.ServerConfig;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests which certificates of one CA reach the data, through the client port and the ports between servers. */
@Timeout(240)
@VerifyTier
class CertificateAccessTest {
    private static final String MEMBERS_ONLY = "matriarch.quorum.membersOnly=true\n";
    private static final String VERIFIED = "ssl.quorum.clientHostnameVerification=true\n";

    @TempDir
    Path directory;

    private final TestIdentity ca = TestIdentity.root("ca");
    private final List<MatriarchServer> servers = new ArrayList<>();
    private final List<String> log = new CopyOnWriteArrayList<>();
    private final List<String> addresses = new ArrayList<>();
    private String host = "127.0.0.1";
    private String members = "";

    @BeforeEach
    void issue() throws Exception {
        Files.writeString(directory.resolve("ca.pem"), ca.certificatePem());
        store("server", ca.issue("server", 100, Extension.alternativeNames("ip:127.0.0.1,dns:localhost")));
        store("shop", ca.issue("shop", 100, Extension.alternativeNames("dns:shop.invalid")));
        store("backup", ca.issue("backup,O=Example", 100, Extension.alternativeNames("dns:backup.invalid")));
    }

    @AfterEach
    void stop() {
        servers.forEach(MatriarchServer::close);
        servers.clear();
        addresses.clear();
    }

    @Test
    void onlyMembersAndBackupsJoin() throws Exception {
        start(2, MEMBERS_ONLY + "matriarch.quorum.backupSubjects=CN=other; CN=backup, O=Example");

        assertThat(backUp("shop").exitCode).isNotZero();
        await().until(() -> isLogged("CN=shop", "127.0.0.1", "matriarch.quorum.allowedSubjects"));
        backUp("backup").expect(0);
        backUp("server").expect(0);
        assertThat(run("shop", "ensemble status").output)
                .contains("leads epoch")
                .doesNotContain("membersOnly");
    }

    @Test
    @EnabledOnOs(OS.LINUX) // for a second loopback address
    void byDefault_anApplicationCannotJoinFromItsOwnHost() throws Exception {
        store("shop", ca.issue("shop", 100, Extension.alternativeNames("ip:127.0.0.2")));
        start(2, VERIFIED + "matriarch.quorum.backupSubjects=CN=backup, O=Example");

        assertThat(backUp("shop", "--bind", "127.0.0.2").exitCode).isNotZero();
        await().until(() -> isLogged("CN=shop", "127.0.0.2", "matriarch.quorum.backupSubjects"));
        backUp("backup", "--bind", "127.0.0.2").expect(0);
        backUp("server", "--bind", "127.0.0.2").expect(0);
        assertThat(run("shop", "ensemble status").expect(0)).doesNotContain("membersOnly");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void byDefault_aCertificateThatOnlyServersTrustJoinsFromAnyHost() throws Exception {
        TestIdentity peers = TestIdentity.root("peers");
        Path trusted = Files.writeString(directory.resolve("peers.pem"), ca.certificatePem() + peers.certificatePem());
        store("observer", peers.issue("observer", 100, Extension.alternativeNames("ip:127.0.0.2")));
        start(2, VERIFIED + "ssl.quorum.trustStore.location=" + trusted);

        backUp("observer", "--bind", "127.0.0.2").expect(0);
    }

    @Test
    void byDefault_membersWhoseCertificatesMatchOnlyThroughDnsJoin() throws Exception {
        store("server", ca.issue("server", 100, Extension.alternativeNames("ip:127.0.0.1")));
        host = "localhost";
        start(2, VERIFIED);

        assertThat(isLogged("refused a server")).isFalse();
    }

    @Test
    void withoutHostVerification_theHoleIsReported() throws Exception {
        start(3, "");

        backUp("shop").expect(0);
        await().until(() -> isLogged("CN=shop", "127.0.0.1", "not a member"));
        assertThat(isLogged("CN=server", "not a member")).isFalse();
        assertThat(run("shop", "ensemble status").output).containsOnlyOnce(MEMBERS_ONLY.strip());
        JsonNode status = new JsonMapper().readTree(run("shop", "ensemble status", "--json").output);
        assertThat(status.path("advisories").toString()).contains("membersOnly");
        assertThat(status.path("warnings").toString()).doesNotContain("membersOnly");
        assertThat(DryStart.of(config(1, "")).notices()).anyMatch(notice -> notice.contains("membersOnly"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sslQuorum=false",
                "portUnification=true",
                "ssl.quorum.clientAuth=want",
                "matriarch.quorum.allowedSubjects=backup"
            })
    void authorizationThatCannotWorkPreventsStartup(String line) {
        chooseMembers(2);

        assertThatThrownBy(() -> config(1, MEMBERS_ONLY + line))
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll("matriarch.quorum.", line.split("=", 2)[0]);
    }

    @Test
    void statusReportsStaleQuorumStoresWhileTheyDiffer() throws Exception {
        start(2, "");

        Files.writeString(
                directory.resolve("ca.pem"),
                ca.certificatePem() + TestIdentity.root("next").certificatePem());
        await().until(() -> run("shop", "ensemble status").output.contains("sslQuorumReloadCertFiles"));

        Files.writeString(directory.resolve("ca.pem"), ca.certificatePem());
        await().until(() -> !run("shop", "ensemble status").output.contains("sslQuorumReloadCertFiles"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "dns:a.invalid,dns:b.invalid | dns:B.invalid,dns:a.invalid | dns:a.invalid",
                "uri:spiffe://example.com/a,dns:pod1 | dns:pod2,uri:spiffe://example.com/a | uri:spiffe://example.com/b,dns:pod1",
                "dns:a,uri:urn:a,uri:urn:b | uri:urn:b,uri:urn:a,dns:a | dns:a,uri:urn:a+UID=uri:urn:b"
            })
    void aCertificateWithoutASubjectSharesItsIdentityOnlyWithItsRenewal(String owner, String renewed, String other)
            throws Exception {
        store("owner", ca.issueWithoutSubject(owner));
        store("renewed", ca.issueWithoutSubject(renewed));
        store("other", ca.issueWithoutSubject(other));
        start(1, "");

        run("owner", "shell", "create", "/db", "secret", "auth::cdrwa").expect(0);

        assertThat(run("renewed", "shell", "get", "/db").expect(0)).contains("secret");
        assertThat(run("other", "shell", "get", "/db").expect(1)).contains("permission");
    }

    @Test
    void theOwnerOfAnEmptyIdentityKeepsAccessAndCanRestrictIt() throws Exception {
        store("owner", ca.issueWithoutSubject("uri:spiffe://example.com/owner"));
        store("other", ca.issueWithoutSubject("dns:other.invalid"));
        start(1, "matriarch.x509.emptyIdentity=true");
        run("owner", "shell", "create", "/app", "", "auth::cdrwa").expect(0);
        run("owner", "shell", "create", "/app/db", "secret", "auth::cdrwa").expect(0);
        stop();
        start(1, "");
        run("other", "shell", "get", "/app/db").expect(0);
        run("shop", "shell", "get", "/app/db").expect(1);

        run("owner", "shell", "setAcl", "-R", "/app", "auth::cdrwa").expect(0);

        run("other", "shell", "get", "/app/db").expect(1);
        assertThat(run("owner", "shell", "getAcl", "/app/db").expect(0)).contains("UID=uri:spiffe://example.com/owner");
        run("owner", "shell", "setAcl", "/app", "x509::cdrwa").expect(0);
        run("other", "shell", "ls", "/app").expect(0);
        run("owner", "shell", "setAcl", "/app/db", "x509:UID=dns:other.invalid:r")
                .expect(0);
        run("other", "shell", "get", "/app/db").expect(0);
    }

    private boolean isLogged(String... facts) {
        return log.stream().anyMatch(line -> Stream.of(facts).allMatch(line::contains));
    }

    private void store(String name, TestIdentity identity) throws Exception {
        Files.writeString(directory.resolve(name + ".pem"), identity.pem());
    }

    private String stores(String prefix, String name) {
        return prefix + "keyStore.location=" + directory.resolve(name + ".pem") + "\n" + prefix + "trustStore.location="
                + directory.resolve("ca.pem") + "\n";
    }

    private void chooseMembers(int count) {
        members = IntStream.rangeClosed(1, count)
                .mapToObj(id -> "server.%d=%s:%d:%d\n".formatted(id, host, FreePorts.next(), FreePorts.next()))
                .collect(Collectors.joining("", "sslQuorum=true\n", ""));
    }

    /** All connections come from one address, so host name verification is off. An application would pass it from its own host. */
    private ServerConfig config(int id, String settings) throws IOException {
        Path data = Files.createDirectories(directory.resolve("data" + id));
        Files.writeString(data.resolve("myid"), Integer.toString(id));
        String common = """
                ssl.quorum.clientHostnameVerification=false
                standaloneEnabled=false
                initLimit=10
                syncLimit=10
                matriarch.heartbeat.maxMillis=0
                forceSync=no
                preAllocSize=64
                4lw.commands.whitelist=*
                admin.enableServer=false
                secureClientPortAddress=127.0.0.1
                secureClientPort=0
                """;
        return ServerConfig.load(Files.write(
                data.resolve("zoo.cfg"),
                List.of(
                        common,
                        members,
                        stores("ssl.", "server"),
                        stores("ssl.quorum.", "server"),
                        "dataDir=" + data,
                        settings)));
    }

    private void start(int count, String settings) throws Exception {
        chooseMembers(count);
        for (int id = 1; id <= count; id++) {
            servers.add(MatriarchServer.start(config(id, settings), event -> log.add(event.sentence())));
        }
        for (MatriarchServer server : servers) {
            assertThat(server.awaitServing(Duration.ofSeconds(60))).isTrue();
            addresses.add("127.0.0.1:" + server.secureClientPort());
        }
    }

    private Outcome backUp(String name, String... options) throws IOException {
        Path zooCfg = Files.writeString(directory.resolve(name + ".cfg"), members + stores("ssl.quorum.", name));
        List<String> words = new ArrayList<>(List.of("backup", "--config", zooCfg.toString()));
        words.addAll(List.of("--to", directory.resolve(name + "-copy").toString()));
        words.addAll(List.of(options));
        return execute(words);
    }

    private Outcome run(String name, String command, String... arguments) throws IOException {
        Path client = Files.writeString(
                directory.resolve(name + ".properties"),
                stores("zookeeper.ssl.", name) + "zookeeper.client.secure=true");
        List<String> words = new ArrayList<>(List.of(command.split(" ")));
        words.addAll(List.of("--servers", String.join(",", addresses), "--client-configuration", client.toString()));
        words.addAll(List.of(arguments));
        return execute(words);
    }

    private static Outcome execute(List<String> words) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        int exitCode = Main.commandLine().setOut(writer).setErr(writer).execute(words.toArray(String[]::new));
        return new Outcome(exitCode, output.toString());
    }

    private record Outcome(int exitCode, String output) {
        String expect(int expected) {
            assertThat(exitCode).as(output).isEqualTo(expected);
            return output;
        }
    }
}
