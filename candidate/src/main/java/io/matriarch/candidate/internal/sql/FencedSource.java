package io.matriarch.candidate.internal.sql;

import io.matriarch.candidate.Leadership;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLSyntaxErrorException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;

/**
 * Fences the transactions on the connections of one data source. Thread-safe.
 *
 * <p>A {@link Takeover} never runs on a connection that then serves the application, because its commits would undo what the pool has set
 * up for the transaction. It borrows a connection and returns it.
 */
public final class FencedSource {
    private final DataSource source;
    private final FencePolicy policy;

    /** By JDBC URL. Located once, because the schema of later connections may follow a tenant. */
    private final Map<String, FenceTable> tables;

    /** Sends no statement. */
    public FencedSource(DataSource source, FencePolicy policy) {
        this(source, policy, new ConcurrentHashMap<>());
    }

    private FencedSource(DataSource source, FencePolicy policy, Map<String, FenceTable> tables) {
        this.source = source;
        this.policy = policy;
        this.tables = tables;
    }

    /** Returns a fence for the same tables with another policy. */
    public FencedSource with(FencePolicy other) {
        return new FencedSource(source, other, tables);
    }

    /** Returns the source of the connections. */
    public DataSource source() {
        return source;
    }

    /** Returns whether the connection's database is supported, and the connection is meant for writing. Sends no statement. */
    public static boolean appliesTo(Connection connection) throws SQLException {
        try {
            FenceDialect.of(connection);
            return !connection.isReadOnly();
        } catch (SQLFeatureNotSupportedException e) {
            return false;
        }
    }

    /**
     * Creates the table unless it exists.
     *
     * @throws SQLFeatureNotSupportedException if the database is not supported
     * @throws SQLSyntaxErrorException with the DDL, if the table cannot be created or written
     */
    public void createTable(Connection idle) throws SQLException {
        FenceDialect dialect = FenceDialect.of(idle);
        inAutoCommit(idle, sql -> locate(sql, dialect).ensure(sql));
    }

    /** Takes over before the caller borrows a connection, so that a pool with only one suffices. */
    public void prepare(Leadership leadership) throws SQLException {
        Map<FencedSource, Boolean> prepared = TakeoverRecord.of(leadership).prepared;
        if (!prepared.getOrDefault(this, false)) {
            try (Connection connection = source.getConnection()) {
                if (appliesTo(connection)) {
                    takeOver(connection, leadership);
                }
            }
            prepared.put(this, true);
        }
    }

    /** As {@link #prepare}, for a transaction that may not need the fence. Concurrent callers share one attempt, and ignore its failure. */
    public void tryPrepare(Leadership leadership) {
        TakeoverRecord record = TakeoverRecord.of(leadership);
        if (record.prepared.containsKey(this)) {
            return;
        }
        record.attempt.lock();
        try {
            if (!record.prepared.containsKey(this)) {
                prepare(leadership);
            }
        } catch (SQLException | RuntimeException e) {
            record.prepared.putIfAbsent(this, false);
            System.getLogger("io.matriarch.candidate").log(Level.DEBUG, "The first fenced transaction tries again", e);
        } finally {
            record.attempt.unlock();
        }
    }

    /** Returns the fence for a transaction on {@code connection}, or an empty result before the takeover. Sends no statement. */
    public Optional<FencedTransaction> open(Connection connection, Leadership leadership, FencedTransaction.Kind kind)
            throws SQLException {
        policy.requireMayBegin(leadership);
        Map<String, FenceKey> keys = TakeoverRecord.of(leadership).keys;
        String url = url(connection);
        return Optional.ofNullable(keys.get(url))
                .map(key -> new FencedTransaction(connection, leadership, policy, key, kind, () -> keys.remove(url)));
    }

    /** Takes over the database of a connection that has no transaction of the application, unless that is done. */
    @SuppressWarnings("try") // the abort is only closed
    public void takeOver(Connection idle, Leadership leadership) throws SQLException {
        FenceDialect dialect = FenceDialect.of(idle);
        String url = url(idle);
        TakeoverRecord record = TakeoverRecord.of(leadership);
        record.lock.lock();
        try (ConnectionAbort abort = new ConnectionAbort(idle, leadership, policy)) {
            policy.requireMayBegin(leadership);
            if (!record.keys.containsKey(url)) {
                inAutoCommit(idle, sql -> {
                    FenceTable table = locate(sql, dialect);
                    boolean hasRow = usesRow(sql, table);
                    Takeover takeover = new Takeover(sql, table, leadership, policy);
                    record.keys.put(url, hasRow ? takeover.withRow() : takeover.withoutRow());
                });
            }
        } finally {
            record.lock.unlock();
        }
    }

    private boolean usesRow(Statements sql, FenceTable table) throws SQLException {
        if (policy == FencePolicy.LOCK) {
            return false;
        }
        try {
            table.ensure(sql);
            return true;
        } catch (SQLSyntaxErrorException e) {
            if (policy == FencePolicy.TASK) {
                throw e;
            }
            System.getLogger("io.matriarch.candidate").log(Level.DEBUG, "The servers confirm each commit instead", e);
            return false;
        }
    }

    private FenceTable locate(Statements sql, FenceDialect dialect) throws SQLException {
        String url = url(sql.connection());
        if (!tables.containsKey(url)) {
            tables.putIfAbsent(url, new FenceTable(dialect, dialect.schema(sql)));
        }
        return Objects.requireNonNull(tables.get(url));
    }

    private static String url(Connection connection) throws SQLException {
        return String.valueOf(connection.getMetaData().getURL());
    }

    private interface Script {
        void run(Statements sql) throws SQLException;
    }

    /** Switching the mode commits. A rollback would undo the schema that a pool without auto-commit has set on a new connection. */
    private static void inAutoCommit(Connection connection, Script script) throws SQLException {
        boolean wasAutoCommit = connection.getAutoCommit();
        connection.setAutoCommit(true);
        try {
            script.run(new Statements(connection));
        } finally {
            if (!connection.isClosed()) {
                connection.setAutoCommit(wasAutoCommit);
            }
        }
    }
}
