package app;

import com.zaxxer.hikari.HikariDataSource;
import io.matriarch.spring.*;
import java.sql.Connection;
import java.sql.SQLException;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.scheduling.annotation.*;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** A Spring Boot application around a page's example. */
// ANNOTATIONS
@SpringBootApplication
public class SpringApp {
    /** An ordinary repository, which knows nothing about elections. */
    @Component
    static class TransactionalLedger {
        @Autowired
        HikariDataSource pool;

        @Transactional
        public void write(String resource, String entry, long token) {
            Gate gate = new Gate(entry);
            Connection connection = DataSourceUtils.getConnection(pool);
            try {
                gate.pass("write", pool);
                Ledger.lockAccount(connection);
                Ledger.insert(connection, gate, entry, token);
                gate.pass("commit", pool);
            } catch (SQLException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    @Component
    static class Tasks {
        @Autowired
        TransactionalLedger ledger;

        // EXAMPLE
    }

    public static void main(String[] arguments) {
        SpringApplication.run(SpringApp.class, arguments);
    }
}
