package io.matriarch.candidate.internal.sql;

import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;

/**
 * The fence's statements in PostgreSQL.
 *
 * <p>The marker is a suffix of {@code application_name}, which every user can see. An advisory lock would need a query, and the first
 * query fixes a transaction's snapshot and isolation level. Taken before the transaction, it would stay behind on a connection of
 * PgBouncer. The application can overwrite the marker, so the commit is also protected by an advisory lock.
 */
final class PostgresqlDialect implements FenceDialect {
    /** PostgreSQL truncates a longer {@code application_name}. */
    private static final int MAX_NAME_LENGTH = 63;

    private static final long NO_ACCESS = 0;
    private static final long READ_ONLY = 1;
    private static final long MAY_WRITE = 2;

    @Override
    public String ddl() {
        return "fence-postgresql.sql";
    }

    @Override
    public String schema(Statements sql) throws SQLException {
        return sql.text("SELECT COALESCE((SELECT nspname FROM pg_namespace n JOIN pg_class c ON n.oid = relnamespace"
                + " WHERE c.oid = to_regclass('matriarch_fence')), current_schema(), '')");
    }

    @Override
    public String quote(String identifier) {
        return '"' + identifier.replace("\"", "\"\"") + '"';
    }

    @Override
    public String user(Statements sql) throws SQLException {
        return quote(sql.text("SELECT current_user"));
    }

    @Override
    public int tableId(Statements sql, FenceTable table) throws SQLException {
        return (int)
                sql.number("SELECT ?::text::regclass::oid::int", table.name()).orElseThrow();
    }

    @Override
    public String insert(FenceTable table) {
        return "INSERT INTO " + table.name() + " (token, election) VALUES (?, ?) ON CONFLICT DO NOTHING";
    }

    @Override
    public String advance(FenceTable table) {
        return "UPDATE " + table.name() + " SET token = GREATEST(token, ?) WHERE election IN (SELECT election FROM "
                + table.name() + " WHERE election = ? FOR UPDATE SKIP LOCKED)";
    }

    @Override
    public boolean isConflict(SQLException e) {
        return "40001".equals(e.getSQLState());
    }

    @Override
    public boolean isDoomed(SQLException e) {
        return "25P02".equals(e.getSQLState());
    }

    @Override
    public void mark(Statements sql, FenceKey key) throws SQLException {
        // The driver knows the name without a query.
        String name = Objects.requireNonNullElse(sql.connection().getClientInfo("ApplicationName"), "");
        String marker = marker(key);
        sql.execute("SET LOCAL application_name = "
                + quote(name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH - marker.length())) + marker));
    }

    private static String marker(FenceKey key) {
        return " fence-" + Long.toUnsignedString(key.hash() >>> 13 | 1L << 50, Character.MAX_RADIX);
    }

    /** An error would abort the application's transaction, so the first statement finds out what the second may do. */
    @Override
    public OptionalLong lockForCommit(Statements sql, FenceKey key, long token, FencedTransaction.Kind kind)
            throws SQLException {
        FenceKey.Row row = key.row();
        if (row == null) {
            sql.update("SELECT pg_advisory_xact_lock_shared(?, ?)", lockClass(key), lockObject(key));
            return OptionalLong.empty();
        }
        // A row lock is a write. A poll that has found no work should not cost a transaction ID and an fsync.
        long access = sql.number(
                        "SELECT CASE WHEN NOT EXISTS (SELECT FROM pg_class WHERE oid = ?::int::oid"
                                + " AND has_schema_privilege(relnamespace, 'USAGE') AND has_table_privilege(oid, 'SELECT')"
                                + " AND has_table_privilege(oid, 'UPDATE')) THEN " + NO_ACCESS
                                + " WHEN current_setting('transaction_read_only')::boolean"
                                + " OR (? AND txid_current_if_assigned() IS NULL) THEN " + READ_ONLY
                                + " ELSE " + MAY_WRITE + " END, pg_advisory_xact_lock_shared(?, ?)",
                        row.tableId(),
                        kind.isFlushed(),
                        lockClass(key),
                        lockObject(key))
                .orElseThrow();
        if (access == NO_ACCESS) { // after SET ROLE
            return OptionalLong.empty();
        }
        // Locking a version from before the takeover would be a serialization failure.
        return sql.number(
                "SELECT token FROM " + key.table().name() + " WHERE election = ? AND token >= ?"
                        + (access == MAY_WRITE ? " FOR SHARE" : ""),
                row.election(),
                token);
    }

    private static int lockClass(FenceKey key) {
        FenceKey.Row row = key.row();
        return row == null ? (int) (key.hash() >>> Integer.SIZE) : row.tableId();
    }

    private static int lockObject(FenceKey key) {
        FenceKey.Row row = key.row();
        return row == null ? (int) key.hash() : row.number();
    }

    @Override
    public void unmark(Statements sql, FenceKey key) {}

    @Override
    public List<Long> holders(Statements sql, FenceKey key) throws SQLException {
        return sql.numbers(
                "SELECT pid FROM pg_stat_activity WHERE datname = current_database() AND (strpos(application_name, ?) > 0"
                        + " OR pid IN (SELECT pid FROM pg_locks WHERE locktype = 'advisory' AND objsubid = 2"
                        + " AND classid = ?::int::oid AND objid = ?::int::oid))",
                marker(key),
                lockClass(key),
                lockObject(key));
    }

    /** A connection belongs to its login, and a default role usually lacks the login's privileges. */
    @Override
    public void terminate(Statements sql, long holder) throws SQLException {
        sql.update(
                "SELECT CASE WHEN pg_has_role('pg_signal_backend', 'USAGE') OR set_config('role', 'none', true) = 'none'"
                        + " THEN pg_terminate_backend(?) END",
                (int) holder);
    }

    @Override
    public String privilegeToTerminate() {
        return "the role pg_signal_backend";
    }
}
