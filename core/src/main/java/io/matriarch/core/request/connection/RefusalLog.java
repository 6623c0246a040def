package io.matriarch.core.request.connection;

import io.matriarch.core.database.Overload;
import io.matriarch.core.database.OverloadLog;
import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.LogLimiter;
import io.matriarch.core.port.Now;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.request.read.ReadLimit;
import io.matriarch.core.request.read.ReadWork;
import io.matriarch.wire.client.KeeperRequest;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.text.Hex;

/** Logs why clients are refused, which the protocol does not tell them. Clients retry without a pause, so the lines are rate-limited. */
public final class RefusalLog {

    private static final int MAX_PATH_CHARS = 200;

    /** A cause has its own rate limit, so that a frequent one does not hide the others. */
    public enum Cause {
        AHEAD(
                "the client can use a server that has caught up; if the data was deleted or rolled back, restart the client"),
        NO_QUORUM("start more servers"),
        EXPIRED("the client must open a new session"),
        WRONG_PASSWORD("the client must open a new session"),
        FOREIGN_PASSWORD(
                "if the session is the client's own, give all servers the same secrets in matriarch.session.secretFile"),
        REVOKED("give the client new credentials, or stop it"),
        MALFORMED("check that the client uses ZooKeeper's protocol"),
        KEEPER_FRAMING("remove that setting from the <zookeeper> section of the ClickHouse configuration"),
        LOCAL_SESSIONS("close unused sessions, or increase the heap"),
        LARGE_REQUEST("increase that setting, or send fewer large requests at a time"),
        OTHER_ENSEMBLE("check its connect string and ensembleAuthName"),
        AUTHENTICATION("check its scheme and credentials"),
        IDENTITIES("use fewer identities on each connection"),
        LARGE_RESPONSE("read less at a time, delete znodes with deleteall, or raise -Xmx"),
        SLOW_CLIENT("Check that client and its network, or raise -Xmx"),
        WATCHES("Use fewer watches, or raise -Xmx");

        private final String advice;

        Cause(String advice) {
            this.advice = advice;
        }

        /** Compat: runbooks search the log for these words. */
        private String zooKeeperPhrase() {
            return switch (this) {
                case AHEAD, NO_QUORUM -> " [Refusing session request]";
                case EXPIRED -> " [Invalid session]";
                case AUTHENTICATION -> " [Authentication failed]";
                default -> "";
            };
        }

        /** Whether a healthy ensemble also refuses healthy clients for this cause. */
        private boolean isOrdinary() {
            return this == AHEAD || this == EXPIRED;
        }
    }

    private final OverloadLog overload;
    private final EffectSink out;

    RefusalLog(OverloadLog overload, EffectSink out) {
        this.overload = overload;
        this.out = out;
    }

    void refused(Now now, String address, Cause cause, String reason) {
        log(
                now,
                cause,
                "refused the client at " + address + ": " + reason + "; " + cause.advice + cause.zooKeeperPhrase());
    }

    /** Logs a read that fails because it would exceed {@code limit}. */
    public void tooLarge(Now now, QueuedRequest read, ReadLimit limit) {
        String path = read.request() instanceof Request.GetChildren list ? " " + list.path() : "";
        overload.add(
                Overload.RESPONSE_TOO_LARGE,
                read.link().sessionId(),
                now.wallMillis(),
                out,
                () -> "Rejecting " + OpCode.name(read.opcode())
                        + path.substring(0, Math.min(path.length(), MAX_PATH_CHARS))
                        + " of " + describe(read.link()) + " with BadArguments: it exceeds " + describe(limit, read));
    }

    private static String describe(ReadLimit limit, QueuedRequest read) {
        if (!limit.setting().isEmpty()) {
            return limit.setting() + "=" + limit.value() + "; read less at a time, or raise that setting";
        }
        return "the limit of " + limit.value() + " bytes for one response"
                + (KeeperRequest.isExtension(read.request())
                        ? ", or lists more than " + ReadWork.MAX_VISITED_ZNODES + " descendants"
                        : "")
                + "; " + Cause.LARGE_RESPONSE.advice;
    }

    /** Logs a connection that is closed to free memory. */
    void evicted(Now now, ClientConnection link, Cause cause, String reason) {
        overload.add(
                Overload.CLIENT_EVICTED,
                link.sessionId(),
                now.wallMillis(),
                out,
                () -> "Closing the connection of " + describe(link) + ": " + reason + ". " + cause.advice + ".");
    }

    static String describe(ClientConnection link) {
        return "session " + Hex.of(link.sessionId()) + " at " + link.address();
    }

    private void log(Now now, Cause cause, String text) {
        TraceEvent line = cause.isOrdinary()
                ? new TraceEvent.Notice(TraceEvent.Topic.SESSION, text)
                : new TraceEvent.Warning(TraceEvent.Topic.SESSION, text);
        overload.limiter().log(now.wallMillis(), LogLimiter.Limit.RETRIES, cause, text, () -> line, out::trace);
    }
}
