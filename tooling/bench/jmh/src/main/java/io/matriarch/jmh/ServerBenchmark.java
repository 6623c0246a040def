package io.matriarch.jmh;

import io.matriarch.core.peer.Entries;
import io.matriarch.core.peer.MemoryDisk;
import io.matriarch.core.peer.Peer;
import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.peer.ScriptedClient;
import io.matriarch.core.peer.ScriptedLeader;
import io.matriarch.core.peer.ScriptedLearner;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.LogEntry;
import io.matriarch.core.port.Now;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.ClientRequest;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import io.matriarch.wire.txn.SetDataTxn;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** Measures a 1 KiB write in the core of one of three servers. The disk and the other servers respond immediately. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(1)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
public class ServerBenchmark {
    private static final String PATH = "/written";
    private static final Now NOW = new Now(0, 1_700_000_000_000L);
    private static final int SESSION_MILLIS = 2_000;
    private static final int NO_SNAPSHOT = Integer.MAX_VALUE / 2;

    private final Bytes data = Bytes.wrap(new byte[1024]);
    private final PeerFixture leader = new PeerFixture(3, 3).withSnapCount(NO_SNAPSHOT);
    private final PeerFixture follower =
            new PeerFixture(1, 3, new MemoryDisk().epochs(1, 1)).withSnapCount(NO_SNAPSHOT);
    private final Host leaderHost = new Host(leader.peer());
    private final Host followerHost = new Host(follower.peer());
    private List<ScriptedLearner> learners = List.of();
    private ScriptedClient client = leader.client();
    private LinkId leaderLink = client.link();
    private int xid;
    private long counter;

    /** Sets up one server as a leader with a client, and another as a follower. */
    @Setup
    public void elect() {
        learners = leader.leadsWith(1, 2);
        client = leader.client();
        client.connects(SESSION_MILLIS);
        acknowledge();
        client.asks(++xid, ScriptedClient.create(PATH, 0));
        acknowledge();

        ScriptedLeader script = follower.follows(3, 2);
        leaderLink = script.link();
        LogEntry first = Entries.entry(2, ++counter);
        script.proposes(first).commits(first.zxid());
    }

    private void acknowledge() {
        Zxid last = leader.status().lastLogged();
        learners.forEach(learner -> learner.ack(last));
    }

    /** Processes a write on the leader, from request to reply. */
    @Benchmark
    public int leaderWrites() {
        Bytes frame = new ClientRequest(++xid, OpCode.SET_DATA, new Request.SetData(PATH, data, -1).encode()).encode();
        Host host = leaderHost;
        host.step(new Event.ClientFrame(client.link(), frame));
        long zxid = host.store();
        int repliesBefore = host.replies;
        for (ScriptedLearner learner : learners) {
            QuorumPacket ack = new QuorumPacket(PacketType.ACK, zxid, null, null);
            host.step(new Event.PacketReceived(learner.link(), ack));
        }
        if (host.replies != repliesBefore + 1) {
            throw new IllegalStateException("the write received no reply");
        }
        return host.packets;
    }

    /** Processes a write on a follower, from proposal to apply. Includes the time to build the proposal. */
    @Benchmark
    public int followerWrites() {
        Zxid zxid = Zxid.of(2, ++counter);
        LogEntry entry = Entries.entry(
                1, 1, zxid, OpCode.SET_DATA, new SetDataTxn(Entries.path(Zxid.of(2, 1)), data, (int) counter));
        Host host = followerHost;
        int packetsBefore = host.packets;
        QuorumPacket proposal = new QuorumPacket(PacketType.PROPOSAL, zxid.value(), entry.payload(), null);
        host.step(new Event.PacketReceived(leaderLink, proposal));
        host.store();
        if (host.packets == packetsBefore) {
            throw new IllegalStateException("the proposal was not acknowledged");
        }
        QuorumPacket commit = new QuorumPacket(PacketType.COMMIT, zxid.value(), null, null);
        host.step(new Event.PacketReceived(leaderLink, commit));
        return host.packets;
    }

    /** A minimal host that completes the core's effects and counts the messages sent. */
    private static final class Host {
        private final Peer peer;
        private final ArrayDeque<LinkId> awaited = new ArrayDeque<>();
        private Effect.@Nullable Append append;
        private int replies;
        private int packets;

        Host(Peer peer) {
            this.peer = peer;
        }

        void step(Event event) {
            for (Effect effect : peer.step(NOW, event)) {
                if (effect instanceof Effect.Append next) {
                    append = next;
                } else if (effect instanceof Effect.SendReply) {
                    replies++;
                } else if (effect instanceof Effect.SendPacket) {
                    packets++;
                } else if (effect instanceof Effect.AwaitWritable request) {
                    awaited.add(request.link());
                }
            }
            while (!awaited.isEmpty()) {
                step(new Event.LinkWritable(awaited.remove()));
            }
        }

        /** Reports the last appended entry as durable and returns its zxid. */
        long store() {
            Effect.Append logged = append;
            if (logged == null) {
                throw new IllegalStateException("nothing was logged");
            }
            append = null;
            step(new Event.Stored(logged.ticket()));
            return logged.entry().zxid().value();
        }
    }
}
