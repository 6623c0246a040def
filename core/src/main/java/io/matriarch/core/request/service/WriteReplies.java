package io.matriarch.core.request.service;

import io.matriarch.core.request.connection.QueuedRequest;
import io.matriarch.core.request.keeper.KeeperParts;
import io.matriarch.core.tree.TxnResult;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.KeeperRequest;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.OpResult;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.Response;
import io.matriarch.wire.txn.CreateContainerTxn;
import io.matriarch.wire.txn.CreateTtlTxn;
import io.matriarch.wire.txn.CreateTxn;
import io.matriarch.wire.txn.MultiTxn;
import io.matriarch.wire.txn.SetDataTxn;
import io.matriarch.wire.txn.SubTxn;
import io.matriarch.wire.txn.Txn;
import io.matriarch.wire.txn.TxnBody;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds the reply to a write from its transaction and the result of applying it (CLIENT-6.1, CLIENT-12). */
final class WriteReplies {
    private WriteReplies() {}

    static Reply of(QueuedRequest request, Txn txn, TxnResult result) {
        long zxid = txn.header().zxid().value();
        if (result.err() != ErrorCode.OK) {
            return Reply.failed(request.xid(), zxid, err(request, result));
        }
        if (request.request() instanceof KeeperRequest extension) {
            return new Reply(request.xid(), zxid, ErrorCode.OK, KeeperParts.response(extension));
        }
        TxnBody body = txn.body();
        Response response = body instanceof MultiTxn multi
                ? multi(request, multi, result)
                : body(responseType(request.request(), txn.header().type()), body, result);
        return new Reply(request.xid(), zxid, ErrorCode.OK, response);
    }

    /** Deviation: for a multi that arrives through a follower, ZooKeeper returns SESSION_EXPIRED instead. */
    private static int err(QueuedRequest request, TxnResult result) {
        boolean isOfLocalSession = request.isRefusedLocally() && result.err() == ErrorCode.SESSION_EXPIRED;
        return isOfLocalSession ? ErrorCode.EPHEMERAL_ON_LOCAL_SESSION : result.err();
    }

    private static @Nullable Response body(int type, TxnBody body, TxnResult result) {
        return switch (type) {
            case OpCode.CREATE -> new Response.Created(path(body));
            case OpCode.CREATE2, OpCode.CREATE_CONTAINER, OpCode.CREATE_TTL ->
                new Response.CreatedWithStat(path(body), result.stat());
            case OpCode.SET_DATA, OpCode.SET_ACL -> new Response.StatOnly(result.stat());
            case OpCode.RECONFIG -> new Response.Data(((SetDataTxn) body).data(), result.stat());
            default -> null;
        };
    }

    private static Response multi(QueuedRequest request, MultiTxn multi, TxnResult result) {
        boolean isFailed = multi.isFailed();
        List<OpResult> results = new ArrayList<>(multi.parts().size());
        for (int i = 0; i < multi.parts().size(); i++) {
            SubTxn part = multi.parts().get(i);
            TxnResult partResult = result.parts().get(i);
            Request op = request.request() instanceof Request.Multi requested
                    ? requested.ops().get(results.size())
                    : null;
            if (KeeperParts.isOfDescendant(op, part)) {
                continue;
            } else if (op instanceof KeeperRequest extension && !isFailed) {
                results.add(new OpResult(op.opcode(), ErrorCode.OK, KeeperParts.response(extension)));
                continue;
            }
            int type = responseType(op, part.type());
            results.add(
                    isFailed || partResult.err() != ErrorCode.OK
                            ? OpResult.failed(err(request, partResult))
                            : new OpResult(resultType(type), 0, body(type, part.body(), partResult)));
        }
        return new Response.MultiResults(results);
    }

    /**
     * Returns the type of the response. With ZooKeeper 3.4 members, a create2 is logged as a create but still gets a create2 response
     * (ZAB-19).
     */
    private static int responseType(@Nullable Request request, int type) {
        return type == OpCode.CREATE && request != null && request.opcode() == OpCode.CREATE2 ? OpCode.CREATE2 : type;
    }

    /** Compat: every create variant that returns a stat is reported as create2. */
    private static int resultType(int type) {
        return type == OpCode.CREATE_CONTAINER || type == OpCode.CREATE_TTL ? OpCode.CREATE2 : type;
    }

    private static String path(TxnBody body) {
        if (body instanceof CreateTxn create) {
            return create.path();
        } else if (body instanceof CreateContainerTxn create) {
            return create.path();
        }
        return ((CreateTtlTxn) body).path();
    }
}
