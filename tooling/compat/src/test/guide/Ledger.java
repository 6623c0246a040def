package app;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;

/** The {@code ledger} of the pages. It records every write with its token and rejects none, so that the audit sees them all. */
class Ledger {
    private static final HikariDataSource PROBES = pool(1);

    private final HikariDataSource pool;

    Ledger(HikariDataSource pool) {
        this.pool = pool;
    }

    static HikariDataSource pool(int size) {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(System.getenv("SOAK_DATABASE"));
        pool.setMaximumPoolSize(size);
        return pool;
    }

    /** Has its own connection, so that a busy pool does not fail a page's health check. */
    boolean isReachable() {
        try (Connection connection = PROBES.getConnection()) {
            return connection.isValid(2);
        } catch (SQLException e) {
            return false;
        }
    }

    void write(String resource, String entry, long token) {
        Gate gate = new Gate(entry);
        try {
            gate.pass(pool);
            try (Connection connection = pool.getConnection()) {
                insert(connection, gate, entry, token);
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Writes every half second, until the thread is interrupted. */
    void keepWriting(long token) throws InterruptedException {
        while (true) {
            write("work", "done", token);
            Thread.sleep(500);
        }
    }

    /** Locks the row that every transaction needs, so that the ledger's order is that of the commits. */
    static void lockAccount(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("UPDATE account SET balance = balance + 1");
        }
    }

    static void insert(Connection connection, Gate gate, String entry, long token) throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement(
                "INSERT INTO ledger (entry, token, instance, began, fault) VALUES (?, ?, ?, ?, ?)")) {
            insert.setString(1, entry);
            insert.setLong(2, token);
            insert.setString(3, Gate.INSTANCE);
            insert.setLong(4, gate.beganNanos);
            insert.setInt(5, gate.fault);
            insert.executeUpdate();
        }
    }
}
