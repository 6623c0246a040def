package app;

import com.zaxxer.hikari.HikariDataSource;
import io.matriarch.candidate.*;
import java.time.*;
import java.util.*;

/** A service around a page's example. It defines the names that the pages leave to the reader, and runs until it is stopped. */
public final class PlainApp {
    record Work(Ledger ledger) {
        void run(long token) throws InterruptedException {
            ledger.keepWriting(token);
        }

        void stop() {}

        void rest() throws InterruptedException {
            Thread.sleep(500);
        }
    }

    public static void main(String[] arguments) throws Exception {
        String servers = System.getenv("SOAK_SERVERS");
        HikariDataSource dataSource = Ledger.pool(4);
        HikariDataSource database = dataSource;
        Ledger ledger = new Ledger(dataSource);
        Outbox outbox = new Outbox(dataSource);
        Work work = new Work(ledger);
        // EXAMPLE
        Thread.currentThread().join();
    }
}
