package io.matriarch.spring;

import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.internal.sql.FencePolicy;
import io.matriarch.candidate.internal.sql.FencedSource;
import io.matriarch.candidate.internal.sql.FencedTransaction;
import io.matriarch.candidate.internal.sql.LeaseCheck;
import java.lang.ref.WeakReference;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Fences the transactions of one manager. Those on a JDBC connection to a supported database get a {@link FencedTransaction}. For all
 * others, the lease is checked directly before the commit. Only a manager with a data source loads the classes of spring-jdbc.
 */
final class FencedManager implements TransactionExecutionListener {
    private final ConfigurableTransactionManager manager;
    private final Supplier<List<Leadership>> leaderships;
    private final @Nullable FencedSource fences;

    /** The transactions without a {@link FencedSynchronization}: those of reactive managers, and of Kafka and JMS. */
    private final Map<TransactionExecution, Call> unsynchronized = Collections.synchronizedMap(new WeakHashMap<>());

    /** The latest transaction that this thread has begun outside an annotated method, if it is among those without a synchronization. */
    @SuppressWarnings("ThreadLocalUsage") // one for each manager
    private final ThreadLocal<@Nullable WeakReference<TransactionExecution>> callers = new ThreadLocal<>();

    FencedManager(ConfigurableTransactionManager manager, Supplier<List<Leadership>> leaderships) {
        this.manager = manager;
        this.leaderships = leaderships;
        BeanWrapper properties = PropertyAccessorFactory.forBeanPropertyAccess(manager);
        this.fences = manager instanceof AbstractPlatformTransactionManager
                        && properties.isReadableProperty("dataSource")
                        && properties.getPropertyValue("dataSource") instanceof DataSource source
                        && !routesLazily(source)
                ? new FencedSource(source, FencePolicy.METHOD)
                : null;
    }

    /** Such a source chooses the database at the application's first statement. The fence's statement would choose it too early. */
    private static boolean routesLazily(DataSource source) {
        try {
            return source.isWrapperFor(LazyConnectionDataSourceProxy.class)
                    && source.isWrapperFor(AbstractRoutingDataSource.class);
        } catch (SQLException | RuntimeException e) { // a source that routes at once, and has no default
            return false;
        }
    }

    Optional<FencedSource> fences() {
        return Optional.ofNullable(fences);
    }

    @Override
    public void beforeBegin(TransactionExecution transaction) {
        if (!transaction.isNewTransaction() || transaction.isReadOnly()) {
            return;
        }
        Call call = Call.current();
        if (call != null) {
            LeaseCheck.requireExclusive(call.leadership());
            unsynchronized.put(transaction, call);
            call.noteFencedTransaction();
        } else if (transaction instanceof DefaultTransactionStatus status && !status.isNewSynchronization()) {
            callers.set(new WeakReference<>(transaction));
        }
        if (fences == null) {
            return;
        }
        if (call == null) {
            // It may call a guarded method. A takeover inside it would need a second connection from a pool that may be
            // exhausted.
            leaderships.get().forEach(fences::tryPrepare);
            return;
        }
        try {
            fences.prepare(call.leadership());
        } catch (SQLException e) {
            throw failure(call, e);
        }
    }

    @Override
    public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
        Call call = Call.current();
        if (failure != null
                || call == null
                || !(transaction instanceof DefaultTransactionStatus status)
                || !status.isNewSynchronization()
                || unsynchronized.remove(transaction) == null) {
            return;
        }
        try {
            if (!fence(call, false)) {
                FencedSynchronization.register(call, null);
            }
        } catch (RuntimeException e) {
            rollBack(status, e);
            throw e;
        }
    }

    /** Adds the lease check to a caller's transaction that has no synchronization. */
    void joinUnsynchronized(Call call) {
        WeakReference<TransactionExecution> latest = callers.get();
        TransactionExecution transaction = latest == null ? null : latest.get();
        if (transaction != null && !transaction.isCompleted()) {
            unsynchronized.putIfAbsent(transaction, call);
        }
    }

    /** Fences the thread's transaction on this manager's data source. Returns false if there is none that the fence supports. */
    boolean fence(Call call, boolean isJoined) {
        if (fences == null
                || !(TransactionSynchronizationManager.getResource(fences.source())
                        instanceof ConnectionHolder holder)) {
            return false;
        }
        try {
            Connection connection = holder.getConnection();
            if (connection.getAutoCommit() || !FencedSource.appliesTo(connection)) {
                return false;
            }
            FencedTransaction.Kind kind =
                    new FencedTransaction.Kind(isJoined, manager instanceof DataSourceTransactionManager);
            Optional<FencedTransaction> opened = fences.open(connection, call.leadership(), kind);
            if (opened.isEmpty()) { // the leadership is newer than the transaction, or the source routes to several
                // databases
                try (Connection other = fences.source().getConnection()) {
                    fences.takeOver(other, call.leadership());
                }
                opened = fences.open(connection, call.leadership(), kind);
            }
            if (opened.isEmpty()) { // the source has routed the second connection elsewhere
                return false;
            }
            // Registered first, so that it is closed however the transaction ends.
            FencedSynchronization.register(call, opened.get());
            opened.get().mark();
            return true;
        } catch (SQLException e) {
            throw failure(call, e);
        }
    }

    private static RuntimeException failure(Call call, SQLException e) {
        return call.leadership().isCurrent()
                ? new CannotCreateTransactionException("Cannot begin a fenced transaction: " + e.getMessage(), e)
                : LeaseCheck.ended(call.leadership(), e);
    }

    /** Spring does not end a transaction whose listener throws. It does resume a suspended one, so this copy leaves that out. */
    private void rollBack(DefaultTransactionStatus begun, RuntimeException cause) {
        try {
            ((AbstractPlatformTransactionManager) manager)
                    .rollback(new DefaultTransactionStatus(
                            begun.getTransactionName(),
                            begun.getTransaction(),
                            true,
                            begun.isNewSynchronization(),
                            false,
                            false,
                            false,
                            null));
        } catch (RuntimeException e) {
            cause.addSuppressed(e);
        }
    }

    /** Runs after the application's own synchronizations, which may take long. */
    @Override
    public void beforeCommit(TransactionExecution transaction) {
        if (transaction instanceof DefaultTransactionStatus status && status.isNewSynchronization()) {
            FencedSynchronization.verifyAll();
        }
        Call call = unsynchronized.remove(transaction);
        if (call != null) {
            call.requireLeaseForCommit();
        }
    }
}
