package io.matriarch.harness.load;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One client of a {@link ReconnectLoad}. It tries the servers in turn until its session is opened or resumed. */
final class ReconnectClient {
    private static final long RETRY_NANOS = Duration.ofMillis(100).toNanos();
    private static final int SESSION_TIMEOUT_MILLIS = 40_000;
    private static final int BUFFER_BYTES = 256;

    private final Selector selector;
    private final List<InetSocketAddress> servers;
    private int serverAt;
    private Frames.Session session = Frames.Session.NONE;
    private @Nullable FrameConnection link;
    private boolean isConnectSent;
    private boolean hasLostSession;
    private long triedNanos;
    private long servedNanos;

    /**
     * Creates a client.
     * @param first the index of the server to try first
     */
    ReconnectClient(Selector selector, List<InetSocketAddress> servers, int first) {
        this.selector = selector;
        this.servers = servers;
        this.serverAt = first % servers.size();
    }

    /** Starts a new connection attempt immediately. */
    void connect(long nowNanos) {
        triedNanos = nowNanos;
        servedNanos = 0;
        isConnectSent = false;
        try {
            link = new FrameConnection(selector, servers.get(serverAt), this, BUFFER_BYTES);
        } catch (IOException refused) {
            disconnect();
        }
    }

    /** Closes the connection but keeps the session. */
    void disconnect() {
        FrameConnection broken = link;
        link = null;
        serverAt = (serverAt + 1) % servers.size();
        if (broken != null) {
            try {
                broken.close();
            } catch (IOException alreadyGone) {
                // The connection is discarded anyway.
            }
        }
    }

    /** Handles the ready socket operations. Returns true if this call established the session. */
    boolean ready() {
        boolean wasServed = isServed();
        try {
            if (link != null && link.isConnected()) {
                if (!isConnectSent) {
                    isConnectSent = true;
                    link.write(Frames.connect(0, SESSION_TIMEOUT_MILLIS, session));
                }
                link.flush();
                link.read(this::receive);
            }
        } catch (IOException broken) {
            servedNanos = 0;
            disconnect();
        }
        return isServed() && !wasServed;
    }

    /** Tries the next server if the retry delay has passed. */
    void timePassed(long nowNanos) {
        if (link == null && nowNanos - triedNanos >= RETRY_NANOS) {
            connect(nowNanos);
        }
    }

    private void receive(ByteBuffer content) throws IOException {
        Frames.Session granted = Frames.session(content);
        if (granted.timeoutMillis() <= 0) {
            hasLostSession = true;
            session = Frames.Session.NONE;
            throw new IOException("session gone");
        }
        session = granted;
        servedNanos = System.nanoTime();
    }

    boolean isServed() {
        return servedNanos != 0;
    }

    long servedNanos() {
        return servedNanos;
    }

    /** Returns whether a server reported the session as expired. */
    boolean hasLostSession() {
        return hasLostSession;
    }
}
