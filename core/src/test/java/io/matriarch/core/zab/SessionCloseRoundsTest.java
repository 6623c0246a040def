package io.matriarch.core.zab;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.peer.MemoryDisk;
import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.peer.ScriptedLearner;
import io.matriarch.core.port.Event;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.quorum.Heartbeat;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import java.util.List;
import org.junit.jupiter.api.Test;

/** ZAB-R37: sessions 1 to 3 each own more ephemeral znodes than fit into one round, and session 4 owns one small znode. */
class SessionCloseRoundsTest {
    private static final long BASE = 0x200000000000000L;
    private static final int TIMEOUT_MILLIS = 1_000;

    private final PeerFixture leader =
            new PeerFixture(3, 3, new MemoryDisk().epochs(1, 1)).step(new Event.TimePassed());

    private ScriptedLearner withSessions(ScriptedLearner two) {
        two.synchronizes(1, 1, Zxid.ZERO);
        for (int session = 1; session <= 4; session++) {
            two.forwards(BASE + session, 0, new Request.CreateSession(TIMEOUT_MILLIS));
            for (int i = 1; i <= (session < 4 ? 2 : 1); i++) {
                Bytes data = Bytes.wrap(new byte[session < 4 ? 600_000 : 0]);
                two.forwards(
                                BASE + session,
                                i,
                                new Request.Create(OpCode.CREATE, "/" + session + i, data, Acl.OPEN, 1, -1))
                        .ack(leader.status().lastLogged());
            }
        }
        assertThat(leader.peer().tree().ephemeralCount()).isEqualTo(7);
        return two.readsAll();
    }

    private ScriptedLearner allClose(ScriptedLearner two) {
        for (int session = 1; session <= 4; session++) {
            two.forwards(BASE + session, 9, new Request.CloseSession());
        }
        return two;
    }

    private List<Long> closed() {
        return leader.logged().stream()
                .filter(txn -> txn.header().type() == OpCode.CLOSE_SESSION)
                .map(txn -> txn.header().clientId() - BASE)
                .toList();
    }

    @Test
    void r37_eachRoundWaitsForThePreviousOne_andSmallSessionsGoFirst() {
        ScriptedLearner two = allClose(withSessions(leader.elected().learner(2).ofOurs()));
        assertThat(closed()).containsExactly(1L);

        two.ack(leader.status().lastLogged());
        assertThat(closed()).containsExactly(1L, 4L, 2L);

        two.ack(leader.status().lastLogged()).ack(leader.status().lastLogged());
        assertThat(leader.peer().tree().ephemeralCount()).isZero();
    }

    @Test
    void r37_expiredSessionsEndInRounds() {
        ScriptedLearner two = withSessions(leader.elected().learner(2).ofOurs());
        for (int millis = 0; closed().isEmpty() && millis < 3 * TIMEOUT_MILLIS; millis += 10) {
            leader.afterMillis(10);
            two.echoesLast();
        }
        assertThat(closed()).containsExactly(1L);

        for (int round = 0; round < 3; round++) {
            two.ack(leader.status().lastLogged());
        }
        assertThat(closed()).containsExactly(1L, 4L, 2L, 3L);
        assertThat(leader.peer().tree().ephemeralCount()).isZero();
    }

    @Test
    void r37_aLaterRequestOfTheSessionDoesNotOvertakeItsClose() {
        ScriptedLearner two = allClose(withSessions(leader.elected().learner(2).ofOurs()));

        two.forwards(BASE + 3, 10, new Request.SetData("/", Bytes.EMPTY, -1));

        assertThat(leader.logged()).extracting(txn -> txn.header().type()).endsWith(OpCode.CLOSE_SESSION, OpCode.ERROR);
        assertThat(closed()).containsExactly(1L, 3L);
    }

    @Test
    void r37_followersGetALongerTimeoutBeforeAVeryLargeSessionIsClosed() {
        PeerFixture server = new PeerFixture(3, 3, new MemoryDisk().epochs(1, 1))
                .with(new HeartbeatConfig(40, 80))
                .step(new Event.TimePassed());
        ScriptedLearner two = server.elected().learner(2).ofOursWithHeartbeats().synchronizes(1, 1, Zxid.ZERO);
        ScriptedLearner one = server.learner(1).ofOursWithHeartbeats().synchronizes(1, 1, Zxid.ZERO);
        two.forwards(BASE, 0, new Request.CreateSession(100 * TIMEOUT_MILLIS));
        Bytes data = Bytes.wrap(new byte[600_000]);
        for (int i = 1; i <= 20; i++) {
            two.forwards(BASE, i, new Request.Create(OpCode.CREATE, "/" + i, data, Acl.OPEN, 1, -1));
            one.ack(server.status().lastLogged());
            two.ack(server.status().lastLogged());
        }
        Zxid before = server.status().lastLogged();
        Runnable beat = () -> {
            server.afterMillis(10);
            one.echoesLast();
            two.echoesLast();
        };

        beat.run();
        assertThat(timeoutOf(one)).isLessThanOrEqualTo(80);

        two.forwards(BASE, 21, new Request.CloseSession());
        int announcedMillis = 0;
        for (int i = 0; i < 20 && server.status().lastLogged().equals(before); i++) {
            announcedMillis = timeoutOf(one);
            beat.run();
        }
        assertThat(announcedMillis).isGreaterThan(80);
        one.ack(server.status().lastLogged());
        two.ack(server.status().lastLogged());
        assertThat(server.peer().tree().ephemeralCount()).isZero();

        for (int i = 0; i < 200; i++) {
            beat.run();
        }
        assertThat(timeoutOf(one)).isLessThanOrEqualTo(80);
    }

    private static int timeoutOf(ScriptedLearner learner) {
        List<QuorumPacket> beats = learner.packets(PacketType.PING).stream()
                .filter(ping -> ping.data() != null)
                .toList();
        return Heartbeat.decode(beats.get(beats.size() - 1).data()).silenceLimitMillis();
    }

    @Test
    void r37_theRequestsOfAZooKeeperLearnerStayInOrder() {
        allClose(withSessions(leader.elected().learner(2)));

        assertThat(closed()).containsExactly(1L, 2L, 3L, 4L);
    }
}
