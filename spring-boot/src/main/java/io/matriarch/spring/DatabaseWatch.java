package io.matriarch.spring;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.ApplicationContext;

/**
 * Checks the application's database for {@code step-down-when=database-unreachable}. Does nothing without that value.
 *
 * <p>A pool whose connections are all busy looks the same as one whose connections all hang. So while the pool gives no connection, this
 * class also connects to the database directly. The database is unreachable only if both fail.
 */
final class DatabaseWatch implements SmartInitializingSingleton, DisposableBean {
    private static final int TIMEOUT_SECONDS = 5;

    /** An attempt can hang for much longer than the timeout, and must not keep a later one from finding the database. */
    private static final int MAX_DIRECT_ATTEMPTS = 8;

    /** PostgreSQL's SQLSTATE for a connection limit. A database that reports one is reachable, and the pool may be using all of it. */
    private static final String LIMIT_STATE = "53300";

    /** The error codes of MariaDB and MySQL for the limits of the server and of a user. */
    private static final Set<Integer> LIMIT_CODES = Set.of(1040, 1203, 1226);

    private static final ThreadFactory THREADS = task -> RunningCalls.daemon("matriarch-database-watch", task);

    private final ApplicationContext context;
    private final Availability availability;
    private final ScheduledExecutorService timer = new ScheduledThreadPoolExecutor(1, THREADS);
    private final ExecutorService pooledAttempts = attempts(1);
    private final ExecutorService directAttempts = attempts(MAX_DIRECT_ATTEMPTS);

    /** The ticks since the database last responded. They are counted, so that a pause of this process is no outage. */
    private final AtomicLong silentTicks = new AtomicLong();

    DatabaseWatch(ApplicationContext context, Availability availability) {
        this.context = context;
        this.availability = availability;
    }

    /** Drops an attempt while that many are in flight. */
    private static ExecutorService attempts(int limit) {
        return new ThreadPoolExecutor(
                0,
                limit,
                1,
                TimeUnit.MINUTES,
                new SynchronousQueue<>(),
                THREADS,
                new ThreadPoolExecutor.DiscardPolicy());
    }

    @Override
    public void afterSingletonsInstantiated() {
        if (!availability.dependsOnDatabase()) {
            return;
        }
        DataSource source = context.getBeanProvider(DataSource.class).getIfUnique();
        if (source == null) {
            throw new IllegalStateException(
                    "matriarch.candidate.step-down-when=database-unreachable needs one DataSource."
                            + " Configure spring.datasource.url, or mark one of several as @Primary.");
        }
        Callable<Connection> direct = DirectConnections.to(source, context.getEnvironment());
        Future<?> _ = timer.scheduleWithFixedDelay(() -> tick(source, direct), 0, 1, TimeUnit.SECONDS);
    }

    private void tick(DataSource source, Callable<Connection> direct) {
        long ticks = silentTicks.incrementAndGet();
        pooledAttempts.execute(() -> check(source::getConnection));
        if (ticks > 1) {
            directAttempts.execute(() -> checkDirectly(direct));
        }
        availability.setDatabaseReachable(ticks <= TIMEOUT_SECONDS);
    }

    private void checkDirectly(Callable<Connection> direct) {
        check(() -> {
            try {
                return direct.call();
            } catch (SQLException e) {
                if (LIMIT_STATE.equals(e.getSQLState()) || LIMIT_CODES.contains(e.getErrorCode())) {
                    silentTicks.set(0);
                }
                throw e;
            }
        });
    }

    private void check(Callable<Connection> connections) {
        try (Connection connection = connections.call()) {
            if (connection.isValid(TIMEOUT_SECONDS)) {
                silentTicks.set(0);
            }
        } catch (Exception e) {
            LogFactory.getLog(DatabaseWatch.class).debug("The database check failed", e);
        }
    }

    @Override
    public void destroy() {
        timer.shutdownNow();
        pooledAttempts.shutdownNow();
        directAttempts.shutdownNow();
    }
}
