package io.matriarch.harness.load;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.List;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/** One client of a {@link Swarm}. It connects with retries, sends the given requests and counts watch notifications. */
final class SwarmClient {
    private static final long RETRY_NANOS = Duration.ofMillis(100).toNanos();
    private static final int SESSION_TIMEOUT_MILLIS = 40_000;
    private static final int NOTIFICATION_XID = -1;

    private final Selector selector;
    private final List<InetSocketAddress> servers;
    private final int number;
    private final int bufferBytes;
    private long[] sentNanos = new long[1];
    private int serverAt;
    private Frames.Session session = Frames.Session.NONE;
    private @Nullable FrameConnection link;
    private boolean isConnectSent;
    private boolean isEstablished;
    private long triedNanos;
    private int nextXid = 1;
    private RequestGenerator question = (client, asked) -> new byte[0];
    private int window;
    private long limit;
    private long asked;
    private long answered;
    private long heard;
    private @Nullable IOException refusal;

    SwarmClient(Selector selector, List<InetSocketAddress> servers, int number, int bufferBytes) {
        this.selector = selector;
        this.servers = servers;
        this.number = number;
        this.serverAt = number % servers.size();
        this.bufferBytes = bufferBytes;
    }

    /** Starts sending requests, with {@code atATime} in flight. Connects first if necessary. */
    void ask(RequestGenerator next, int atATime, long atMost) throws IOException {
        question = next;
        window = atATime;
        sentNanos = new long[atATime + next.together()];
        limit = atMost;
        asked = 0;
        answered = 0;
        if (link == null) {
            connect(System.nanoTime());
        } else {
            fill();
        }
    }

    /** Stops sending. Requests in flight still complete. */
    void stop() {
        limit = asked;
    }

    boolean isDone() {
        return isEstablished && answered == limit;
    }

    /** Returns the number of watch notifications received. */
    long heard() {
        return heard;
    }

    void ready(Histogram latencies) throws IOException {
        try {
            if (link != null && link.isConnected()) {
                if (!isConnectSent) {
                    isConnectSent = true;
                    link.write(Frames.connect(0, SESSION_TIMEOUT_MILLIS, session));
                }
                link.flush();
                link.read(content -> receive(content, latencies));
                fill();
            }
        } catch (IOException broken) {
            disconnect();
        }
        if (refusal != null) {
            throw refusal;
        }
    }

    void timePassed(long nowNanos) {
        if (link == null && nowNanos - triedNanos >= RETRY_NANOS) {
            connect(nowNanos);
        }
    }

    /** Closes the connection but keeps the session. */
    void disconnect() {
        FrameConnection broken = link;
        link = null;
        isEstablished = false;
        asked = 0;
        answered = 0;
        serverAt = (serverAt + 1) % servers.size();
        if (broken != null) {
            try {
                broken.close();
            } catch (IOException alreadyGone) {
                // The connection is discarded anyway.
            }
        }
    }

    private void connect(long nowNanos) {
        triedNanos = nowNanos;
        isConnectSent = false;
        try {
            link = new FrameConnection(selector, servers.get(serverAt), this, bufferBytes);
        } catch (IOException refused) {
            disconnect();
        }
    }

    private void fill() throws IOException {
        if (!isEstablished || link == null) {
            return;
        }
        while (asked < limit && (asked - answered < window || asked % question.together() != 0)) {
            byte[] frame = question.frame(number, asked);
            ByteBuffer.wrap(frame).putInt(Frames.XID_OFFSET, nextXid++);
            sentNanos[(int) (asked++ % sentNanos.length)] = System.nanoTime();
            link.write(frame);
        }
        link.flush();
    }

    private void receive(ByteBuffer content, Histogram latencies) throws IOException {
        if (!isEstablished) {
            session = Frames.session(content);
            if (session.timeoutMillis() <= 0) {
                refusal = new IOException("a session was lost");
                throw refusal;
            }
            isEstablished = true;
            return;
        }
        if (content.getInt() == NOTIFICATION_XID) {
            heard++;
            return;
        }
        content.getLong();
        int error = content.getInt();
        if (error != 0 && error != Frames.NODE_EXISTS) {
            refusal = new IOException("a request was refused with error " + error);
            throw refusal;
        }
        long latencyNanos = System.nanoTime() - sentNanos[(int) (answered++ % sentNanos.length)];
        latencies.recordValue(Math.min(latencyNanos, latencies.getHighestTrackableValue()));
    }
}
