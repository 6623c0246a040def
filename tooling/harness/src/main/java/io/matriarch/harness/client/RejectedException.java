package io.matriarch.harness.client;

import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.OpCode;
import java.io.IOException;

/** An error code in the reply to a request that had to succeed. */
public final class RejectedException extends IOException {
    private static final long serialVersionUID = 1L;

    private final int error;

    /** Creates the exception for an {@link OpCode} and an {@link ErrorCode}. */
    public RejectedException(int opcode, int error) {
        super(OpCode.name(opcode) + " failed with " + ErrorCode.name(error));
        this.error = error;
    }

    /** Returns the {@link ErrorCode}. */
    public int error() {
        return error;
    }
}
