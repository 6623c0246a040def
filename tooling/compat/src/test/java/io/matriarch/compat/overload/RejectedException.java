package io.matriarch.compat.overload;

import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.OpCode;
import java.io.IOException;

/** An error response to a valid request. */
final class RejectedException extends IOException {
    private static final long serialVersionUID = 1;

    RejectedException(int opcode, int error) {
        super(OpCode.name(opcode) + " rejected with " + ErrorCode.name(error));
    }
}
