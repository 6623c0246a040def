package io.matriarch.candidate.internal.sql;

import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.internal.znode.ZnodePaths;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Ends the transactions of former holders and raises the token, before the first transaction of a new leader or lock holder.
 *
 * <p>A paused holder would keep its locks for ever, so its connections are terminated. Every statement runs in auto-commit mode, so no
 * pause can hold the row's exclusive lock. A timeout for idle transactions would not do: it would also end slow transactions of a healthy
 * leader, and miss a paused one that is receiving a result.
 */
final class Takeover {
    /** The database rolls back the former holder's transactions in this time. */
    private static final int TIMEOUT_SECONDS = 5;

    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private final Statements sql;
    private final FenceTable table;
    private final Leadership leadership;
    private final FencePolicy policy;
    private final String path;
    private final long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
    private final Set<Long> terminated = new HashSet<>();
    private @Nullable SQLException refusal;

    Takeover(Statements sql, FenceTable table, Leadership leadership, FencePolicy policy) {
        this.policy = policy;
        this.sql = sql;
        this.table = table;
        this.leadership = leadership;
        this.path = ZnodePaths.parentOf(leadership.path());
    }

    FenceKey withRow() throws SQLException {
        Optional<FenceKey.Row> found = table.findRow(sql, leadership.chroot(), path);
        while (found.isEmpty()) {
            awaitRetry();
            found = table.findRow(sql, leadership.chroot(), path);
        }
        FenceKey.Row row = found.get();
        FenceKey key = new FenceKey(table, leadership.chroot() + path, row);
        long token = leadership.fencingToken();
        for (boolean hasAdvanced = false; ; ) {
            // Listed before the token is read. If that is still lower, every listed connection has an earlier leader.
            List<Long> holders = table.dialect().holders(sql, key);
            OptionalLong stored = table.read(sql, row.election());
            if (stored.orElse(Long.MIN_VALUE) > token) {
                throw LeaseCheck.superseded(leadership, row, stored.getAsLong());
            } else if (stored.equals(OptionalLong.of(token))) {
                return key;
            }
            policy.requireMayBegin(leadership);
            if (holders.isEmpty() && !hasAdvanced) {
                table.tryAdvance(sql, row.election(), token, stored.isEmpty());
                hasAdvanced = true;
            } else {
                terminate(holders);
                awaitRetry();
                hasAdvanced = false;
            }
        }
    }

    /** Stores nothing. The znode takes the place of the row in showing that there is no later holder. */
    FenceKey withoutRow() throws SQLException {
        FenceKey key = new FenceKey(table, leadership.chroot() + path, null);
        List<Long> holders = table.dialect().holders(sql, key);
        while (!holders.isEmpty()) {
            LeaseCheck.requireZnode(leadership);
            terminate(holders);
            awaitRetry();
            holders = table.dialect().holders(sql, key);
        }
        return key;
    }

    private void terminate(List<Long> holders) {
        for (long holder : holders) {
            try {
                table.dialect().terminate(sql, holder);
                System.getLogger("io.matriarch.candidate")
                        .log(
                                terminated.add(holder) ? Level.WARNING : Level.DEBUG,
                                "Ended database connection " + holder + ", in which a former holder of " + path
                                        + " had an open transaction");
            } catch (SQLException e) {
                refusal = e; // or the connection has ended by itself
            }
        }
    }

    private void awaitRetry() throws SQLTransientException {
        if (System.nanoTime() - deadlineNanos > 0) {
            throw new SQLTransientException(
                    "Cannot take over " + path + ": a transaction of a former holder is still open after "
                            + TIMEOUT_SECONDS
                            + " s. End its database connection. To let a successor do that, give all connections to this"
                            + " database the same user, or " + table.dialect().privilegeToTerminate() + ".",
                    refusal);
        }
        LockSupport.parkNanos(RETRY_NANOS);
    }
}
