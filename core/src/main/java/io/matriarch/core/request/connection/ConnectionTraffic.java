package io.matriarch.core.request.connection;

import io.matriarch.core.port.Now;
import io.matriarch.core.request.ClientStats;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Reply;

/** Records what one connection has received and sent, and its latency. */
public final class ConnectionTraffic extends LatencyMeter {
    private final long upWallMillis;
    private long received;
    private long sent;
    private long answeredZxid;
    private int unsupportedSaslRequests;

    // The last request; -1 before the first one.
    private int lastXid = -1;
    private long lastZxid = -1;
    private int lastOpcode;
    private long lastAnswerNanos;
    private long lastLatencyNanos;

    ConnectionTraffic(Now now) {
        this.upWallMillis = now.wallMillis();
    }

    void receivedFrame() {
        received++;
    }

    public void startedRequest(int xid) {
        lastXid = xid;
    }

    /** Counts a SASL request on a server without SASL, and returns their number. */
    int countUnsupportedSasl() {
        return ++unsupportedSaslRequests;
    }

    void sentConnectResponse() {
        lastOpcode = OpCode.CREATE_SESSION;
        sent++;
    }

    /** Counts a response or an event. */
    void sent(Reply reply) {
        sent++;
        lastZxid = reply.zxid();
    }

    void answered(Now now, int opcode, long zxid, long latencyNanos) {
        add(latencyNanos);
        lastLatencyNanos = latencyNanos;
        lastAnswerNanos = now.nanos();
        answeredZxid = Math.max(answeredZxid, zxid);
        lastOpcode = opcode;
    }

    /** The highest zxid in a response. Events do not count, because clients do not remember their zxids. */
    long answeredZxid() {
        return answeredZxid;
    }

    boolean wasLastSetWatches() {
        return lastOpcode == OpCode.SET_WATCHES || lastOpcode == OpCode.SET_WATCHES2;
    }

    @Override
    void reset() {
        received = 0;
        sent = 0;
        lastXid = -1;
        lastZxid = -1;
        lastOpcode = 0;
        lastLatencyNanos = 0;
        super.reset();
    }

    ClientStats.Link stats(ClientConnection link) {
        return new ClientStats.Link(
                link.id(),
                link.address(),
                link.hasSession() ? link.sessionId() : 0,
                link.hasSession() ? link.timeoutMillis() : 0,
                link.requests().load(),
                received,
                sent,
                upWallMillis,
                link.timers().lastHeardNanos(),
                lastOpcode,
                lastXid,
                lastZxid,
                Now.millis(lastAnswerNanos),
                Now.millis(lastLatencyNanos),
                minMillis(),
                avgMillis(),
                maxMillis());
    }
}
