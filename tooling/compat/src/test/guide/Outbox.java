package app;

import com.zaxxer.hikari.HikariDataSource;
import io.matriarch.candidate.Leadership;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.locks.LockSupport;

/** The {@code outbox} of the pages. Each call moves the oldest message to the ledger, in the caller's transaction. */
final class Outbox {
    private static final long SEND_NANOS = 200_000_000;

    private final HikariDataSource pool;

    Outbox(HikariDataSource pool) {
        this.pool = pool;
    }

    boolean isReachable() {
        return new Ledger(pool).isReachable();
    }

    int relay(Connection connection) throws SQLException {
        return relay(connection, 0);
    }

    int relay(Connection connection, Leadership leadership) throws SQLException {
        return relay(connection, leadership.fencingToken());
    }

    private int relay(Connection connection, long token) throws SQLException {
        Gate gate = new Gate("");
        gate.pass("write", pool);
        Ledger.lockAccount(connection);
        try (Statement statement = connection.createStatement()) {
            long id;
            try (ResultSet rows = statement.executeQuery("SELECT id FROM outbox ORDER BY id LIMIT 1 FOR UPDATE")) {
                if (!rows.next()) {
                    return 0;
                }
                id = rows.getLong(1);
            }
            LockSupport.parkNanos(SEND_NANOS);
            statement.execute("DELETE FROM outbox WHERE id = " + id);
            Ledger.insert(connection, gate, String.valueOf(id), token);
        }
        gate.pass("commit", pool);
        return 1;
    }
}
