package io.matriarch.core.request;

import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;

/** Detects requests that create an ephemeral znode and therefore need a global session (ZAB-12). */
final class EphemeralCreation {
    private static final int EPHEMERAL = 1;
    private static final int EPHEMERAL_SEQUENTIAL = 3;

    private EphemeralCreation() {}

    /** Whether the request creates an ephemeral znode. Compat: only create, create2 and multi count. */
    static boolean isIn(Request request) {
        if (request instanceof Request.Multi multi) {
            return multi.ops().stream().anyMatch(EphemeralCreation::isIn);
        }
        return request instanceof Request.Create create
                && (create.opcode() == OpCode.CREATE || create.opcode() == OpCode.CREATE2)
                && (create.flags() == EPHEMERAL || create.flags() == EPHEMERAL_SEQUENTIAL);
    }
}
