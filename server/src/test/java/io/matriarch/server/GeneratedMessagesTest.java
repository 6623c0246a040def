package io.matriarch.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.client.RawSession;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.ClientRequest;
import io.matriarch.wire.client.ConnectRequest;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.Response;
import io.matriarch.wire.election.HostPort;
import io.matriarch.wire.election.InitialMessage;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import io.matriarch.wire.quorum.LearnerInfo;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Bad messages on the three ports of a server that leads itself: it goes on, keeps nothing of them, and shows and changes nothing that
 * their senders may not see.
 */
@VerifyTier
class GeneratedMessagesTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int ANSWER_MILLIS = 30_000;
    private static final long KEPT_BYTES = 48L << 20;
    private static final byte[] SECRET = "the-secret-of-ann".getBytes(StandardCharsets.UTF_8);
    private static final List<Acl> ANN = List.of(new Acl(31, new Id("auth", "")));
    private static final Request LOGIN = new Request.Auth(0, "digest", Bytes.utf8("ann:" + "p4ss".repeat(4)));
    private static final String PATH = "/ann/secret";

    @TempDir
    Path dir;

    private final ReservedPorts ports = new ReservedPorts();
    private int electionPort;
    private int quorumPort;
    private HostPort nobody;
    private MatriarchServer server;

    @BeforeEach
    void start() throws Exception {
        quorumPort = ports.next();
        electionPort = ports.next();
        // Where a caller may be called back: a port that this test holds, and where nobody listens.
        nobody = new HostPort("127.0.0.1", ports.next());
        Files.createDirectories(dir.resolve("data"));
        Files.writeString(dir.resolve("data").resolve("myid"), "3");
        Path file = dir.resolve("zoo.cfg");
        Files.write(
                file,
                List.of(
                        "dataDir=" + dir.resolve("data"),
                        "server.3=127.0.0.1:" + quorumPort + ":" + electionPort + ";127.0.0.1:" + ports.next(),
                        "standaloneEnabled=false",
                        "admin.enableServer=false",
                        "tickTime=200",
                        "initLimit=20",
                        "syncLimit=20",
                        "maxClientCnxns=0",
                        "forceSync=no",
                        "4lw.commands.whitelist=srvr"));
        server = MatriarchServer.start(ServerConfig.load(file));
        assertThat(server.awaitServing(TIMEOUT)).isTrue();
        try (RawSession ann = RawSession.open(server.clientPort(), 4000)) {
            ann.call(LOGIN);
            ann.call(new Request.Create(OpCode.CREATE, "/ann", Bytes.EMPTY, ANN, 0, Request.Create.NO_TTL));
            ann.call(new Request.Create(OpCode.CREATE, PATH, Bytes.wrap(SECRET), ANN, 0, Request.Create.NO_TTL));
        }
    }

    @AfterEach
    void stop() throws IOException {
        server.kill();
        ports.close();
    }

    @Test
    void clientPort() throws Exception {
        List<byte[]> requests = requests();
        byte[] handshake =
                new ConnectRequest(0, 0, 1000, 0, null, true, false).encode().toByteArray();
        check(spoiler -> {
            List<byte[]> frames = new ArrayList<>();
            frames.add(framed(spoiler, spoiler.hits(0.8) ? handshake : spoiler.spoiled(List.of(handshake))));
            for (int i = spoiler.below(8); i >= 0; i--) {
                frames.add(framed(spoiler, spoiler.hits(0.2) ? spoiler.any(requests) : spoiler.spoiled(requests)));
            }
            byte[] answers = exchange(server.clientPort(), InputMutator.joined(frames.toArray(byte[][]::new)));
            assertThat(new String(answers, StandardCharsets.ISO_8859_1))
                    .doesNotContain(new String(SECRET, StandardCharsets.ISO_8859_1));
        });
    }

    @Test
    void electionPort() throws Exception {
        List<byte[]> votes = votes();
        check(spoiler -> {
            byte[] opening = new InitialMessage(new ServerId(spoiler.below(6) - 2L), List.of(nobody))
                    .encode()
                    .toByteArray();
            byte[] first = spoiler.hits(0.5) ? opening : spoiler.spoiled(List.of(opening));
            List<byte[]> frames = new ArrayList<>(List.of(first));
            for (int i = spoiler.below(5); i >= 0; i--) {
                frames.add(framed(spoiler, spoiler.hits(0.2) ? spoiler.any(votes) : spoiler.spoiled(votes)));
            }
            byte[] stream = InputMutator.joined(frames.toArray(byte[][]::new));
            if (callsNobodyElse(stream)) {
                exchange(electionPort, stream);
            }
        });
    }

    /** A server calls back whoever says that it has a smaller id, at the address that it names: only this test's may be named. */
    private boolean callsNobodyElse(byte[] stream) {
        try {
            InitialMessage opening = InitialMessage.tryDecode(new JuteReader(Bytes.wrap(stream)));
            return opening == null || opening.addresses().stream().allMatch(nobody::equals);
        } catch (MalformedException refused) {
            return true;
        }
    }

    @Test
    void quorumPort() throws Exception {
        List<byte[]> packets = packets();
        check(spoiler -> {
            List<byte[]> stream = new ArrayList<>();
            for (int i = 0; i < packets.size(); i++) {
                if (spoiler.hits(0.7)) {
                    stream.add(spoiler.hits(0.7) ? packets.get(i) : spoiler.spoiled(packets));
                }
            }
            exchange(quorumPort, InputMutator.joined(stream.toArray(byte[][]::new)));
        });
    }

    /** Tries them, and looks what is left. */
    private void check(InputMutator.Attempt attempt) throws Exception {
        long before = keptBytes();
        int tried = InputMutator.tryAll(attempt);
        assertThat(tried).isPositive();
        assertThat(server.awaitServing(TIMEOUT)).isTrue();
        try (RawSession client = RawSession.open(server.clientPort(), 4000)) {
            client.call(LOGIN);
            Response.Data secret = client.call(new Request.GetData(PATH, false), Response.Data.class);
            assertThat(secret.data()).isEqualTo(Bytes.wrap(SECRET));
            assertThat(secret.stat().version() + secret.stat().aversion()).isZero();
            client.call(new Request.Create(OpCode.CREATE, "/after", Bytes.EMPTY, Acl.OPEN, 0, Request.Create.NO_TTL));
        }
        assertThat(server.status().isServing()).isTrue();
        assertThat(keptBytes() - before).as("bytes kept after %d inputs", tried).isLessThan(KEPT_BYTES);
    }

    private static long keptBytes() {
        System.gc();
        Runtime runtime = Runtime.getRuntime();
        return runtime.totalMemory() - runtime.freeMemory();
    }

    /** Sends all, then says that there is no more, and reads until the server hangs up. */
    private static byte[] exchange(int port, byte[] stream) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(ANSWER_MILLIS);
            try {
                socket.getOutputStream().write(stream);
                socket.shutdownOutput();
                return socket.getInputStream().readNBytes(1 << 20);
            } catch (SocketTimeoutException stillOpen) {
                throw new AssertionError("neither answered nor closed: " + stream.length + " bytes", stillOpen);
            } catch (IOException closedBefore) {
                return new byte[0];
            }
        }
    }

    /** With its length in front, which is mostly right. */
    private static byte[] framed(InputMutator spoiler, byte[] body) {
        JuteWriter out = new JuteWriter();
        out.writeInt(spoiler.hits(0.95) ? body.length : spoiler.below(2 * body.length + 2) - 1);
        return InputMutator.joined(out.toBytes().toByteArray(), body);
    }

    private static List<byte[]> requests() {
        Request create = new Request.Create(OpCode.CREATE, "/a", Bytes.utf8("x"), Acl.OPEN, 3, Request.Create.NO_TTL);
        List<Request> requests = List.of(
                create,
                new Request.Create(OpCode.CREATE_TTL, "/t", Bytes.EMPTY, Acl.OPEN, 5, 1000),
                new Request.GetData(PATH, true),
                new Request.SetData(PATH, Bytes.utf8("mine"), -1),
                new Request.Delete(PATH, -1),
                new Request.SetAcl(PATH, Acl.OPEN, -1),
                new Request.GetAcl(PATH),
                new Request.Exists("/a", true),
                new Request.GetChildren("/", true, true),
                new Request.Sync("/"),
                new Request.Multi(List.of(create, new Request.SetData(PATH, Bytes.EMPTY, -1))),
                new Request.MultiRead(
                        List.of(new Request.GetData(PATH, false), new Request.GetChildren("/", false, false))),
                new Request.AddWatch("/", 1),
                new Request.GetEphemerals("/"),
                new Request.GetAllChildrenNumber("/"),
                new Request.WhoAmI(),
                new Request.Auth(0, "digest", Bytes.utf8("ann:guess")),
                new Request.Sasl(Bytes.utf8("token")),
                new Request.Ping(),
                new Request.CloseSession());
        List<byte[]> frames = new ArrayList<>();
        for (Request request : requests) {
            frames.add(new ClientRequest(frames.size() + 1, request.opcode(), request.encode())
                    .encode()
                    .toByteArray());
        }
        return frames;
    }

    private static List<byte[]> votes() {
        List<byte[]> votes = new ArrayList<>();
        for (PeerState state : PeerState.values()) {
            for (String config : new String[] {null, "server.3=127.0.0.1:1:2:participant\nversion=0"}) {
                votes.add(new Notification(state, new ServerId(3), Zxid.of(1, 1), 1, 1, Notification.VERSION, config)
                        .encode()
                        .toByteArray());
            }
        }
        return votes;
    }

    /** As a learner would send them, which waits for no answer. */
    private static List<byte[]> packets() {
        Bytes learner = new LearnerInfo(new ServerId(7), LearnerInfo.PROTOCOL_VERSION, 0, 0).encode();
        JuteWriter session = new JuteWriter();
        session.writeLong(0x300000000000001L);
        session.writeInt(4000);
        JuteWriter request = new JuteWriter();
        request.writeLong(0x300000000000001L);
        request.writeInt(1);
        request.writeInt(OpCode.SYNC);
        request.writeRaw(new Request.Sync("/").encode());
        JuteWriter epoch = new JuteWriter();
        epoch.writeInt(1);
        return List.of(
                        new QuorumPacket(PacketType.OBSERVERINFO, 0, learner, List.of()),
                        new QuorumPacket(PacketType.ACKEPOCH, 0, epoch.toBytes(), List.of()),
                        new QuorumPacket(PacketType.ACK, 0x100000000L, null, List.of()),
                        new QuorumPacket(PacketType.PING, 0, session.toBytes(), List.of()),
                        new QuorumPacket(PacketType.REVALIDATE, 0, session.toBytes(), List.of()),
                        new QuorumPacket(PacketType.REQUEST, -1, request.toBytes(), List.of(new Id("ip", "127.0.0.1"))),
                        new QuorumPacket(PacketType.FOLLOWERINFO, 0, learner, List.of()))
                .stream()
                .map(packet -> packet.encode().toByteArray())
                .toList();
    }
}
