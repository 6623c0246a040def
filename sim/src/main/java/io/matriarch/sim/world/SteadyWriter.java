package io.matriarch.sim.world;

import io.matriarch.sim.client.SimClient;
import io.matriarch.sim.net.Stream;
import io.matriarch.sim.net.StreamEnd;
import io.matriarch.sim.net.VirtualNetwork;
import io.matriarch.sim.time.RandomSource;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.ClientRequest;
import io.matriarch.wire.client.ConnectRequest;
import io.matriarch.wire.client.ConnectResponse;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import java.util.function.LongConsumer;

/**
 * A client that writes continuously, with a short pause after each reply, and reconnects to a random server after a failure. Unlike with
 * {@link SimClient}, whose behavior is random, every gap between its writes is caused by the ensemble.
 */
final class SteadyWriter implements VirtualNetwork.Dialler {
    private static final long MILLI = 1_000_000;
    private static final long THINK_NANOS = 10 * MILLI;
    private static final int TIMEOUT_MILLIS = 30_000;
    /** Writes to the root, which always exists. */
    private static final Request WRITE = new Request.SetData("/", Bytes.utf8("written"), -1);

    private final World world;
    private final int node;
    private final RandomSource random;
    private final LongConsumer acknowledged;
    private long sessionId;
    private Bytes password = Bytes.wrap(new byte[ConnectResponse.PASSWORD_BYTES]);
    private long lastZxidSeen;
    private int lastXid;

    /**
     * Creates a writer.
     * @param acknowledged receives the virtual time of each successful write, in nanoseconds
     */
    SteadyWriter(World world, int number, RandomSource random, LongConsumer acknowledged) {
        this.world = world;
        this.node = SimClient.FIRST + number;
        this.random = random;
        this.acknowledged = acknowledged;
    }

    /** Connects to a random server and starts writing. */
    void connect() {
        world.heap().after(random.between(1, 20) * MILLI, () -> {
            int sid = 1 + random.below(world.hosts().size());
            world.network().dial(node, sid, world.hosts().get(sid - 1).clientPort(), this);
        });
    }

    @Override
    public StreamEnd connected(Stream stream) {
        stream.send(0, new ConnectRequest(0, lastZxidSeen, TIMEOUT_MILLIS, sessionId, password, true, false).encode());
        return new Connection(stream);
    }

    @Override
    public void failed(String reason) {
        connect();
    }

    private final class Connection implements StreamEnd {
        private final Stream stream;
        private boolean isEstablished;

        Connection(Stream stream) {
            this.stream = stream;
        }

        @Override
        public void received(Object message) {
            if (isEstablished) {
                Reply reply = Reply.decode(OpCode.SET_DATA, (Bytes) message);
                lastZxidSeen = Math.max(lastZxidSeen, reply.zxid());
                if (reply.err() == 0) {
                    acknowledged.accept(world.heap().nowNanos());
                }
                world.heap().after(THINK_NANOS, this::write);
            } else {
                ConnectResponse response = ConnectResponse.decode((Bytes) message);
                sessionId = response.sessionId(); // 0 if the session has expired; the next connection opens a new one
                password = response.passwd();
                isEstablished = sessionId != 0;
                if (isEstablished) {
                    write();
                } else {
                    stream.close(0, "session expired");
                    connect();
                }
            }
        }

        private void write() {
            stream.send(0, new ClientRequest(++lastXid, WRITE.opcode(), WRITE.encode()).encode());
        }

        @Override
        public void closed(String reason) {
            connect();
        }
    }
}
