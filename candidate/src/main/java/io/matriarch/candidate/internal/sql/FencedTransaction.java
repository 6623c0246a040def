package io.matriarch.candidate.internal.sql;

import io.matriarch.candidate.Leadership;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.OptionalLong;

/**
 * Fences one transaction. The caller calls {@link #mark} before the application's statements and {@link #verify} directly before the
 * commit, and closes this object afterward.
 *
 * <p>The check takes a lock that a successor's {@link Takeover} waits for. It then shows that no successor has begun: by the token in the
 * election's row if the transaction can read that, and otherwise by the znode. A transaction therefore commits before the first one of the
 * successor begins, or never. Nothing is read before the check, so the application's statements see what they would without a fence.
 */
public final class FencedTransaction implements AutoCloseable {
    /**
     * The facts about a transaction that only its manager knows.
     *
     * @param isJoined whether it is a caller's, which may precede the takeover and outlast the guarded work
     * @param isFlushed whether all its statements precede {@link #verify}; those of JPA do not
     */
    public record Kind(boolean isJoined, boolean isFlushed) {}

    private final Statements sql;
    private final Leadership leadership;
    private final FenceKey key;
    private final FenceDialect dialect;
    private final Kind kind;
    private final Runnable onSuperseded;
    private final ConnectionAbort abort;
    private boolean isMarked;

    FencedTransaction(
            Connection connection,
            Leadership leadership,
            FencePolicy policy,
            FenceKey key,
            Kind kind,
            Runnable onSuperseded) {
        this.sql = new Statements(connection);
        this.leadership = leadership;
        this.key = key;
        this.dialect = key.table().dialect();
        this.kind = kind;
        this.onSuperseded = onSuperseded;
        this.abort = new ConnectionAbort(connection, leadership, policy);
    }

    /** Lets a successor find the transaction. Only the first call has an effect. */
    public void mark() throws SQLException {
        if (!isMarked) {
            isMarked = true;
            dialect.mark(sql, key);
            // After a pause, the successor may have looked for markers already.
            LeaseCheck.requireExclusive(leadership);
        }
    }

    /** Throws {@link io.matriarch.candidate.FencedException} unless the transaction may commit. */
    public void verify() throws SQLException {
        OptionalLong stored;
        try {
            stored = dialect.lockForCommit(sql, key, leadership.fencingToken(), kind);
        } catch (SQLException e) {
            if (dialect.isDoomed(e)) {
                return; // the commit does what it would without a fence
            }
            throw e;
        }
        FenceKey.Row row = key.row();
        if (row != null && stored.isPresent() && stored.getAsLong() > leadership.fencingToken()) {
            onSuperseded.run();
            throw LeaseCheck.superseded(leadership, row, stored.getAsLong());
        } else if (kind.isJoined() && !leadership.isCurrent()) { // a handover waits for it only for a while
            LeaseCheck.requireConfirmedZnode(leadership);
        } else if (stored.isEmpty()) {
            LeaseCheck.requireZnode(leadership);
        } else {
            LeaseCheck.requireExclusive(leadership);
        }
    }

    /** Call after the commit or rollback, and before the connection returns to its pool. */
    @Override
    public void close() {
        try (abort) {
            dialect.unmark(sql, key);
        } catch (SQLException e) {
            System.getLogger("io.matriarch.candidate").log(Level.DEBUG, "The marker ends with its connection", e);
        }
    }
}
