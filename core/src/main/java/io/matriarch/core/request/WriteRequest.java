package io.matriarch.core.request;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import java.util.List;

/**
 * A request that is forwarded to the leader. The origin server has checked that it can be decoded (ZAB-R26).
 *
 * @param sessionId the requesting session; for createSession, the id that the origin server chose
 * @param cxid the client's xid; 0 for createSession and for a close initiated by the leader
 * @param opcode an opcode of CLIENT-6.1, CREATE_SESSION or CLOSE_SESSION
 * @param body the request record without its header, as the client sent it
 * @param identities the connection's identities when the request arrived; includes at least ("ip", address)
 */
public record WriteRequest(long sessionId, int cxid, int opcode, Bytes body, List<Id> identities) {
    /** The identity of an operator who closes a client's session. No client has only this identity, because each has its IP address. */
    public static final List<Id> OPERATOR = List.of(new Id("operator", ""));

    /** Whether the request comes from an operator, through any server, and not from the session itself. */
    public boolean isOfOperator() {
        return identities.equals(OPERATOR);
    }
}
