package io.matriarch.cli;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.connection.Credentials;
import io.matriarch.admin.connection.FourLetterWord;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.discovery.LeaderTransfer;
import io.matriarch.admin.discovery.ReadingSession;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.tls.Extension;
import io.matriarch.harness.tls.TestIdentity;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.MatriarchServer;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.quorum.LearnerInfo;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests what a certificate may do on each port, with separate CAs for servers and clients and no plaintext port. */
@Timeout(240)
@VerifyTier
class CallerIdentityTest {
    private static final String BOTH_CAS = "admin.needClientAuth=true\nmatriarch.admin.trustClientCa=true\n";
    private static final String CONSOLE = BOTH_CAS + "console.enabled=true\nconsole.allowWrites=true\n";
    private static final String SNAPSHOT = "GET /commands/snapshot?streaming=false&rate_limit=false";

    @TempDir
    Path directory;

    private final TestIdentity serverCa = TestIdentity.root("servers");
    private final TestIdentity clientCa = TestIdentity.root("clients");
    private final TestIdentity server =
            serverCa.issue("server", 100, Extension.alternativeNames("ip:127.0.0.1,dns:localhost"));
    private final TestIdentity backup = serverCa.issue("backup", 100, new Extension[0]);
    private final TestIdentity namesake = serverCa.issue("admin", 100);
    private final TestIdentity admin = clientCa.issue("admin", 100);
    private final TestIdentity shop = clientCa.issue("shop", 100);
    private final List<MatriarchServer> servers = new ArrayList<>();
    private final List<String> log = new CopyOnWriteArrayList<>();
    private final int quorumPort = FreePorts.next();
    private final int electionPort = FreePorts.next();

    @AfterEach
    void stop() {
        servers.forEach(MatriarchServer::close);
    }

    @ParameterizedTest
    @ValueSource(strings = {BOTH_CAS, ""})
    void onlyTheClientTrustStoreIdentifiesCallers(String settings) throws Exception {
        start(settings);

        assertThat(http(admin, SNAPSHOT)).startsWith("200");
        assertThat(http(admin, "GET /commands/session_record")).startsWith("200");
        assertThat(http(admin, SNAPSHOT, "Origin: https://other.invalid")).startsWith("401");
        assertThat(http(namesake, SNAPSHOT)).startsWith("401");
        assertThat(http(shop, SNAPSHOT)).startsWith("403");
        shell(admin, "setAcl", "/", "x509:CN=shop:cdrwa");
        assertThat(http(shop, SNAPSHOT)).startsWith("200");
    }

    @Test
    void byDefaultARequiredCertificateMustBeInTheQuorumTrustStore() throws Exception {
        start("admin.needClientAuth=true", serverCa);

        assertThat(http(namesake, SNAPSHOT)).startsWith("200");
        assertThat(http(admin, "GET /livez")).isEmpty();
    }

    @Test
    void aCertificateForAnotherHostIdentifiesNoCallerIfClientsAreVerified() throws Exception {
        start(BOTH_CAS + "ssl.clientHostnameVerification=true\nssl.allowReverseDnsLookup=false");

        assertThat(http(admin, SNAPSHOT)).startsWith("200");
        assertThat(http(clientCa.issue("admin", 100, new Extension[0]), SNAPSHOT))
                .startsWith("401");
    }

    @Test
    void onlyAdministratorsSeeTheCertificatesOfConnections() throws Exception {
        start(BOTH_CAS);
        try (ReadingSession session =
                ReadingSession.open(address(), network(shop, Credentials.of("digest", "ann:pw")))) {
            assertThat(session.server()).isEqualTo(address());
            assertThat(http(admin, "GET /commands/connections"))
                    .contains("certificate_subject", "CN=shop", "certificate_sha256", sha256(shop))
                    .contains("\"identities\" : [ \"x509:CN=shop\", \"digest:ann\" ]");
            assertThat(http(shop, "GET /commands/connections"))
                    .startsWith("200")
                    .doesNotContain("certificate_", "identities");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void aRemovedCaIsReportedAndCannotResumeItsSessions(String protocol) throws Exception {
        TestIdentity nextCa = TestIdentity.root("next");
        start(BOTH_CAS + "ssl.enabledProtocols=" + protocol + "\nssl.quorum.enabledProtocols=" + protocol, nextCa);
        Network next = network(nextCa.issue("shop", 100));
        assertThat(certificates(next).at("/quorum/own").asString()).isEqualTo(sha256(server));
        assertThat(certificates(next).at("/client/trusted").toString()).contains(sha256(clientCa), sha256(nextCa));
        SSLContext resuming = tls(shop);
        Map<Integer, String> requests =
                Map.of(address().port(), "srvr", servers.get(0).adminPort(), "GET /livez HTTP/1.0\r\n\r\n");
        requests.forEach((port, text) ->
                assertThat(exchange(resuming, port, Bytes.utf8(text))).isNotEmpty());
        assertThat(Collections.list(resuming.getClientSessionContext().getIds()))
                .hasSizeGreaterThan(1);

        Files.writeString(directory.resolve("clients.pem"), nextCa.certificatePem());
        await().until(() -> certificates(next).at("/client/trusted").size() == 1);

        requests.forEach((port, text) ->
                assertThat(exchange(resuming, port, Bytes.utf8(text))).isEmpty());
        assertThat(http(nextCa.issue("admin", 100), SNAPSHOT)).startsWith("200");
    }

    @Test
    void aBackupNeedsNoHostNameAndCanOnlyCopy() throws Exception {
        start("");
        Path zooCfg = Files.writeString(directory.resolve("backup.cfg"), quorum(backup));
        run(
                "backup",
                "--config",
                zooCfg.toString(),
                "--to",
                directory.resolve("copy").toString());

        QuorumPacket observer = greeting(PacketType.OBSERVERINFO, 77, 0);
        assertDisconnected("FOLLOWERINFO", greeting(PacketType.FOLLOWERINFO, 77, 0));
        assertDisconnected("ID of a member", greeting(PacketType.OBSERVERINFO, 2, 0));
        assertDisconnected("join as a server", greeting(PacketType.OBSERVERINFO, 77, 9));
        assertDisconnected("REQUEST", observer, QuorumPacket.of(PacketType.REQUEST, 0));
        assertDisconnected("TRANSFER", observer, QuorumPacket.of(PacketType.TRANSFER, 0));
        assertDisconnected("sessions", observer, QuorumPacket.of(PacketType.PING, 0, Bytes.wrap(new byte[12])));
        assertThat(exchange(tls(serverCa.issue("backup", 100)), electionPort, Bytes.utf8("x")))
                .isEmpty();
        await().until(() -> log.stream().anyMatch(line -> line.contains("may only copy data")));
        assertThat(log).filteredOn(line -> line.contains("such as a backup")).hasSizeBetween(1, 5);
    }

    /** The only voter already leads, so that response shows that the request was authorized. */
    @Test
    void onlyAnAdministratorsTokenAuthorizesATransfer() throws Exception {
        start("DigestAuthenticationProvider.superDigest=super:D/InIHSb7yEEbrWz8b9l71RjZJU=");

        assertThat(LeaderTransfer.requestAsAdministrator(network(admin), address(), 1))
                .contains("already the leader");
        assertThat(LeaderTransfer.requestAsAdministrator(
                        network(shop, Credentials.of("digest", "super:test")), address(), 1))
                .contains("already the leader");
        assertThat(LeaderTransfer.requestAsAdministrator(network(shop), address(), 1))
                .contains("only an administrator");
        try (ReadingSession session = ReadingSession.open(address(), network(admin))) {
            String page = http(admin, "GET /commands/connections");
            long id = new JsonMapper()
                    .readTree(page.substring(page.indexOf('{')))
                    .findValue("session_id")
                    .asLong();
            assertThat(FourLetterWord.send(network(shop), session.server(), "lead 1 %x:%032d\n".formatted(id, 0)))
                    .contains("not the token");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theConsoleActsWithItsCallersCertificate(boolean hasPlaintextPort) throws Exception {
        start(CONSOLE + (hasPlaintextPort ? "clientPortAddress=127.0.0.1\nclientPort=" + FreePorts.next() : ""));
        shell(shop, "create", "/shop", "secret", "x509:CN=shop:cdrwa,x509:CN=server:cdrwa");
        TestIdentity other = clientCa.issue("other", 100);
        String znode = " /console/api/v1/znode?path=/shop&version=-1";

        assertThat(http(shop, "GET" + znode)).startsWith("200").contains("secret");
        assertThat(http(shop, "GET /console/api/v1/history?path=/shop"))
                .startsWith("200")
                .contains("create");
        assertThat(http(shop, "GET /console/api/v1/overview")).startsWith("200").contains("leads");
        assertThat(http(shop, "GET /console/api/v1/sessions")).contains("Append cons,dump,busy,wchc to");
        for (TestIdentity stranger : List.of(other, namesake, server)) {
            assertThat(http(stranger, "GET" + znode)).startsWith("403");
            assertThat(http(stranger, "PUT" + znode)).startsWith("403");
        }
        assertThat(http(other, "GET" + znode, "X-ZooKeeper-Auth: :x509:CN=shop"))
                .startsWith("400");
        assertThat(http(backup, "GET /console/api/v1/znode?path=/")).startsWith(hasPlaintextPort ? "200" : "403");
        String multi = "[{'op':'create','path':'/open'},{'op':'set','path':'/shop','version':-1}]".replace('\'', '"');
        assertThat(http(other, "POST /console/api/v1/multi", "Content-Length: " + multi.length(), "", multi))
                .contains("denied for /shop");
        assertThat(http(admin, "PUT" + znode)).startsWith("200");
    }

    @Test
    void onlyTheSuperuserListsSessionsRegardlessOfTheWhitelist() throws Exception {
        start(CONSOLE);
        try (ReadingSession session = ReadingSession.open(address(), network(shop))) {
            assertThat(FourLetterWord.send(network(admin), session.server(), "cons"))
                    .contains("sid=0x");
            assertThat(http(admin, "GET /console/api/v1/sessions"))
                    .startsWith("200")
                    .contains("timeoutMillis");
            assertThatThrownBy(() -> FourLetterWord.send(network(shop), address(), "dump"))
                    .hasMessageContaining("whitelist");
            assertThatThrownBy(() -> FourLetterWord.send(network(admin), address(), "envi"))
                    .hasMessageContaining("whitelist");
        }
    }

    @Test
    void onlyAMemberRunsWordsOnTheAdminPort() throws Exception {
        start(BOTH_CAS);

        assertThat(http(server, "GET /member/word?name=dump")).startsWith("200").contains("Sessions with Ephemerals");
        assertThat(http(server, "GET /member/word?name=crst")).startsWith("400");
        for (TestIdentity other :
                List.of(shop, admin, serverCa.issue("backup", 100), serverCa.issue("x", 100, new Extension[0]))) {
            assertThat(http(other, "GET /member/word?name=dump")).startsWith("403");
        }
    }

    @Test
    void withIsolationOnlyOperatorsAndItsHolderLearnOfAnExpiringCertificate() throws Exception {
        start(BOTH_CAS + "matriarch.isolation=true");
        TestIdentity billing = clientCa.issue("billing", 5);
        try (ReadingSession session = ReadingSession.open(address(), network(billing))) {
            for (TestIdentity entitled : List.of(admin, billing)) {
                assertThat(FourLetterWord.send(network(entitled), session.server(), "peer"))
                        .contains("client CN=billing expires");
            }
            assertThat(http(admin, "GET /metrics")).contains("expiring{subject=\"CN=billing\"} 1");
            assertThat(FourLetterWord.send(network(shop), address(), "peer")).doesNotContain("billing");
            assertThat(http(shop, "GET /metrics")).startsWith("200").doesNotContain("billing");
        }
        await().until(() -> !http(admin, "GET /metrics").contains("billing"));
    }

    @Test
    void onlyTheSuperusersCertificateChangesTheMembers() throws Exception {
        start("reconfigEnabled=true");

        assertThatThrownBy(() -> shell(shop, "reconfig", "-remove", "2")).hasMessageContaining("permission");
        shell(admin, "reconfig", "-remove", "2");
        assertThat(FourLetterWord.send(network(shop), address(), "peer"))
                .contains("server.1=")
                .doesNotContain("server.2=");
    }

    private static QuorumPacket greeting(int type, long id, long epoch) {
        return QuorumPacket.of(
                type,
                Zxid.of(epoch, 0).value(),
                new LearnerInfo(new ServerId(id), LearnerInfo.PROTOCOL_VERSION, 0, 0).encode());
    }

    private void assertDisconnected(String reason, QuorumPacket... packets) throws Exception {
        JuteWriter out = new JuteWriter(64);
        Stream.of(packets).forEach(packet -> packet.encode(out));
        exchange(tls(backup), quorumPort, out.toBytes());
        await().until(() -> log.stream().anyMatch(line -> line.contains("backupSubjects") && line.contains(reason)));
    }

    private JsonNode certificates(Network network) throws IOException {
        return new JsonMapper()
                .readTree(FourLetterWord.send(network, address(), "peer"))
                .path("certificates");
    }

    private static String sha256(TestIdentity identity) throws Exception {
        return HexFormat.of()
                .formatHex(MessageDigest.getInstance("SHA-256")
                        .digest(identity.certificate().getEncoded()));
    }

    /** Returns the response from its status code on. */
    private String http(TestIdentity caller, String request, String... lines) throws Exception {
        String text = request + " HTTP/1.0\r\nHost: localhost\r\n" + String.join("\r\n", lines) + "\r\n\r\n";
        return exchange(tls(caller), servers.get(0).adminPort(), Bytes.utf8(text))
                .replaceFirst("HTTP/1.1 ", "");
    }

    /** Returns "" if the server rejects the connection. */
    private static String exchange(SSLContext tls, int port, Bytes request) {
        try (Socket socket = tls.getSocketFactory().createSocket("127.0.0.1", port)) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write(request.toByteArray());
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            assertThat(e).isNotInstanceOf(SocketTimeoutException.class);
            return "";
        }
    }

    private SSLContext tls(TestIdentity identity) throws Exception {
        return network(identity).access().httpsContext();
    }

    private Network network(TestIdentity identity, Credentials... credentials) throws Exception {
        return new Network(
                null, 60_000, new ClientAccess(new ZKClientConfig(properties(identity)), List.of(credentials)));
    }

    private Path properties(TestIdentity identity) throws Exception {
        return Files.writeString(
                directory.resolve("client.properties"),
                stores("zookeeper.ssl.", identity, "servers.pem")
                        + "zookeeper.client.secure=true\nzookeeper.ssl.protocol=TLSv1.3");
    }

    private String stores(String prefix, TestIdentity identity, String trusted) throws Exception {
        Path keys = Files.writeString(directory.resolve(sha256(identity) + ".pem"), identity.pem());
        return prefix + "keyStore.location=" + keys + "\n" + prefix + "trustStore.location="
                + directory.resolve(trusted) + "\n";
    }

    private String quorum(TestIdentity identity) throws Exception {
        return "sslQuorum=true\nserver.1=127.0.0.1:%d:%d\nserver.2=127.0.0.1:%d:%d:observer\n"
                        .formatted(quorumPort, electionPort, FreePorts.next(), FreePorts.next())
                + stores("ssl.quorum.", identity, "servers.pem");
    }

    private ServerConfig config(String settings, TestIdentity... moreCas) throws Exception {
        StringBuilder trusted = new StringBuilder(clientCa.certificatePem());
        for (TestIdentity ca : moreCas) {
            trusted.append(ca.certificatePem());
        }
        Files.writeString(directory.resolve("clients.pem"), trusted);
        Files.writeString(directory.resolve("servers.pem"), serverCa.certificatePem());
        Path data = Files.createDirectories(directory.resolve("data"));
        Files.writeString(data.resolve("myid"), "1");
        String common = """
                standaloneEnabled=false
                initLimit=10
                syncLimit=10
                forceSync=no
                preAllocSize=64
                secureClientPortAddress=127.0.0.1
                secureClientPort=0
                X509AuthenticationProvider.superUser=CN=admin
                matriarch.quorum.membersOnly=true
                matriarch.quorum.backupSubjects=CN=backup
                admin.serverAddress=127.0.0.1
                admin.serverPort=0
                admin.forceHttps=true
                """;
        return ServerConfig.load(Files.write(
                data.resolve("zoo.cfg"),
                List.of(common, quorum(server), stores("ssl.", server, "clients.pem"), "dataDir=" + data, settings)));
    }

    private void start(String settings, TestIdentity... moreCas) throws Exception {
        servers.add(MatriarchServer.start(config(settings, moreCas), event -> log.add(event.sentence())));
        assertThat(servers.get(0).awaitServing(Duration.ofSeconds(60))).isTrue();
    }

    private Address address() {
        return new Address("127.0.0.1", servers.get(0).secureClientPort());
    }

    private void shell(TestIdentity caller, String... words) throws Exception {
        run(Stream.concat(
                        Stream.of(
                                "shell",
                                "--servers",
                                address().toString(),
                                "--client-configuration",
                                properties(caller).toString()),
                        Stream.of(words))
                .toArray(String[]::new));
    }

    private static void run(String... words) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        int exitCode = Main.commandLine().setOut(writer).setErr(writer).execute(words);
        assertThat(exitCode).as(output.toString()).isZero();
    }
}
