package io.matriarch.core.zab.leader;

import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.peer.ScriptedLearner;
import io.matriarch.core.port.Effect;
import io.matriarch.core.zab.HeartbeatConfig;
import io.matriarch.core.zab.leader.BusyLeader.Kind;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.disk.SnapshotPiece;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** ZAB-R38: at any pace, a learner receives the whole history in order on one connection, and no write waits for it. */
class LearnerFeedTest {
    private static final int MAX_DATA_BYTES = 3_000;

    private final BusyLeader leader = new BusyLeader(1_000);
    private final PeerFixture server = leader.server;

    /** A learner and its host, which check each packet. */
    private final class Receiver {
        final Kind kind;
        final ScriptedLearner script;
        final List<Zxid> reconfigurations = new ArrayList<>();
        /** The last commit at the time of each unanswered sync. */
        final Deque<Zxid> syncs = new ArrayDeque<>();

        final Deque<Effect.ReadLog> reads = new ArrayDeque<>();
        Zxid logged;
        Zxid committed;
        boolean isInSnapshot;
        boolean hasNewLeader;
        boolean isUpToDate;
        boolean isPaused;
        long unreadBytes;

        Receiver(Kind kind, Zxid position) {
            this.kind = kind;
            this.logged = position;
            this.committed = position;
            this.script = leader.connect(kind, position);
        }

        void check() {
            if (!leader.healthy.readsAll().packets(PacketType.PING).isEmpty()) {
                leader.healthy.echoesLast();
            }
            for (Effect effect : server.effects()) {
                assertThat(effect).isNotInstanceOf(Effect.CloseLink.class);
                if (effect instanceof Effect.SendPacket send && send.link().equals(script.link())) {
                    receive(send.packet());
                } else if (effect instanceof Effect.SendSnapshotPiece send) {
                    isInSnapshot = !(send.piece() instanceof SnapshotPiece.End);
                } else if (effect instanceof Effect.ReadLog read) {
                    assertThat(reads).as("reads in flight").isEmpty();
                    reads.add(read);
                }
            }
            server.forget();
        }

        void receive(QuorumPacket packet) {
            assertThat(isInSnapshot).as("a packet inside the snapshot").isFalse();
            Zxid zxid = new Zxid(packet.zxid());
            switch (packet.type()) {
                case PacketType.SNAP -> {
                    isInSnapshot = true;
                    logged = zxid;
                    committed = zxid;
                }
                case PacketType.NEWLEADER -> hasNewLeader = true;
                case PacketType.UPTODATE -> isUpToDate = true;
                case PacketType.PROPOSAL -> log(packet);
                case PacketType.COMMIT, PacketType.COMMITANDACTIVATE ->
                    commit(zxid, packet.type() != PacketType.COMMIT);
                case PacketType.INFORM, PacketType.INFORMANDACTIVATE -> {
                    log(packet);
                    commit(zxid, packet.type() != PacketType.INFORM);
                }
                case PacketType.SYNC -> assertThat(committed).isGreaterThanOrEqualTo(syncs.remove());
                default -> {}
            }
        }

        void log(QuorumPacket packet) {
            assertThat(packet.type() == PacketType.PROPOSAL).isEqualTo(kind.isFollower() || !isUpToDate);
            assertThat(hasNewLeader && !isUpToDate && !kind.isMatriarch())
                    .as("ZAB-R6")
                    .isFalse();
            logged = after(logged);
            assertThat(new Zxid(packet.zxid())).isEqualTo(logged);
            if (packet.type() != PacketType.INFORMANDACTIVATE) {
                assertThat(isPaused).as("a transaction after SLOWDOWN").isFalse();
                assertThat(unreadBytes).isLessThan(BusyLeader.WINDOW_BYTES);
                unreadBytes += packet.data().length();
            }
        }

        void commit(Zxid zxid, boolean activates) {
            assertThat(zxid).isBetween(after(committed), logged).isLessThanOrEqualTo(leader.committed());
            if (!kind.isMatriarch()) {
                assertThat(zxid).isEqualTo(after(committed));
            }
            if (hasNewLeader) {
                assertThat(reconfigurations.stream().filter(each -> each.isAfter(committed) && !each.isAfter(zxid)))
                        .isEqualTo(activates ? List.of(zxid) : List.of());
            }
            committed = zxid;
        }

        void read() {
            unreadBytes = server.awaitsWritable(script.link()) ? 0 : unreadBytes;
            script.readsWindow();
            if (hasNewLeader) {
                script.ack(isUpToDate && kind.isFollower() ? logged : z(2, 0));
            }
        }

        void completeLogRead() {
            if (!reads.isEmpty()) {
                server.step(server.disk().read(reads.remove()));
            }
        }

        void setPaused(boolean pauses) {
            if (isUpToDate && kind.isMatriarch()) {
                isPaused = pauses;
                script.sends(PacketType.SLOWDOWN, new Zxid(pauses ? 1 : 0), null);
            }
        }

        void sync() {
            if (isUpToDate && kind != Kind.BACKUP) {
                syncs.add(leader.committed());
                script.forwards(BusyLeader.SESSION + 1, 1, new Request.Sync("/"));
            }
        }

        void reconfigure() {
            leader.propose(
                    reconfigurations.size() % 2 == 0
                            ? new Request.Reconfig("server.9=h:17:18:observer;0.0.0.0:2009", null, null, -1)
                            : new Request.Reconfig(null, "9", null, -1));
            leader.commit();
            reconfigurations.add(leader.committed());
        }
    }

    private static Zxid after(Zxid zxid) {
        return zxid.equals(z(1, 5)) ? z(2, 1) : zxid.next();
    }

    static Stream<Arguments> runs() {
        return Stream.of(Kind.values())
                .flatMap(kind -> IntStream.range(0, 12).mapToObj(seed -> Arguments.of(kind, seed)));
    }

    private Receiver runRandomly(Kind kind, int seed) {
        Random random = new Random(seed * 7_919L + kind.name().hashCode());
        leader.write(random.nextInt(20), MAX_DATA_BYTES);
        server.holdLogReads();
        Receiver receiver = new Receiver(
                kind, List.of(Zxid.NONE, z(1, 2), leader.committed()).get(seed % 3));
        boolean isStalled = random.nextBoolean();
        for (int step = 0; step < 400; step++) {
            receiver.check();
            isStalled ^= random.nextInt(isStalled ? 40 : 100) == 0;
            switch (random.nextInt(isStalled ? 8 : 24)) {
                case 0, 1 -> leader.write(1, random.nextInt(MAX_DATA_BYTES));
                case 2, 3 -> leader.proposeOverwrite(random.nextInt(500));
                case 4 -> leader.pass(random.nextInt(40));
                case 5 -> receiver.sync();
                case 6 -> receiver.setPaused(random.nextInt(4) == 0);
                case 7 -> {
                    if (random.nextInt(8) == 0) {
                        receiver.reconfigure();
                    }
                }
                case 8, 9, 10, 11, 12, 13, 14, 15 -> receiver.completeLogRead();
                default -> receiver.read();
            }
        }
        leader.commit();
        receiver.check();
        return receiver;
    }

    @ParameterizedTest
    @MethodSource("runs")
    void r38_theStreamIsCompleteAndInOrder(Kind kind, int seed) {
        Receiver receiver = runRandomly(kind, seed);

        receiver.setPaused(false);
        for (int step = 0; step < 150; step++) {
            receiver.completeLogRead();
            receiver.check();
            receiver.read();
            leader.pass(5);
            receiver.check();
        }

        assertThat(receiver.isUpToDate).isTrue();
        assertThat(receiver.committed).isEqualTo(server.status().lastLogged());
        assertThat(receiver.syncs).isEmpty();
        assertNothingIsRetained(receiver.script);
    }

    @ParameterizedTest
    @MethodSource("runs")
    void r38_aDisconnectReleasesTheLogAndTheRecentCommits(Kind kind, int seed) {
        Receiver receiver = runRandomly(kind, seed);

        receiver.script.disconnects();

        assertNothingIsRetained(receiver.script);
    }

    private void assertNothingIsRetained(ScriptedLearner learner) {
        assertThat(server.disk().openReads()).isZero();
        Zxid position = leader.committed();
        leader.write(BusyLeader.RECENT_COMMITS + 1, 0);
        learner.readsAll();
        server.forget().learner(7).followerInfo(2).ackEpoch(-1, position);
        assertThat(server.effects(Effect.ReadLog.class))
                .as("reads of commits that nothing pins")
                .hasSize(1);
    }

    @Test
    void r38_aLearnerThatIsALittleBehindIsFedFromMemory() {
        ScriptedLearner slow = leader.join(Kind.FOLLOWER);
        leader.write(1, BusyLeader.WINDOW_BYTES);
        leader.write(10, 0);

        assertThat(slow.readsAll().packets(PacketType.PROPOSAL)).hasSize(11);
        assertThat(server.effects(Effect.ReadLog.class)).isEmpty();
    }

    @Test
    void aFastHeartbeatOvertakesTheTransactionsThatWait() {
        PeerFixture beating = PeerFixture.withHistory(3, 3).with(new HeartbeatConfig(10, 80));
        ScriptedLearner slow =
                beating.elected().learner(2).ofOursWithHeartbeats().synchronizes(1, 1, z(1, 2));
        slow.sends(PacketType.SLOWDOWN, new Zxid(1), null)
                .forwards(BusyLeader.SESSION, 0, new Request.CreateSession(1000));

        beating.forget().afterMillis(30);

        assertThat(slow.got()).isNotEmpty().allMatch(packet -> packet.startsWith("PING"));
    }

    @Test
    void pingsDoNotPileUp_andTheNewestArrives() {
        ScriptedLearner slow = leader.join(Kind.FOLLOWER);
        leader.write(2, BusyLeader.WINDOW_BYTES);
        leader.pass(100 * PeerFixture.TICK, slow);

        List<QuorumPacket> all = leader.healthy.packets(PacketType.PING);
        assertThat(slow.readsAll().packets(PacketType.PING))
                .hasSizeLessThan(all.size() / 2)
                .endsWith(all.get(all.size() - 1));
    }
}
