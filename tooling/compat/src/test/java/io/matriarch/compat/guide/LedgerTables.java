package io.matriarch.compat.guide;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Creates the application's tables, and reads what the instances have committed. The product's own table is left to the example. */
final class LedgerTables implements AutoCloseable {
    /** More than a soak can relay. */
    static final int OUTBOX_ROWS = 10_000;

    /**
     * A committed write.
     * @param token the fencing token, or 0 if the example does not pass it
     * @param beganNanos the time on the host's monotonic clock at which the work for this write began
     * @param fault the number of the fault that hit this write, or 0
     */
    record Write(String entry, long token, String instance, long beganNanos, int fault) {}

    private final Connection connection;

    LedgerTables(String url) throws SQLException {
        connection = DriverManager.getConnection(url);
        execute(
                "CREATE TABLE ledger (seq serial PRIMARY KEY, entry text, token bigint, instance text, began bigint, fault int)",
                "CREATE TABLE account (balance bigint)",
                "INSERT INTO account VALUES (0)",
                "CREATE TABLE sent (id bigint)",
                "CREATE TABLE outbox (id bigint PRIMARY KEY)",
                IntStream.rangeClosed(1, OUTBOX_ROWS)
                        .mapToObj(id -> "(" + id + ")")
                        .collect(Collectors.joining(",", "INSERT INTO outbox VALUES ", "")));
    }

    private void execute(String... statements) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    /** Returns the writes in the order of their commits. */
    List<Write> writes() throws SQLException {
        List<Write> writes = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(
                        "SELECT entry, token, instance, began, fault FROM ledger ORDER BY seq")) {
            while (rows.next()) {
                writes.add(new Write(
                        rows.getString(1), rows.getLong(2), rows.getString(3), rows.getLong(4), rows.getInt(5)));
            }
        }
        return writes;
    }

    /** Returns the IDs in the table {@code sent} or {@code outbox}. */
    List<String> ids(String table) throws SQLException {
        List<String> ids = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT id FROM " + table + " ORDER BY id")) {
            while (rows.next()) {
                ids.add(rows.getString(1));
            }
        }
        return ids;
    }

    /** Whether a committed write satisfies the SQL condition. */
    boolean has(String condition) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT 1 FROM ledger WHERE " + condition + " LIMIT 1")) {
            return rows.next();
        }
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
