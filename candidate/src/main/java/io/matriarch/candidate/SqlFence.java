package io.matriarch.candidate;

import io.matriarch.candidate.internal.sql.FencePolicy;
import io.matriarch.candidate.internal.sql.FencedSource;
import io.matriarch.candidate.internal.sql.FencedTransaction;
import io.matriarch.candidate.internal.sql.LeaseCheck;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Runs transactions in PostgreSQL or MariaDB that commit only if no later leader or lock holder has begun. Thread-safe.
 *
 * <pre>{@code
 * SqlFence fence = new SqlFence(dataSource);
 * fence.run(leadership, connection -> markAsSent(connection, orders));
 * }</pre>
 *
 * <p>A transaction of a leader commits before the first one of its successor begins, or never. The transactions of one leader can run in
 * parallel, and see what they would without a fence. The table {@code matriarch_fence} holds the highest fencing token of each election.
 * It is created on first use. Locks store nothing.
 *
 * <p>No transaction begins after the leadership has ended. One in progress is aborted after half of {@link Leadership#timeToStop()}. A
 * successor that cannot get the locks of a former leader within 5 seconds gets an {@link java.sql.SQLTransientException}. The required
 * permissions and driver settings are in docs/reference/candidate.md.
 *
 * <p>The fence covers only the database. A message that the work has sent elsewhere is not recalled by a rollback.
 */
public final class SqlFence {
    /** PostgreSQL's driver rejects a change of these after the fence's first statement. */
    private static final Set<String> BEFORE_TRANSACTION =
            Set.of("getTransactionIsolation", "setTransactionIsolation", "isReadOnly", "setReadOnly");

    private static final FencedTransaction.Kind OWN = new FencedTransaction.Kind(false, true);

    private final FencedSource elections;
    private final FencedSource locks;

    /**
     * The statements of a transaction. They must not commit, or close the connection.
     *
     * @param <E> any other exception that the work throws
     */
    @FunctionalInterface
    public interface Work<E extends Exception> {
        /** Runs the statements. */
        void run(Connection connection) throws SQLException, E;
    }

    /**
     * As {@link Work}, with a result.
     *
     * @param <T> the result
     * @param <E> any other exception that the work throws
     */
    @FunctionalInterface
    public interface Query<T extends @Nullable Object, E extends Exception> {
        /** Runs the statements. */
        T run(Connection connection) throws SQLException, E;
    }

    /** Creates a fence that takes one connection from {@code source} for each transaction. */
    public SqlFence(DataSource source) {
        elections = new FencedSource(Objects.requireNonNull(source, "source"), FencePolicy.TASK);
        locks = elections.with(FencePolicy.LOCK);
    }

    /**
     * Creates the table now instead of on first use, unless it exists. For a migration tool, the jar has the DDL in {@code
     * io/matriarch/candidate/fence-postgresql.sql} and {@code fence-mariadb.sql}.
     */
    public void createTable() throws SQLException {
        try (Connection connection = elections.source().getConnection()) {
            elections.createTable(connection);
        }
    }

    /** As {@link #call(Leadership, Query)}, without a result. */
    public <E extends Exception> void run(Leadership leadership, Work<E> work) throws SQLException, E {
        call(leadership, withoutResult(work));
    }

    /** As {@link #call(HeldLock, Query)}, without a result. */
    public <E extends Exception> void run(HeldLock lock, Work<E> work) throws SQLException, E {
        call(lock, withoutResult(work));
    }

    private static <E extends Exception> Query<Boolean, E> withoutResult(Work<E> work) {
        Objects.requireNonNull(work, "work");
        return connection -> {
            work.run(connection);
            return true;
        };
    }

    /**
     * Runs {@code work} in a transaction and commits it. Any exception from the work rolls it back.
     *
     * @throws FencedException if the transaction was rolled back, because the leadership has ended or a later leader has begun
     * @throws SQLException if the database fails or is not supported. If the connection is lost during the commit, the outcome is unknown.
     */
    public <T extends @Nullable Object, E extends Exception> T call(Leadership leadership, Query<T, E> work)
            throws SQLException, E {
        return call(elections, leadership, work);
    }

    /**
     * Runs {@code work} in a transaction that commits only while the lock is held. The servers confirm that before the commit.
     *
     * @throws IllegalArgumentException if the lock has several holders at a time, as a read lock and a semaphore do
     * @throws FencedException if the transaction was rolled back, because the lock was released or lost
     * @throws SQLException if the database fails or is not supported. If the connection is lost during the commit, the outcome is unknown.
     */
    public <T extends @Nullable Object, E extends Exception> T call(HeldLock lock, Query<T, E> work)
            throws SQLException, E {
        return call(locks, lock.exclusiveLeadership(), work);
    }

    private static <T extends @Nullable Object, E extends Exception> T call(
            FencedSource fences, Leadership leadership, Query<T, E> work) throws SQLException, E {
        Objects.requireNonNull(work, "work");
        while (true) {
            try (Connection connection = fences.source().getConnection()) {
                Optional<FencedTransaction> fence = fences.open(connection, leadership, OWN);
                if (fence.isPresent()) {
                    return commit(connection, fence.get(), leadership, work);
                }
                try {
                    fences.takeOver(connection, leadership);
                } catch (SQLException e) {
                    throw explain(e, leadership);
                }
            }
        }
    }

    private static <T extends @Nullable Object, E extends Exception> T commit(
            Connection connection, FencedTransaction fence, Leadership leadership, Query<T, E> work)
            throws SQLException, E {
        try (fence) {
            boolean wasAutoCommit = connection.getAutoCommit();
            try {
                T result = prepare(connection, fence, leadership, work);
                connection.commit();
                return result;
            } catch (Throwable e) { // an Error in user code too
                rollBack(connection, e);
                throw e;
            } finally {
                restoreAutoCommit(connection, wasAutoCommit);
            }
        }
    }

    /** Does everything before the commit. */
    private static <T extends @Nullable Object, E extends Exception> T prepare(
            Connection connection, FencedTransaction fence, Leadership leadership, Query<T, E> work)
            throws SQLException, E {
        try {
            connection.setAutoCommit(false);
            T result = work.run(markedOnFirstUse(connection, fence));
            fence.verify();
            return result;
        } catch (SQLException e) {
            throw explain(e, leadership);
        }
    }

    private static SQLException explain(SQLException failure, Leadership leadership) {
        if (!leadership.isCurrent()) { // this process or the successor has ended the connection
            throw LeaseCheck.ended(leadership, failure);
        }
        return failure;
    }

    private static Connection markedOnFirstUse(Connection connection, FencedTransaction fence) {
        return (Connection) Proxy.newProxyInstance(
                SqlFence.class.getClassLoader(), new Class<?>[] {Connection.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("equals")) {
                        return proxy == arguments[0];
                    } else if (method.getDeclaringClass() != Object.class
                            && !BEFORE_TRANSACTION.contains(method.getName())) {
                        fence.mark();
                    }
                    try {
                        return method.invoke(connection, arguments);
                    } catch (InvocationTargetException e) {
                        throw Objects.requireNonNull(e.getCause());
                    }
                });
    }

    /** Aborts the connection if the rollback fails, because a change of its auto-commit mode would commit. */
    private static void rollBack(Connection connection, Throwable cause) {
        try {
            connection.rollback();
        } catch (SQLException e) {
            cause.addSuppressed(e);
            try {
                connection.abort(Runnable::run);
            } catch (SQLException closed) {
                cause.addSuppressed(closed);
            }
        }
    }

    private static void restoreAutoCommit(Connection connection, boolean wasAutoCommit) {
        try {
            connection.setAutoCommit(wasAutoCommit);
        } catch (SQLException e) {
            // The connection is broken. That must not hide the outcome of the transaction.
        }
    }
}
