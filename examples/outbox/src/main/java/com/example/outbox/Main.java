package com.example.outbox;

import com.zaxxer.hikari.HikariDataSource;
import io.matriarch.candidate.Candidacy;
import io.matriarch.candidate.SqlFence;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;

/** Relays the rows of an outbox table. Start several instances with the arguments {@code SERVERS JDBC_URL}; one of them does the work. */
public final class Main {
    private Main() {}

    public static void main(String[] args) throws SQLException {
        if (args.length != 2) {
            System.err.println("Usage: Main SERVERS JDBC_URL");
            System.exit(2);
        }
        try (HikariDataSource database = new HikariDataSource()) {
            database.setJdbcUrl(args[1]);
            database.setMaximumPoolSize(2); // the relay and the health check
            run(args[0], database, new Outbox(database));
        }
    }

    private static void run(String servers, DataSource database, Outbox outbox) throws SQLException {
        outbox.createTable();
        // snippet: outbox
        SqlFence fence = new SqlFence(database);
        try (Candidacy candidacy = Candidacy.builder(servers, "/elections/outbox")
                .healthy(outbox::isReachable, Duration.ofSeconds(2), Duration.ofSeconds(5)) // interval, timeout
                .abandonAfter(Duration.ofSeconds(5)) // a stuck task loses its place; safe with the fence
                .whileLeading(leadership -> {
                    while (leadership.isCurrent()) {
                        int sent = fence.call(leadership, connection -> outbox.relay(connection, leadership));
                        Thread.sleep(sent == 0 ? 200 : 0); // interrupted when the leadership ends
                    }
                })
                .start()) {
            candidacy.whenClosed().join(); // SIGTERM stops the task, and then hands over
        }
        // end snippet
    }
}
