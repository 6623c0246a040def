package io.matriarch.core.zab.leader;

import static io.matriarch.core.peer.Entries.entries;
import static io.matriarch.core.peer.Entries.path;
import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.database.Overload;
import io.matriarch.core.peer.MemoryDisk;
import io.matriarch.core.peer.PeerConfig;
import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.peer.ScriptedLearner;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.quorum.ReconfigRules;
import io.matriarch.core.zab.Limits;
import io.matriarch.core.zab.ReplicationConfig;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.quorum.ForwardedRequest;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import java.util.List;

/** Server 3, which leads epoch 2 with the healthy follower 2. The voter 1 and the observer 4 are left to the test. */
final class BusyLeader {
    static final long SESSION = 0x200000000000001L;
    static final int WINDOW_BYTES = 10_000;
    /** The number of commits that stay in memory while nothing pins them. */
    static final int RECENT_COMMITS = 2;

    enum Kind {
        FOLLOWER,
        ZOOKEEPER_FOLLOWER,
        OBSERVER,
        ZOOKEEPER_OBSERVER,
        BACKUP;

        boolean isFollower() {
            return this == FOLLOWER || this == ZOOKEEPER_FOLLOWER;
        }

        boolean isMatriarch() {
            return this == FOLLOWER || this == OBSERVER;
        }
    }

    final PeerFixture server =
            new PeerFixture(3, 3, new MemoryDisk().epochs(1, 1).log(entries(1, 1, 5)));
    final ScriptedLearner healthy;
    private int cxid;

    BusyLeader(int syncLimit) {
        this(
                syncLimit,
                ReplicationConfig.DEFAULT.withWindow(RECENT_COMMITS, 0.33).withPieceBytes(2_000));
    }

    BusyLeader(int syncLimit, ReplicationConfig replication) {
        Configuration all = PeerFixture.configuration(3, 4);
        PeerConfig config = new PeerConfig(
                        new ServerId(3), all, all, Limits.ofTicks(PeerFixture.TICK, 1_000, syncLimit))
                .reconfig(new ReconfigRules(true, false, 2))
                .replication(replication)
                .replicationBytes(3 * WINDOW_BYTES);
        server.restartWith(config, server.disk().recovered()).step(new Event.TimePassed());
        healthy = server.elected().learner(2).ofOursThatLimitsTree().synchronizes(1, 1, z(1, 5));
        propose(new Request.CreateSession(1_000_000));
        commit();
    }

    /** Connects a learner whose log ends at {@code position}. */
    ScriptedLearner connect(Kind kind, Zxid position) {
        ScriptedLearner learner = server.learner(kind.isFollower() ? 1 : kind == Kind.BACKUP ? 1_000_000_000 : 4);
        if (kind.isMatriarch()) {
            learner.ofOursThatSlowsDown();
        }
        return (kind.isFollower() ? learner : learner.ofObservers())
                .followerInfo(2)
                .ackEpoch(-1, position);
    }

    ScriptedLearner join(Kind kind) {
        return connect(kind, committed()).ackNewLeader();
    }

    void propose(Request request) {
        Bytes data = new ForwardedRequest(SESSION, cxid++, request.opcode(), request.encode()).encode();
        healthy.sends(new QuorumPacket(PacketType.REQUEST, -1, data, List.of(new Id("super", ""))));
    }

    void proposeOverwrite(int dataBytes) {
        propose(new Request.SetData(path(z(1, 1)), Bytes.wrap(new byte[dataBytes]), -1));
    }

    void commit() {
        healthy.readsAll().ack(server.status().lastLogged());
    }

    /** Overwrites one znode, and requires that no write waits. */
    void write(int count, int dataBytes) {
        for (int i = 0; i < count; i++) {
            Zxid next = server.status().lastLogged().next();
            proposeOverwrite(dataBytes);
            commit();
            assertThat(committed()).isEqualTo(next);
        }
    }

    /** Lets time pass, in which the healthy follower and the {@code others} are not silent, but acknowledge nothing new. */
    void pass(int millis, ScriptedLearner... others) {
        for (int left = millis; left > 0; left -= PeerFixture.TICK / 2) {
            server.afterMillis(Math.min(left, PeerFixture.TICK / 2));
            if (!healthy.readsAll().packets(PacketType.PING).isEmpty()) {
                healthy.echoesLast();
            }
            for (ScriptedLearner other : others) {
                other.echoes(0);
            }
        }
    }

    Zxid committed() {
        return server.status().lastCommitted();
    }

    long count(Overload cause) {
        return server.peer().inspection().memory().overload().count(cause);
    }

    List<String> warnings() {
        return server.traced(TraceEvent.Warning.class).stream()
                .map(TraceEvent.Warning::text)
                .toList();
    }
}
