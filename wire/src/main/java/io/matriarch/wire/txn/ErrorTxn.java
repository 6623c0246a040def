package io.matriarch.wire.txn;

import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.client.OpCode;

/**
 * The body of a failed operation.
 *
 * @param err the error code; inside a failed multi from a ZooKeeper leader it may be arbitrary (ZAB-6.3)
 */
public record ErrorTxn(int err) implements TxnBody {
    @Override
    public void encode(JuteWriter out) {
        out.writeInt(err);
    }

    @Override
    public boolean isBodyOf(int type) {
        return type == OpCode.ERROR;
    }

    @Override
    public long sizeBytes() {
        return 4;
    }
}
