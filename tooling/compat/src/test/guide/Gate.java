package app;

import com.zaxxer.hikari.HikariDataSource;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Holds one write on request, so that a fault hits it. WriteGate is the other side, and describes the files. */
final class Gate {
    static final String INSTANCE = System.getenv("SOAK_INSTANCE");

    private static final Path ARMED = Path.of("armed");
    private static final Path HELD = Path.of("held-" + INSTANCE);

    /** The host's monotonic clock, which all processes share. */
    final long beganNanos = System.nanoTime();

    /** The number of the fault that hits this write, or 0. */
    final int fault;

    private final String point;
    private final boolean exhaustsPool;

    /** Claims the request, if there is one for this entry. */
    Gate(String entry) {
        List<String> request = claim(entry);
        fault = Integer.parseInt(request.get(0));
        point = request.get(1);
        exhaustsPool = Boolean.parseBoolean(request.get(2));
    }

    private static List<String> claim(String entry) {
        List<String> none = List.of("0", "", "false");
        try {
            List<String> request;
            try (var file = new FileInputStream(ARMED.toFile())) { // a channel would fail on an interrupted thread
                request = List.of(new String(file.readAllBytes()).split("\n", -1));
            }
            if (!entry.contains(request.get(3))) {
                return none;
            }
            Files.move(ARMED, Path.of("claimed"), StandardCopyOption.ATOMIC_MOVE);
            return request;
        } catch (FileNotFoundException | NoSuchFileException e) {
            return none;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits like work that stops at an interrupt. */
    void pass(HikariDataSource pool) throws SQLException {
        if (fault != 0) {
            hold(pool, true);
        }
    }

    /** Waits at the requested point, and ignores interrupts as a JDBC driver does. */
    void pass(String here, HikariDataSource pool) throws SQLException {
        if (point.equals(here)) {
            hold(pool, false);
        }
    }

    private void hold(HikariDataSource pool, boolean stopsAtInterrupt) throws SQLException {
        List<Connection> borrowed = new ArrayList<>();
        boolean isInterrupted = false;
        try {
            while (exhaustsPool && activeConnections(pool) < pool.getMaximumPoolSize()) {
                borrowed.add(pool.getConnection());
            }
            Files.createFile(HELD);
            while (Files.exists(HELD)) {
                try {
                    Thread.sleep(50);
                } catch (InterruptedException e) {
                    isInterrupted = true;
                    if (stopsAtInterrupt) {
                        throw new IllegalStateException("the write was interrupted", e);
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            for (Connection connection : borrowed) {
                connection.close();
            }
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static int activeConnections(HikariDataSource pool) {
        return pool.getHikariPoolMXBean() == null ? 0 : pool.getHikariPoolMXBean().getActiveConnections();
    }
}
