package io.matriarch.core.request;

import io.matriarch.core.port.LinkId;
import java.util.List;

/**
 * The metrics of a {@code ClientService}, for the four-letter words. Counters and latencies cover the time since the start or the last
 * reset.
 *
 * @param connections the number of open client connections
 * @param outstanding the number of requests received but not answered
 * @param received the number of frames received
 * @param sent the number of replies and notifications sent
 * @param minLatencyMillis the minimum time from request to reply, rounded to four decimals; 0 if there was no request
 * @param avgLatencyMillis the average latency
 * @param maxLatencyMillis the maximum latency
 * @param throttled the throttling counters
 */
public record ClientStats(
        int connections,
        int outstanding,
        long received,
        long sent,
        double minLatencyMillis,
        double avgLatencyMillis,
        double maxLatencyMillis,
        ThrottleFigures throttled) {

    /**
     * The metrics of one connection, for a line of {@code stat} or {@code cons}.
     *
     * @param address the client's address, without the port
     * @param sessionId the session id; 0 before the session is established
     * @param timeoutMillis the negotiated timeout; 0 before the session is established
     * @param queued the number of requests received but not answered
     * @param upWallMillis the wall-clock time of the connect
     * @param lastHeardNanos the time of the last activity, on the monotonic clock
     * @param lastOpcode the opcode of the last answered request; 0 before the first
     * @param lastXid the xid of the last request; -1 before the first
     * @param lastZxid the zxid of the last reply; -1 before the first
     * @param lastAnswerMillis the time of the last reply, on the monotonic clock
     * @param lastLatencyMillis the latency of the last request
     */
    public record Link(
            LinkId id,
            String address,
            long sessionId,
            int timeoutMillis,
            int queued,
            long received,
            long sent,
            long upWallMillis,
            long lastHeardNanos,
            int lastOpcode,
            int lastXid,
            long lastZxid,
            long lastAnswerMillis,
            long lastLatencyMillis,
            double minLatencyMillis,
            double avgLatencyMillis,
            double maxLatencyMillis) {}

    /** The server's metrics and those of each connection, oldest connection first. */
    public record Detailed(ClientStats total, List<Link> links) {}
}
