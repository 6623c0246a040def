package io.matriarch.sim.world;

import io.matriarch.sim.client.SimClient;
import io.matriarch.sim.net.SendBuffer;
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

    private final World world;
    private final int node;
    private final RandomSource random;
    private final LongConsumer acknowledged;
    private long sessionId;
    private Bytes password = Bytes.wrap(new byte[ConnectResponse.PASSWORD_BYTES]);
    private long lastZxidSeen;
    private int lastXid;
    private Bytes value = Bytes.utf8("written");
    private long thinkNanos = THINK_NANOS;
    /** The server of the next connection; 0 for a random one. */
    private int nextSid;

    private boolean isStopped;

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

    /** Starts on server {@code sid}, with values of this size and this pause after each reply. */
    void connectTo(int sid, int valueBytes, long pauseNanos) {
        nextSid = sid;
        value = Bytes.wrap(new byte[valueBytes]);
        thinkNanos = pauseNanos;
        connect();
    }

    /** Disconnects after the write in flight. */
    void stop() {
        isStopped = true;
    }

    /** Connects to a random server and starts writing. */
    void connect() {
        world.heap().after(random.between(1, 20) * MILLI, () -> {
            int sid = nextSid > 0 ? nextSid : 1 + random.below(world.hosts().size());
            nextSid = 0;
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
            if (message instanceof SendBuffer.Part) {
                return;
            }
            if (isEstablished) {
                Reply reply = Reply.decode(OpCode.SET_DATA, (Bytes) message);
                lastZxidSeen = Math.max(lastZxidSeen, reply.zxid());
                if (reply.err() == 0) {
                    acknowledged.accept(world.heap().nowNanos());
                }
                world.heap().after(thinkNanos, this::write);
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
            if (isStopped) {
                stream.close(0, "client closed");
                return;
            }
            // The root always exists.
            Request write = new Request.SetData("/", value, -1);
            stream.send(0, new ClientRequest(++lastXid, write.opcode(), write.encode()).encode());
        }

        @Override
        public void closed(String reason) {
            connect();
        }
    }
}
