package io.matriarch.server.internal.inspection;

import io.matriarch.core.request.ClientStats;
import io.matriarch.wire.client.OpCode;
import java.security.cert.X509Certificate;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A client connection as {@code stat} and {@code cons} show it (SURFACE-3.2).
 *
 * @param isOwn whether the four-letter word arrived on this connection
 * @param received the number of frames received
 * @param sent the number of frames sent
 * @param core the core's statistics for the connection, or null before its first frame
 * @param isSecure whether the connection uses TLS
 * @param certificate the client's certificate, or null if it presented none
 */
public record ConnectionStatus(
        String address,
        boolean isOwn,
        long received,
        long sent,
        ClientStats.@Nullable Link core,
        boolean isSecure,
        @Nullable X509Certificate certificate) {

    /** Describes a connection without a client certificate. */
    public ConnectionStatus(
            String address,
            boolean isOwn,
            long received,
            long sent,
            ClientStats.@Nullable Link core,
            boolean isSecure) {
        this(address, isOwn, received, sent, core, isSecure, null);
    }

    /** Formats the line for {@code stat}. */
    public String shortText() {
        return head(received, sent) + ")\n";
    }

    /** Formats the line for {@code cons}. */
    public String longText() {
        if (core == null || core.sessionId() == 0) {
            return shortText();
        }
        StringBuilder text = new StringBuilder(head(core.received(), core.sent()))
                .append(",sid=0x")
                .append(Long.toHexString(core.sessionId()))
                .append(",lop=")
                .append(lastOperation())
                .append(",est=")
                .append(core.upWallMillis())
                .append(",to=")
                .append(core.timeoutMillis());
        if (core.lastXid() >= 0) {
            text.append(",lcxid=0x").append(Integer.toHexString(core.lastXid()));
        }
        return text.append(",lzxid=0x")
                .append(Long.toHexString(core.lastZxid()))
                .append(",lresp=")
                .append(core.lastAnswerMillis())
                .append(",llat=")
                .append(core.lastLatencyMillis())
                .append(",minlat=")
                .append((long) core.minLatencyMillis())
                .append(",avglat=")
                .append((long) core.avgLatencyMillis())
                .append(",maxlat=")
                .append((long) core.maxLatencyMillis())
                .append(")\n")
                .toString();
    }

    /** Returns the session id, or 0 if there is no session. */
    public long sessionId() {
        return core == null ? 0 : core.sessionId();
    }

    /** Returns when the connection will be closed if it stays idle. Without a session, the handshake timeout applies. */
    public long silentUntilNanos(long nowNanos, int sessionlessTimeoutMillis) {
        long heardNanos = core == null ? nowNanos : core.lastHeardNanos();
        int millis = core == null || core.sessionId() == 0 ? sessionlessTimeoutMillis : core.timeoutMillis();
        return heardNanos + TimeUnit.MILLISECONDS.toNanos(millis);
    }

    private String head(long in, long out) {
        int queued = core == null ? 0 : core.queued();
        return " " + address + "[" + (isOwn ? 0 : 1) + "](queued=" + queued + ",recved=" + in + ",sent=" + out;
    }

    /** Returns the abbreviation of the last completed operation, or NA if there is none. */
    public String lastOperation() {
        return core == null ? "NA" : operation(core.lastOpcode());
    }

    private static String operation(int opcode) {
        return switch (opcode) {
            case OpCode.CREATE_SESSION -> "SESS";
            case OpCode.CLOSE_SESSION -> "CLOS";
            case OpCode.PING -> "PING";
            case OpCode.CREATE,
                    OpCode.CREATE2,
                    OpCode.CREATE_CONTAINER,
                    OpCode.CREATE_TTL,
                    OpCode.CREATE_IF_NOT_EXISTS -> "CREA";
            case OpCode.DELETE, OpCode.DELETE_CONTAINER, OpCode.REMOVE_RECURSIVE, OpCode.TRY_REMOVE -> "DELE";
            case OpCode.EXISTS -> "EXIS";
            case OpCode.GET_DATA -> "GETD";
            case OpCode.SET_DATA -> "SETD";
            case OpCode.GET_ACL -> "GETA";
            case OpCode.SET_ACL -> "SETA";
            case OpCode.GET_CHILDREN, OpCode.GET_CHILDREN2 -> "GETC";
            case OpCode.FILTERED_LIST, OpCode.LIST_WITH_DATA, OpCode.LIST_RECURSIVE -> "GETC";
            case OpCode.GET_ALL_CHILDREN_NUMBER -> "GETACN";
            case OpCode.GET_EPHEMERALS -> "GETE";
            case OpCode.SYNC -> "SYNC";
            case OpCode.MULTI -> "MULT";
            case OpCode.MULTI_READ -> "MLTR";
            case OpCode.CHECK, OpCode.CHECK_NOT_EXISTS, OpCode.CHECK_STAT -> "CHEC";
            case OpCode.RECONFIG -> "RECO";
            case OpCode.SET_WATCHES -> "SETW";
            case OpCode.SET_WATCHES2 -> "STW2";
            case OpCode.ADD_WATCH -> "ADDW";
            case OpCode.CHECK_WATCHES -> "CHKW";
            case OpCode.REMOVE_WATCHES -> "REMW";
            case OpCode.WHO_AM_I -> "HOMI";
            default -> "NA";
        };
    }
}
