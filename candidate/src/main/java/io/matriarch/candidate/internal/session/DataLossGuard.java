package io.matriarch.candidate.internal.session;

import io.matriarch.candidate.Problem;
import io.matriarch.candidate.internal.client.ClientInternals;
import io.matriarch.candidate.internal.znode.HexIds;
import io.matriarch.candidate.internal.znode.ResultCodes;
import java.util.List;
import java.util.function.Consumer;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/**
 * Detects that the servers have lost their history, and keeps fencing tokens from falling. A token is a zxid. Servers reject a client that
 * has seen a later zxid than their own, but a new session has seen none. This class carries the highest zxid over to the next session, and
 * compares it with the ensemble's on each connection until the ensemble is ahead.
 */
public final class DataLossGuard implements SessionListener, SessionKeeper.Preparation {
    private final SessionKeeper keeper;
    private final boolean mayRejoin;
    private final Problems.Slot problem;
    private final Consumer<String> warnings;

    /** The highest zxid of the former sessions, or 0 once the ensemble is known to be ahead of it. Written on the session's thread. */
    private volatile long formerZxid;
    /** Describes the loss while it keeps recipes out. Written on the session's thread. */
    private volatile @Nullable String loss;

    /** @param mayRejoin whether recipes continue with lower tokens */
    DataLossGuard(SessionKeeper keeper, boolean mayRejoin, Problems.Slot problem, Consumer<String> warnings) {
        this.warnings = warnings;
        this.keeper = keeper;
        this.mayRejoin = mayRejoin;
        this.problem = problem;
    }

    @Override
    public void expired() {
        ZooKeeper client = keeper.present();
        if (client != null) {
            formerZxid = Math.max(formerZxid, lastZxid(client));
        }
    }

    @Override
    public void prepare(ZooKeeper client, Runnable done) {
        if (formerZxid == 0) {
            done.run();
            return;
        }
        // Whatever its result, the reply to a transaction has a later zxid than everything that was committed before.
        client.multi(
                List.of(Op.check("/", -1)),
                (code, path, context, results) ->
                        keeper.runFor(client, () -> answered(client, ResultCodes.codeOf(code), done)),
                null);
    }

    private void answered(ZooKeeper client, Code code, Runnable done) {
        if (ResultCodes.isUnanswered(code)) {
            return; // the keeper tries again
        }
        long zxid = lastZxid(client);
        if (zxid >= formerZxid) {
            forget();
        } else if (zxid != 0) { // a server that rejects the client reports no zxid
            lost(zxid);
        }
        done.run();
    }

    private void lost(long zxid) {
        String fact = "the servers have lost their data or belong to another ensemble: their zxid is " + HexIds.of(zxid)
                + ", but this client has seen " + HexIds.of(formerZxid);
        if (mayRejoin) {
            forget();
            keeper.warn(fact
                    + ". Rejoining with lower fencing tokens; reset the highest token wherever tokens are checked");
        } else {
            loss = fact
                    + ". Fencing tokens would fall, so this instance does not lead, lock or take items. Restore the servers' data,"
                    + " or reset the highest token wherever tokens are checked and restart this instance."
                    + " With the option rejoinAfterDataLoss (--rejoin-after-data-loss for elect), it rejoins by itself";
            warnings.accept(loss); // candidacies report it to their own listeners when they stay out
        }
    }

    private void forget() {
        formerZxid = 0;
        loss = null;
        problem.clear();
    }

    /**
     * Returns why a recipe with fencing tokens must stay out, or null if it need not. The loss is a problem of the session from then on. A
     * session without such recipes continues to work, and has none.
     */
    public @Nullable String refusal() {
        String why = loss;
        if (why != null) {
            problem.set(new Problem(Problem.Cause.DATA_LOST, why));
        }
        return why;
    }

    /** Throws IllegalStateException if a token must not be used. For requests that may have overtaken the check of a new connection. */
    public void requireRising(long token) {
        String why = refusal();
        if (why != null) {
            throw new IllegalStateException(why);
        }
        if (!mayRejoin && token <= formerZxid) {
            throw new IllegalStateException("the servers have lost their data: the fencing token " + HexIds.of(token)
                    + " is lower than earlier ones");
        }
    }

    /** The highest zxid that the client has seen, or 0. */
    long lastZxid(ZooKeeper client) {
        try {
            return ClientInternals.lastZxid(client);
        } catch (ReflectiveOperationException e) {
            keeper.warn(
                    "cannot check whether the servers have lost data, because the client's last zxid is not accessible: "
                            + e);
            return 0;
        }
    }
}
