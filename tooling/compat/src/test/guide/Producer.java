package app;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.concurrent.Callable;

/** Sends numbered messages, and records each one that the broker has accepted in the table {@code sent}. */
final class Producer {
    interface Sender {
        void send(String message) throws Exception;
    }

    /** Sends until the file {@code stop-sending} exists. Exits with 0 once the broker's backlog is empty. */
    static void run(Sender sender, Callable<Long> backlog) throws Exception {
        try (Connection connection = DriverManager.getConnection(System.getenv("SOAK_DATABASE"));
                Statement statement = connection.createStatement()) {
            for (int id = 1; !Files.exists(Path.of("stop-sending")); id++) {
                sender.send(String.valueOf(id));
                statement.execute("INSERT INTO sent VALUES (" + id + ")");
                Thread.sleep(300);
            }
        }
        for (long left = backlog.call(); left > 0; left = backlog.call()) {
            System.out.println("unacknowledged messages: " + left);
            Thread.sleep(1000);
        }
        Runtime.getRuntime().halt(0);
    }
}
