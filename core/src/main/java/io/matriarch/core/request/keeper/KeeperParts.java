package io.matriarch.core.request.keeper;

import io.matriarch.wire.client.KeeperRequest;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.Response;
import io.matriarch.wire.txn.DeleteTxn;
import io.matriarch.wire.txn.MultiTxn;
import io.matriarch.wire.txn.SubTxn;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Maps the parts of a transaction back to the operations of its request. One recursive removal can have many parts. */
public final class KeeperParts {
    private KeeperParts() {}

    /** Whether {@code part} deletes a descendant for {@code op}, so that more parts of the same operation follow. */
    public static boolean isOfDescendant(@Nullable Request op, SubTxn part) {
        return op instanceof KeeperRequest.RemoveRecursive remove
                && part.body() instanceof DeleteTxn delete
                && !delete.path().equals(remove.path());
    }

    /** The operations of a request whose transaction is a {@link MultiTxn}. */
    public static List<Request> operations(Request request) {
        return request instanceof Request.Multi multi ? multi.ops() : List.of(request);
    }

    /** The response of a successful operation, which does not reveal whether anything changed. */
    public static @Nullable Response response(KeeperRequest op) {
        return op instanceof KeeperRequest.CreateIfNotExists ? new Response.Created(op.path()) : null;
    }

    /** The standard operation under which {@code op} is audited. */
    public static Request audited(Request op) {
        if (op instanceof KeeperRequest.CreateIfNotExists create) {
            return create.create();
        } else if (op instanceof KeeperRequest.TryRemove || op instanceof KeeperRequest.RemoveRecursive) {
            return new Request.Delete(((KeeperRequest) op).path(), -1);
        }
        return op;
    }
}
