package io.matriarch.candidate.internal.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The fence's statements in MariaDB.
 *
 * <p>The marker is a user lock. Those are exclusive and outlive the transaction, so each connection has its own and releases it. Other
 * users cannot list markers without a privilege. A commit is therefore protected by the row lock, or else by one user lock for the key.
 */
final class MariadbDialect implements FenceDialect {
    private static final int LOCK_WAIT_TIMEOUT = 1205;

    /** The errors after LOCK TABLES and after SET ROLE. They leave the transaction intact. */
    private static final Set<Integer> NO_ACCESS = Set.of(1100, 1142);

    @Override
    public String ddl() {
        return "fence-mariadb.sql";
    }

    @Override
    public String schema(Statements sql) throws SQLException {
        return sql.text("SELECT COALESCE(DATABASE(), '')");
    }

    @Override
    public String quote(String identifier) {
        return '`' + identifier.replace("`", "``") + '`';
    }

    @Override
    public String user(Statements sql) throws SQLException {
        String account = sql.text("SELECT CURRENT_USER()");
        int at = account.lastIndexOf('@');
        return quote(account.substring(0, at)) + "@" + quote(account.substring(at + 1));
    }

    @Override
    public int tableId(Statements sql, FenceTable table) {
        return 0;
    }

    @Override
    public String insert(FenceTable table) {
        return "SET STATEMENT innodb_lock_wait_timeout = 0 FOR INSERT INTO " + table.name()
                + " (token, election) VALUES (?, ?) ON DUPLICATE KEY UPDATE token = token";
    }

    @Override
    public String advance(FenceTable table) {
        return "SET STATEMENT innodb_lock_wait_timeout = 0 FOR UPDATE " + table.name()
                + " SET token = GREATEST(token, ?) WHERE election = ?";
    }

    @Override
    public boolean isConflict(SQLException e) {
        return "40001".equals(e.getSQLState()) || e.getErrorCode() == LOCK_WAIT_TIMEOUT;
    }

    @Override
    public boolean isDoomed(SQLException e) {
        return false;
    }

    @Override
    public void mark(Statements sql, FenceKey key) throws SQLException {
        sql.execute("DO GET_LOCK(" + marker(key, "CONNECTION_ID()") + ", 0)");
    }

    /** The names of user locks are shared by all databases of a server. */
    private static String marker(FenceKey key, String connectionId) {
        FenceKey.Row row = key.row();
        String name = row == null
                ? Long.toHexString(key.hash())
                : FenceKey.checksum(key.table().schema()) + "-" + row.number();
        return "CONCAT('matriarch-fence-" + name + "-', " + connectionId + ")";
    }

    private static String commitLock(FenceKey key) {
        return "'matriarch-commit-" + Long.toHexString(key.hash()) + "'";
    }

    @Override
    public OptionalLong lockForCommit(Statements sql, FenceKey key, long token, FencedTransaction.Kind kind)
            throws SQLException {
        OptionalLong stored = lockRow(sql, key, token, kind);
        if (stored.isEmpty()
                && sql.number("SELECT GET_LOCK(" + commitLock(key) + ", @@innodb_lock_wait_timeout)")
                                .orElseThrow()
                        != 1) {
            throw new SQLTransientException("Timed out waiting for the commit of another transaction of " + key.path());
        }
        return stored;
    }

    private static OptionalLong lockRow(Statements sql, FenceKey key, long token, FencedTransaction.Kind kind)
            throws SQLException {
        FenceKey.Row row = key.row();
        if (row == null) {
            return OptionalLong.empty();
        }
        String read = "SELECT token FROM " + key.table().name() + " WHERE election = ? AND token >= ?";
        try {
            // With innodb_snapshot_isolation, locking a row that is newer than the snapshot rolls the transaction
            // back. A plain read shows whether it is, except under SERIALIZABLE, where every read locks.
            if (kind.isJoined()
                    && (sql.connection().getTransactionIsolation() == Connection.TRANSACTION_SERIALIZABLE
                            || sql.number(read, row.election(), token).isEmpty())) {
                return OptionalLong.empty();
            }
            return sql.number(read + " LOCK IN SHARE MODE", row.election(), token);
        } catch (SQLException e) {
            if (NO_ACCESS.contains(e.getErrorCode())) {
                return OptionalLong.empty();
            }
            throw e;
        }
    }

    @Override
    public void unmark(Statements sql, FenceKey key) throws SQLException {
        sql.execute("DO RELEASE_LOCK(" + marker(key, "CONNECTION_ID()") + "), RELEASE_LOCK(" + commitLock(key) + ")");
    }

    @Override
    public List<Long> holders(Statements sql, FenceKey key) throws SQLException {
        return sql.numbers("SELECT id FROM information_schema.processlist WHERE IS_USED_LOCK(" + marker(key, "id")
                + ") UNION SELECT id FROM (SELECT IS_USED_LOCK(" + commitLock(key)
                + ") AS id) AS committing WHERE id IS NOT NULL");
    }

    @Override
    public void terminate(Statements sql, long holder) throws SQLException {
        sql.execute("KILL CONNECTION " + holder);
    }

    @Override
    public String privilegeToTerminate() {
        return "the privileges PROCESS and CONNECTION ADMIN";
    }
}
