package io.matriarch.server.quorum;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.quorum.MemberAddress;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.MemberConfig;
import io.matriarch.server.link.AddressBook;
import io.matriarch.server.link.Gate;
import io.matriarch.server.link.LinkTable;
import io.matriarch.server.link.NameLookup;
import io.matriarch.server.link.Outbox;
import io.matriarch.server.link.PeerGates;
import io.matriarch.server.link.RecordedEvents;
import io.matriarch.server.link.SilentPort;
import io.matriarch.server.link.Transport;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.disk.NodeRecord;
import io.matriarch.wire.disk.SnapshotEncoder;
import io.matriarch.wire.disk.SnapshotPiece;
import io.matriarch.wire.election.HostPort;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import io.netty.channel.Channel;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The quorum port over real sockets, with a recorder in the core's place (ZAB-2.1, ZAB-3 and ZAB-9). */
@VerifyTier
class QuorumPortTest {
    private static final QuorumPacket PACKET =
            QuorumPacket.of(PacketType.PROPOSAL, 0x100000001L, Bytes.wrap(new byte[] {1, 2, 3}));
    private static final QuorumPacket SNAP = QuorumPacket.of(PacketType.SNAP, 0x100000001L);
    private static final QuorumPacket AFTER = QuorumPacket.of(PacketType.NEWLEADER, 0x200000000L);

    private static final long BACKLOG_BYTES = 32 << 20;

    private final Transport transport = new Transport("test-quorum");
    private final NameLookup names = new NameLookup(transport.loop());
    private final RecordedEvents events = new RecordedEvents();
    private final LinkTable links = new LinkTable();
    private MemberConfig own = MemberConfig.participant(1, "127.0.0.1", 1, 2);
    private AddressBook book = new AddressBook(own.sid(), List.of(own));
    private QuorumPort quorum = portFor(own);

    private QuorumPort portFor(MemberConfig member) {
        return portFor(member, PeerGates.OPEN);
    }

    private QuorumPort portFor(MemberConfig member, PeerGates gates) {
        book = new AddressBook(member.sid(), List.of(member));
        return new QuorumPort(
                transport,
                names,
                events,
                links,
                Outbox::flush,
                book,
                gates,
                new QuorumPort.Limits(2000, 1_048_575, false, 0),
                BACKLOG_BYTES);
    }

    @BeforeEach
    void takeAFreePort() {
        own = MemberConfig.participant(1, "127.0.0.1", FreePorts.next(), FreePorts.next());
        quorum = portFor(own);
    }

    @AfterEach
    void shutDown() {
        names.shutDown();
        transport.shutDown();
        transport.awaitEnd();
    }

    /** A handshake that ends when the test says so. */
    private static final class SlowGate implements Gate {
        final BlockingQueue<Passage> started = new LinkedBlockingQueue<>();

        @Override
        public void accepted(Channel channel, Passage passage) {}

        @Override
        public void dialled(Channel channel, HostPort address, Passage passage) {
            started.add(passage);
        }
    }

    /** The core closes links 1 and 2 after their timeouts, and waits for link 3 (ELECTION-F14). */
    @ParameterizedTest
    @CsvSource({"0, 2, 1", "1, 0, 2", "2, 1, 0"})
    @Timeout(60)
    void theFirstHandshakeToFinishServesTheCurrentAttempt(int winner, int failing, int late) throws Exception {
        SlowGate gate = new SlowGate();
        quorum = portFor(own, new PeerGates(Gate.OPEN, gate));
        List<Gate.Passage> handshakes = new ArrayList<>();
        List<Socket> sockets = new ArrayList<>();
        try (ServerSocket leader = new ServerSocket(0, 3, InetAddress.getLoopbackAddress())) {
            MemberConfig member = MemberConfig.participant(2, "127.0.0.1", leader.getLocalPort(), 3);
            onLoop(() -> book.replace(List.of(own, member), List.of()));
            for (LinkId id : List.of(new LinkId(1), new LinkId(2), new LinkId(3))) {
                onLoop(() -> links.all().forEach(link -> link.close("timeout")));
                onLoop(() -> quorum.connect(id, member.sid()));
                handshakes.add(gate.started.take());
                sockets.add(leader.accept());
            }

            onLoop(handshakes.get(winner)::ready);
            onLoop(() -> handshakes.get(failing).refused("timed out"));
            onLoop(handshakes.get(late)::ready);

            assertThat(events.next(Event.LeaderLinkUp.class).link()).isEqualTo(new LinkId(3));
            sockets.get(winner).getOutputStream().write(PACKET.encode().toByteArray());
            assertThat(events.next(Event.PacketReceived.class).link()).isEqualTo(new LinkId(3));
            sockets.get(late).setSoTimeout(10_000);
            assertThat(sockets.get(late).getInputStream().read()).isNegative();
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
    }

    @Test
    void portIsOpenWhenTheTurnOfTheEventLoopHasEnded() throws Exception {
        onLoop(quorum::listen);
        try (Socket learner = dial()) {
            assertThat(events.next(Event.LearnerLinkUp.class).address())
                    .isEqualTo("127.0.0.1:" + learner.getLocalPort());
        }
        assertThat(events.next(Event.LinkDown.class).reason()).isEqualTo("closed by the other side");
    }

    @Test
    void portInUseIsTracedAndTriedAgainUntilItIsFree() throws Exception {
        try (ServerSocket other = new ServerSocket(own.quorumPort(), 1, InetAddress.getLoopbackAddress())) {
            onLoop(quorum::listen);
            assertThat(events.nextTrace().toString())
                    .contains("cannot listen on quorum port 127.0.0.1:" + other.getLocalPort()
                            + " yet: Address already in use");
            assertThat(events.next(Event.QuorumPortChecked.class).problem()).contains("free the port");
        }
        try (Socket learner = dialWhenOpen()) {
            assertThat(events.next(Event.LearnerLinkUp.class).address()).endsWith(":" + learner.getLocalPort());
        }
    }

    /** A starved leader accepts nothing, but its machine does (ZAB-R29). */
    @Test
    void aMachineAnswersWhereTheServerOnItDoesNotAndNothingIsSaidToIt() throws Exception {
        LinkId dialled = new LinkId(-1);
        QuorumLink link;
        try (ServerSocket leader = new ServerSocket(own.quorumPort(), 10, InetAddress.getLoopbackAddress())) {
            onLoop(() -> quorum.connect(dialled, own.sid()));
            events.next(Event.LeaderLinkUp.class);
            link = (QuorumLink) links.get(dialled);
            onLoop(() -> quorum.askMachine(dialled, link));
            assertThat(events.next(Event.HostResponded.class)).isEqualTo(new Event.HostResponded(dialled, false));
            try (Socket follower = leader.accept();
                    Socket question = leader.accept()) {
                assertThat(follower.getPort()).isNotEqualTo(question.getPort());
                assertThat(question.getInputStream().read()).isEqualTo(-1);
            }
        }
        events.next(Event.LinkDown.class);
        onLoop(() -> quorum.askMachine(dialled, link));
        assertThat(events.next(Event.HostResponded.class)).isEqualTo(new Event.HostResponded(dialled, true));
    }

    @Test
    void packetsAreCutWhereverTheBytesAreSplit() throws Exception {
        onLoop(quorum::listen);
        byte[] bytes = PACKET.encode().toByteArray();
        try (Socket learner = dial()) {
            LinkId link = events.next(Event.LearnerLinkUp.class).link();
            OutputStream out = learner.getOutputStream();
            for (int split = 0; split <= bytes.length; split++) {
                out.write(bytes, 0, split);
                out.flush();
                out.write(bytes, split, bytes.length - split);
                out.flush();
                assertThat(events.next(Event.PacketReceived.class)).isEqualTo(new Event.PacketReceived(link, PACKET));
            }
        }
    }

    @Test
    void aSlowPacketFromTheLeaderIsReportedBeforeItIsComplete() throws Exception {
        try (ServerSocket leader = new ServerSocket(own.quorumPort(), 1, InetAddress.getLoopbackAddress())) {
            LinkId link = new LinkId(-1);
            onLoop(() -> quorum.connect(link, own.sid()));
            try (Socket socket = leader.accept()) {
                events.next(Event.LeaderLinkUp.class);
                assertSlowPacketIsReported(socket, link);
            }
        }
    }

    @Test
    void aSlowPacketFromALearnerIsReportedBeforeItIsComplete() throws Exception {
        onLoop(quorum::listen);
        try (Socket learner = dial()) {
            LinkId link = events.next(Event.LearnerLinkUp.class).link();
            learner.getOutputStream().write(PACKET.encode().toByteArray());
            events.next(Event.PacketReceived.class);
            assertSlowPacketIsReported(learner, link);
        }
    }

    private void assertSlowPacketIsReported(Socket socket, LinkId link) throws Exception {
        QuorumPacket large = QuorumPacket.of(PacketType.PROPOSAL, 1, Bytes.wrap(new byte[1_000_000]));
        byte[] bytes = large.encode().toByteArray();
        socket.setTcpNoDelay(true);
        int sent = 0;
        while (events.isEmpty() && sent < bytes.length / 10) {
            socket.getOutputStream().write(bytes[sent++]);
            onLoop(() -> {});
        }
        assertThat(events.next(Event.PacketArriving.class).link()).isEqualTo(link);
        socket.getOutputStream().write(bytes, sent, bytes.length - sent);
        assertThat(events.next(Event.PacketReceived.class).packet()).isEqualTo(large);
    }

    @Test
    void lengthThatNoPacketHasClosesBeforeAnythingOfItArrives() throws Exception {
        onLoop(quorum::listen);
        try (Socket learner = dial()) {
            events.next(Event.LearnerLinkUp.class);
            JuteWriter out = new JuteWriter();
            out.writeInt(PacketType.PROPOSAL);
            out.writeLong(1);
            out.writeInt(Integer.MAX_VALUE);
            learner.getOutputStream().write(out.array(), 0, out.length());
            assertThat(events.next(Event.LinkDown.class).reason()).startsWith("sent a malformed packet: ");
            assertThat(learner.getInputStream().readAllBytes()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"2, a transaction", "8, a transaction", "15, a snapshot"})
    void dataFromALeaderWithALargerLimitNamesTheSettingTheSizesAndTheSide(int type, String what) throws Exception {
        try (ServerSocket leader = new ServerSocket(own.quorumPort(), 1, InetAddress.getLoopbackAddress())) {
            onLoop(() -> quorum.connect(new LinkId(-1), own.sid()));
            try (Socket socket = leader.accept()) {
                events.next(Event.LeaderLinkUp.class);
                JuteWriter out = new JuteWriter();
                if (type == PacketType.SNAP) {
                    SNAP.encode(out);
                    SnapshotEncoder.encode(pieces().get(0), out);
                    out.writeBuffer(Bytes.utf8(""));
                } else {
                    PACKET.encode(out);
                    out.writeInt(type);
                    out.writeLong(1);
                }
                assertLimitIsExplained(socket, out, what);
            }
        }
    }

    @Test
    void aForwardedRequestAboveTheLimitNamesTheSettingTheSizesAndTheSide() throws Exception {
        onLoop(quorum::listen);
        try (Socket learner = dial()) {
            events.next(Event.LearnerLinkUp.class);
            JuteWriter out = new JuteWriter();
            PACKET.encode(out);
            out.writeInt(PacketType.REQUEST);
            out.writeLong(-1);
            assertLimitIsExplained(learner, out, "a client's request");
        }
    }

    private void assertLimitIsExplained(Socket socket, JuteWriter out, String what) throws Exception {
        out.writeInt(6_000_001);
        socket.getOutputStream().write(out.array(), 0, out.length());
        events.next(Event.PacketReceived.class);
        assertThat(events.nextSkipping(Event.SnapshotPieceReceived.class, Event.LinkDown.class)
                        .reason())
                .contains("jute.maxbuffer")
                .doesNotContain("malformed");
        assertThat(events.nextTrace().sentence())
                .contains(what, "6000001 bytes", "jute.maxbuffer=1048575", "2097150", "on this server", "to 6000001");
        assertThat(transport.loop().submit(quorum::recentLimitProblems).get())
                .singleElement()
                .asString()
                .contains(what);
    }

    @Test
    void snapshotBehindSnapIsDecodedUpToItsSignatureAndThenPacketsAgain() throws Exception {
        try (ServerSocket leader = new ServerSocket(own.quorumPort(), 1, InetAddress.getLoopbackAddress())) {
            LinkId link = new LinkId(-1);
            onLoop(() -> quorum.connect(link, own.sid()));
            try (Socket socket = leader.accept()) {
                events.next(Event.LeaderLinkUp.class);
                JuteWriter out = new JuteWriter();
                SNAP.encode(out);
                for (SnapshotPiece piece : pieces()) {
                    SnapshotEncoder.encode(piece, out);
                }
                SnapshotEncoder.encodeSignature(out);
                AFTER.encode(out);
                byte[] bytes = out.toBytes().toByteArray();
                for (byte each : bytes) {
                    socket.getOutputStream().write(each);
                }
                assertThat(events.next(Event.PacketReceived.class).packet()).isEqualTo(SNAP);
                assertThat(events.next(Event.SnapshotPieceReceived.class).piece())
                        .isInstanceOf(SnapshotPiece.Tables.class);
                assertThat(events.next(Event.SnapshotPieceReceived.class).piece())
                        .isEqualTo(pieces().get(1));
                assertThat(events.next(Event.SnapshotPieceReceived.class).piece())
                        .isInstanceOf(SnapshotPiece.End.class);
                assertThat(events.next(Event.PacketReceived.class).packet()).isEqualTo(AFTER);
            }
        }
    }

    @Test
    void pieceOfASnapshotIsSentAndThenTheLinkIsWritable() throws Exception {
        onLoop(quorum::listen);
        try (Socket learner = dial()) {
            LinkId link = events.next(Event.LearnerLinkUp.class).link();
            onLink(link, peer -> peer.send(pieces().get(2), new JuteWriter()));

            assertThat(events.next(Event.LinkWritable.class).link()).isEqualTo(link);
            byte[] end = learner.getInputStream().readNBytes(4 + 1 + 4 + 10);
            assertThat(new String(end, 9, 10, java.nio.charset.StandardCharsets.US_ASCII))
                    .isEqualTo("BenWasHere");
        }
    }

    @Test
    void refusedAndUnknownLeadersAreLinksThatAreDown() throws Exception {
        onLoop(() -> quorum.connect(new LinkId(-1), own.sid()));
        assertThat(events.next(Event.LinkDown.class).reason()).endsWith(" refuses connections");

        MemberConfig unknown = MemberConfig.participant(2, "no-such-host.invalid", 1, 2);
        onLoop(() -> book.replace(List.of(own, unknown), List.of()));
        onLoop(() -> quorum.connect(new LinkId(-2), unknown.sid()));
        assertThat(events.next(Event.LinkDown.class))
                .isEqualTo(new Event.LinkDown(new LinkId(-2), "host no-such-host.invalid is not known"));
        onLoop(() -> quorum.connect(new LinkId(-3), new ServerId(9)));
        assertThat(events.next(Event.LinkDown.class))
                .isEqualTo(new Event.LinkDown(new LinkId(-3), "server 9 is not a member"));
    }

    /** ZAB-2.1: the learner tries all addresses, and takes the one that answers. */
    @Test
    void secondAddressIsTakenWhenTheFirstDropsPacketsOrRefuses() throws Exception {
        onLoop(quorum::listen);
        try (SilentPort silent = new SilentPort()) {
            for (int firstPort : List.of(silent.port(), FreePorts.next())) {
                MemberConfig leader = new MemberConfig(
                        new ServerId(2),
                        List.of(
                                new MemberAddress("127.0.0.1", firstPort, 2),
                                new MemberAddress("127.0.0.1", own.quorumPort(), 3)),
                        true,
                        null);
                onLoop(() -> book.replace(List.of(own, leader), List.of()));
                LinkId link = new LinkId(-firstPort);
                onLoop(() -> quorum.connect(link, leader.sid()));
                List<Event> both = List.of(events.next(Event.class), events.next(Event.class));
                assertThat(both).contains(new Event.LeaderLinkUp(link));
            }
        }
    }

    @Test
    void changedOwnAddressIsBoundAnewAndTheOldOneClosed() throws Exception {
        onLoop(quorum::listen);
        int old = own.quorumPort();
        MemberConfig moved = MemberConfig.participant(1, "127.0.0.1", FreePorts.next(), FreePorts.next());
        onLoop(() -> book.replace(List.of(moved), List.of()));
        try (Socket learner = await().ignoreException(ConnectException.class)
                .until(() -> new Socket(InetAddress.getLoopbackAddress(), moved.quorumPort()), Socket::isConnected)) {
            assertThat(events.next(Event.LearnerLinkUp.class).address()).endsWith(":" + learner.getLocalPort());
        }
        assertThatThrownBy(() -> new Socket(InetAddress.getLoopbackAddress(), old))
                .isInstanceOf(ConnectException.class);
    }

    @Test
    void closedLinkSaysWhatWasSentBeforeAndReportsNothing() throws Exception {
        onLoop(quorum::listen);
        try (Socket learner = dial()) {
            LinkId link = events.next(Event.LearnerLinkUp.class).link();
            onLink(link, peer -> {
                peer.send(AFTER, new JuteWriter());
                peer.close("no quorum");
            });
            assertThat(learner.getInputStream().readAllBytes())
                    .isEqualTo(AFTER.encode().toByteArray());
        }
        assertThat(links.get(new LinkId(1))).isNull();
        assertThat(events.isEmpty()).isTrue();
    }

    @Test
    void connectionsAreBoundedAndOneThatEndsMakesRoom() throws Exception {
        onLoop(quorum::listen);
        List<Socket> learners = new ArrayList<>();
        for (int i = 0; i < QuorumPort.MAX_ACCEPTED; i++) {
            learners.add(dial());
            events.next(Event.LearnerLinkUp.class);
        }
        try (Socket oneMore = dial()) {
            assertThat(oneMore.getInputStream().read()).isEqualTo(-1);
        }
        learners.get(0).close();
        events.next(Event.LinkDown.class);
        try (Socket again = dial()) {
            assertThat(events.next(Event.LearnerLinkUp.class).address()).endsWith(":" + again.getLocalPort());
        }
        for (Socket learner : learners) {
            learner.close();
        }
    }

    @Test
    void disconnectsOnlyTheSlowestLearnerWhenTheBacklogsExceedTheBudget() throws Exception {
        onLoop(quorum::listen);
        try (Socket paused = dial()) {
            LinkId pausedLink = events.next(Event.LearnerLinkUp.class).link();
            try (Socket healthy = dial()) {
                LinkId healthyLink = events.next(Event.LearnerLinkUp.class).link();
                for (int zxid = 0; zxid < 200; zxid++) {
                    QuorumPacket proposal = largeProposal(zxid);
                    onLink(pausedLink, link -> link.send(proposal, new JuteWriter()));
                    onLink(healthyLink, link -> link.send(proposal, new JuteWriter()));
                    assertReceives(healthy, proposal);
                }

                assertThat(events.next(Event.LinkDown.class).link()).isEqualTo(pausedLink);
                assertThat(events.nextTrace().sentence()).contains("slowest", ":" + paused.getLocalPort());
                assertThat(events.isEmpty()).isTrue();
            }
        }
    }

    @Test
    void eachLearnerReceivesItsBacklogInOrder_andIsWritableOnlyThen() throws Exception {
        onLoop(quorum::listen);
        List<QuorumPacket> proposals = new ArrayList<>();
        for (int zxid = 0; zxid < 40; zxid++) {
            proposals.add(largeProposal(zxid));
        }
        List<Socket> learners = new ArrayList<>();
        List<LinkId> ids = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            learners.add(dial());
            ids.add(events.next(Event.LearnerLinkUp.class).link());
            onLink(ids.get(i), link -> {
                proposals.forEach(proposal -> link.send(proposal, new JuteWriter()));
                link.tellWhenTaken();
                link.send(AFTER, new JuteWriter());
            });
        }
        assertThat(events.isEmpty()).isTrue();

        for (int i = 0; i < learners.size(); i++) {
            for (QuorumPacket proposal : proposals) {
                assertReceives(learners.get(i), proposal);
            }
            assertReceives(learners.get(i), AFTER);
            assertThat(events.next(Event.LinkWritable.class).link()).isEqualTo(ids.get(i));
        }
        for (Socket learner : learners) {
            learner.close();
        }
    }

    @Test
    void smallSlicesOfALargeArrayCountByTheirOwnSize() throws Exception {
        onLoop(quorum::listen);
        QuorumPacket slice = QuorumPacket.of(PacketType.PROPOSAL, 1, Bytes.wrap(new byte[1 << 20], 0, 400));
        try (Socket learner = dial()) {
            onLink(events.next(Event.LearnerLinkUp.class).link(), link -> {
                for (int i = 0; i < 40_000; i++) {
                    link.send(slice, new JuteWriter());
                }
            });

            assertThat(events.hasTraces()).isFalse();
            assertReceives(learner, slice);
        }
    }

    @Test
    void incompletePacketsCountAgainstTheBudget() throws Exception {
        onLoop(quorum::listen);
        JuteWriter packet = new JuteWriter();
        QuorumPacket.of(PacketType.REQUEST, -1, Bytes.wrap(new byte[2_000_000])).encode(packet);
        List<Socket> callers = new ArrayList<>();
        for (int i = 0; i < 17; i++) {
            callers.add(dial());
            callers.get(i).getOutputStream().write(packet.array(), 0, 1_999_000);
        }

        assertThat(events.nextTrace().sentence()).contains("memory budget");
        for (Socket caller : callers) {
            caller.close();
        }
    }

    private static QuorumPacket largeProposal(int zxid) {
        return QuorumPacket.of(PacketType.PROPOSAL, zxid, Bytes.wrap(new byte[500_000]));
    }

    private static void assertReceives(Socket socket, QuorumPacket packet) throws IOException {
        JuteWriter expected = new JuteWriter();
        packet.encode(expected);
        assertThat(Bytes.wrap(socket.getInputStream().readNBytes(expected.length())))
                .isEqualTo(expected.toBytes());
    }

    private static List<SnapshotPiece> pieces() {
        NodeRecord root = new NodeRecord("", Bytes.EMPTY, 1, 0, 0, 0, 0, 0, 0, 0, 0, 0);
        return List.of(
                new SnapshotPiece.Tables(Map.of(7L, 4000), Map.of(1L, Acl.OPEN)),
                new SnapshotPiece.Nodes(List.of(root)),
                SnapshotPiece.End.BARE);
    }

    private Socket dial() throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), own.quorumPort());
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(10_000);
        return socket;
    }

    private Socket dialWhenOpen() {
        return await().atMost(Duration.ofSeconds(10))
                .ignoreException(ConnectException.class)
                .until(this::dial, Socket::isConnected);
    }

    private void onLoop(Runnable action) {
        CompletableFuture.runAsync(action, transport.loop()).join();
        // Binding ends in the same turn of the loop; one more task sees it done.
        CompletableFuture.runAsync(() -> {}, transport.loop()).join();
    }

    private void onLink(LinkId id, Consumer<QuorumLink> action) {
        onLoop(() -> {
            if (links.get(id) instanceof QuorumLink peer) {
                action.accept(peer);
            }
        });
    }
}
