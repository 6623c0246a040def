package io.matriarch.server.internal.host;

import io.matriarch.core.peer.PeerInspection;
import io.matriarch.core.port.Event;
import io.matriarch.core.request.ClientStats;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.text.Hex;
import io.matriarch.wire.txn.TxnHeader;
import org.jspecify.annotations.Nullable;

/** Names the session and the operation that a slow step of the core worked for. */
final class StepCause {
    private static final int OPCODE_AT = 4;

    private StepCause() {}

    /** Describes the step for {@code event}. {@code large} is a transaction with many changes that the step applied, if there was one. */
    static String of(Event event, @Nullable TxnHeader large, PeerInspection core) {
        if (large != null) {
            return operation(large.type(), large.clientId()) + " (zxid " + large.zxid() + ")";
        }
        if (event instanceof Event.ClientFrame request && request.frame().length() >= OPCODE_AT + Integer.BYTES) {
            int opcode = new JuteReader(request.frame().slice(OPCODE_AT, OPCODE_AT + Integer.BYTES)).readInt();
            for (ClientStats.Link link : core.clients().detailed().links()) {
                if (link.id().equals(request.link()) && link.sessionId() != 0) {
                    return operation(opcode, link.sessionId()) + " at " + link.address();
                }
            }
        }
        return "the event " + event.getClass().getSimpleName();
    }

    private static String operation(int opcode, long sessionId) {
        return OpCode.name(opcode) + " of session " + Hex.of(sessionId);
    }
}
