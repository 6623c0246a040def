package io.matriarch.supervisor.witness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.connection.Credentials;
import io.matriarch.admin.http.LocalUsers;
import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.LastWill;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.junit.VerifyTier;
import io.matriarch.testkit.TestEnsemble;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The service closes the sessions of connections that end, and no others. */
@Timeout(60)
@VerifyTier
class WitnessServiceTest {
    @TempDir
    private Path directory;

    private final BlockingQueue<String> words = new LinkedBlockingQueue<>();
    private TestEnsemble ensemble;
    private ZooKeeper owner;
    private Path path;
    private WitnessService service;

    @BeforeEach
    void start() throws Exception {
        ensemble = TestEnsemble.start(1);
        owner = new ZooKeeper(ensemble.connectString(), 30_000, event -> {});
        owner.create("/mine", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        path = directory.resolve("witness.sock");
        service = WitnessService.start(path, words::add);
    }

    @AfterEach
    void stop() throws Exception {
        service.close();
        owner.close();
        ensemble.close();
    }

    private String will() {
        String[] address = ensemble.connectString().split(":", 2);
        return new LastWill(
                        owner.getSessionId(),
                        owner.getSessionPasswd(),
                        30_000,
                        List.of(InetSocketAddress.createUnresolved(address[0], Integer.parseInt(address[1]))),
                        false)
                .line();
    }

    /** Sends the lines, and answers the connection once the last one was answered as it should be. */
    private SocketChannel leave(String lines, String lastAnswer) throws IOException {
        SocketChannel client = SocketChannel.open(UnixDomainSocketAddress.of(path));
        client.write(ByteBuffer.wrap(lines.getBytes(StandardCharsets.US_ASCII)));
        BufferedReader answers = new BufferedReader(Channels.newReader(client, StandardCharsets.US_ASCII));
        String answer = answers.readLine();
        while (!lastAnswer.equals(answer)) {
            assertThat(answer).isNotNull();
            answer = answers.readLine();
        }
        return client;
    }

    private String said() throws InterruptedException {
        return words.poll(30, TimeUnit.SECONDS);
    }

    @Test
    void connectionThatEnds_closesTheSession() throws Exception {
        leave(will(), "will").close();
        assertThat(said()).endsWith(": closed").doesNotContain(will().split(" ", -1)[3]);
        try (ZooKeeperLook look = new ZooKeeperLook(ensemble.connectString())) {
            assertThat(look.exists("/mine")).isFalse();
        }
    }

    @Test
    void configuredServers_replaceThoseOfTheWill() throws Exception {
        service.close();
        service = WitnessService.start(
                path,
                ClientAccess.plain(),
                List.of(Address.parse(ensemble.connectString())),
                LocalUsers.EVERYONE,
                words::add);
        List<InetSocketAddress> unreachable =
                List.of(InetSocketAddress.createUnresolved("127.0.0.1", FreePorts.next()));
        leave(new LastWill(owner.getSessionId(), owner.getSessionPasswd(), 30_000, unreachable, false).line(), "will")
                .close();
        assertThat(said()).endsWith(": closed");
        try (ZooKeeperLook look = new ZooKeeperLook(ensemble.connectString())) {
            assertThat(look.exists("/mine")).isFalse();
        }
    }

    @Test
    void willThatIsVoid_closesNothing_andTheNextOneIsTakenAllTheSame() throws Exception {
        leave(will() + "void\n", "void").close();
        leave(will(), "will").close();
        assertThat(said()).endsWith(": closed");
        assertThat(words).isEmpty();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void ownerThatLives_keepsItsSession() throws Exception {
        String stat = Files.readString(Path.of("/proc/self/stat"), StandardCharsets.ISO_8859_1);
        String start = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[19];
        leave("owner " + ProcessHandle.current().pid() + " " + start + "\n" + will(), "will")
                .close();
        assertThat(said()).contains("still running");
        assertThat(owner.exists("/mine", false)).isNotNull();
    }

    /** A program in another language, or in another container, says nothing of its process. */
    @Test
    void serviceThatEnds_closesNoSession() throws Exception {
        try (SocketChannel left = leave(will(), "will")) {
            service.close();
            assertThat(left.read(ByteBuffer.allocate(1))).isNegative();
        }
        assertThat(words).isEmpty();
        assertThat(owner.exists("/mine", false)).isNotNull();
    }

    @Test
    void linesThatAreNone_areAnsweredWithTheRightForm() throws Exception {
        leave("hello\n", "expected a line of the form: will TIMEOUT SESSION PASSWORD HOST:PORT...")
                .close();
        leave("will 1 2 3 4:x\n", "expected a line of the form: will TIMEOUT SESSION PASSWORD HOST:PORT...")
                .close();
        leave(
                        will().replace("will ", "will-tls "),
                        "this witness is not configured for TLS: start it with --client-configuration FILE")
                .close();
        leave(will(), "will").close();
    }

    @Test
    void willOfAnotherUser_isRefused() throws Exception {
        service.close();
        service = WitnessService.start(path, ClientAccess.plain(), List.of(), LocalUsers.only(Set.of()), words::add);
        try (SocketChannel left = SocketChannel.open(UnixDomainSocketAddress.of(path))) {
            left.write(ByteBuffer.wrap(will().getBytes(StandardCharsets.US_ASCII)));
            left.shutdownOutput();
            // The witness executes a will before it closes the connection.
            assertThat(new String(Channels.newInputStream(left).readAllBytes(), StandardCharsets.US_ASCII))
                    .contains("--allow-user");
        }
        assertThat(owner.exists("/mine", false)).isNotNull();
    }

    /** Servers may serve only clients that say who they are; then ZooKeeper's own client closes the session. */
    @Test
    void witnessThatAuthenticates_closesTheSession() throws Exception {
        Path other = directory.resolve("other.sock");
        ClientAccess access = new ClientAccess(new ZKClientConfig(), List.of(Credentials.of("digest", "ann:secret")));
        LocalUsers users = LocalUsers.of(access, List.of());
        assertThatThrownBy(() -> WitnessService.start(other, access, List.of(), users, words::add))
                .hasMessageContaining("--servers");
        List<Address> servers = List.of(Address.parse(ensemble.connectString()));
        try (WitnessService authenticating = WitnessService.start(other, access, servers, users, words::add)) {
            assertThat(authenticating).isNotNull();
            try (SocketChannel left = SocketChannel.open(UnixDomainSocketAddress.of(other))) {
                left.write(ByteBuffer.wrap(will().getBytes(StandardCharsets.US_ASCII)));
                assertThat(new BufferedReader(Channels.newReader(left, StandardCharsets.US_ASCII)).readLine())
                        .isEqualTo("will");
            }
            assertThat(said()).endsWith(": closed");
        }
        try (ZooKeeperLook look = new ZooKeeperLook(ensemble.connectString())) {
            assertThat(look.exists("/mine")).isFalse();
        }
    }

    @Test
    void secondServiceAtOneSocket_isRefused_andOneBehindAKilledOneIsNot() throws Exception {
        assertThatThrownBy(() -> WitnessService.start(path, words::add)).hasMessageContaining("another witness");
        Path left = directory.resolve("left.sock");
        ServerSocketChannel.open(StandardProtocolFamily.UNIX)
                .bind(UnixDomainSocketAddress.of(left))
                .close();
        assertThat(left).exists();
        WitnessService.start(left, words::add).close();
    }

    @Test
    void fileThatIsNoSocket_isKept() throws Exception {
        Path file = Files.writeString(directory.resolve("notes"), "mine");
        assertThatThrownBy(() -> WitnessService.start(file, words::add)).hasMessageContaining("not a socket");
        assertThat(file).hasContent("mine");
    }

    @Test
    void candidateThatFindsTheSocket_isFollowedAtOnceWhenItIsKilled() throws Exception {
        Process candidate = candidate(path);
        try {
            assertThat(candidate.inputReader().readLine()).isEqualTo("will");
            candidate.destroyForcibly();
            assertThat(said()).endsWith(": closed");
        } finally {
            candidate.destroyForcibly();
        }
    }

    /** As on a host that starts its services in any order, and one whose package is being replaced. */
    @Test
    void witnessThatStartsLate_andAnew_getsTheWillOfACandidateThatIsThere() throws Exception {
        Path late = directory.resolve("late.sock");
        Process candidate = candidate(late);
        try {
            BufferedReader candidateSaid = candidate.inputReader();
            assertThat(candidateSaid.readLine()).contains("no last will is left", late.toString());
            WitnessService first = WitnessService.start(late, words::add);
            assertThat(candidateSaid.readLine()).isEqualTo("will");
            first.close();
            assertThat(candidateSaid.readLine()).isEqualTo("no will");
            try (WitnessService second = WitnessService.start(late, words::add)) {
                assertThat(candidateSaid.readLine()).isEqualTo("will");
                assertThat(words).isEmpty();
                candidate.destroyForcibly();
                assertThat(said()).endsWith(": closed");
                assertThat(second).isNotNull();
            }
        } finally {
            candidate.destroyForcibly();
        }
    }

    private Process candidate(Path socket) {
        return ProcessCommand.java(KilledCandidate.class, "-Dmatriarch.witness=" + socket)
                .arguments(ensemble.connectString())
                .separateErrors()
                .start()
                .process();
    }

    /** Leaves a will with the host's witness, without being told to, and waits. */
    static final class KilledCandidate {
        private KilledCandidate() {}

        public static void main(String[] args) throws Exception {
            ElectionSession.builder(args[0])
                    .ownWitness(false)
                    .onLastWillChange(isLeft -> System.out.println(isLeft ? "will" : "no will"))
                    .onWarning(System.out::println)
                    .start();
            new CountDownLatch(1).await();
        }
    }

    /** A second client, to look from outside. */
    private static final class ZooKeeperLook implements AutoCloseable {
        private final ZooKeeper client;

        ZooKeeperLook(String servers) throws IOException {
            client = new ZooKeeper(servers, 10_000, event -> {});
        }

        boolean exists(String znode) throws Exception {
            return client.exists(znode, false) != null;
        }

        @Override
        public void close() throws IOException {
            try {
                client.close();
            } catch (InterruptedException e) {
                throw new IOException(e);
            }
        }
    }
}
