package io.matriarch.spring;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.pool.HikariPool;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.Callable;
import javax.sql.DataSource;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.datasource.AbstractDriverBasedDataSource;
import org.springframework.util.ClassUtils;

/** Opens connections to the database of a {@link DataSource} without waiting for its pool. */
final class DirectConnections {
    private DirectConnections() {}

    /** @throws IllegalStateException if the address of the database is unknown */
    static Callable<Connection> to(DataSource source, Environment environment) {
        if (isPresent("com.zaxxer.hikari.HikariDataSource")) {
            Optional<Callable<Connection>> found = Hikari.behind(source);
            if (found.isPresent()) {
                return found.get();
            }
        }
        if (isPresent("org.springframework.jdbc.datasource.AbstractDriverBasedDataSource")
                && unwrap(source, AbstractDriverBasedDataSource.class).isPresent()) {
            return source::getConnection; // has no pool
        }
        String url = environment.getProperty("spring.datasource.url");
        if (url == null) {
            throw new IllegalStateException("matriarch.candidate.step-down-when=database-unreachable cannot distinguish"
                    + " a busy pool from an outage with " + source.getClass().getName()
                    + ". Set spring.datasource.url, spring.datasource.username and spring.datasource.password,"
                    + " so that the starter can connect to the database directly.");
        }
        return () -> DriverManager.getConnection(
                url,
                environment.getProperty("spring.datasource.username"),
                environment.getProperty("spring.datasource.password"));
    }

    private static boolean isPresent(String className) {
        return ClassUtils.isPresent(className, DirectConnections.class.getClassLoader());
    }

    private static <T> Optional<T> unwrap(DataSource source, Class<T> type) {
        try {
            return source.isWrapperFor(type) ? Optional.of(source.unwrap(type)) : Optional.empty();
        } catch (SQLException | RuntimeException e) {
            return Optional.empty(); // a routing DataSource may have no target on this thread
        }
    }

    /** Separate because HikariCP is optional. */
    private static final class Hikari {
        static Optional<Callable<Connection>> behind(DataSource source) {
            return unwrap(source, HikariDataSource.class).map(pool -> () -> connect(pool));
        }

        /** Connects as the pool does, with its driver properties and its current credentials. */
        private static Connection connect(HikariDataSource settings) throws SQLException {
            if (!(settings.getHikariPoolMXBean() instanceof HikariPool pool)) {
                throw new SQLException("The pool has not started");
            }
            DataSource driver = pool.getUnwrappedDataSource();
            String user = settings.getUsername();
            return user == null ? driver.getConnection() : driver.getConnection(user, settings.getPassword());
        }
    }
}
