package io.matriarch.core.tree;

import io.matriarch.wire.Stat;
import io.matriarch.wire.client.ErrorCode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of applying a transaction.
 *
 * @param err 0, the code of an error transaction, or the reason why it could not be applied (only during replay)
 * @param stat the znode's stat after a create, setData or setACL; otherwise null
 * @param parts the results of a multi's operations, in order; otherwise empty. A failed multi has err 0 and the parts of CLIENT-12.3
 */
public record TxnResult(int err, @Nullable Stat stat, List<TxnResult> parts) {
    /** Success without a stat. */
    public static final TxnResult OK = new TxnResult(ErrorCode.OK, null, List.of());

    static TxnResult of(Stat stat) {
        return new TxnResult(ErrorCode.OK, stat, List.of());
    }

    static TxnResult failed(int err) {
        return new TxnResult(err, null, List.of());
    }
}
