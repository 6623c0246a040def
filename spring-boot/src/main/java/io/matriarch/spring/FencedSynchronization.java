package io.matriarch.spring;

import io.matriarch.candidate.internal.sql.FencedSource;
import io.matriarch.candidate.internal.sql.FencedTransaction;
import io.matriarch.candidate.internal.sql.LeaseCheck;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.support.SQLExceptionSubclassTranslator;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Ties the fence of one transaction to Spring's commit and rollback. Used on the transaction's thread. */
final class FencedSynchronization implements TransactionSynchronization {
    private final Call call;

    /** Null for a transaction that the fence does not support. */
    private final @Nullable FencedTransaction fence;

    private boolean isVerified;

    private FencedSynchronization(Call call, @Nullable FencedTransaction fence) {
        this.call = call;
        this.fence = fence;
    }

    static void register(Call call, @Nullable FencedTransaction fence) {
        TransactionSynchronizationManager.registerSynchronization(new FencedSynchronization(call, fence));
        call.noteFencedTransaction();
    }

    /** Fences the transaction of the method's caller, unless there is none, it only reads, or it is fenced already. */
    static void join(List<FencedManager> managers, Call call) {
        if (TransactionSynchronizationManager.isSynchronizationActive()
                && TransactionSynchronizationManager.isActualTransactionActive()
                && !TransactionSynchronizationManager.isCurrentTransactionReadOnly()
                && registered().noneMatch(other -> other.call.leadership().equals(call.leadership()))) {
            Set<DataSource> fenced = new HashSet<>(); // several managers may share a data source
            for (FencedManager manager : managers) {
                DataSource source = manager.fences().map(FencedSource::source).orElse(null);
                if (source != null && !fenced.contains(source) && manager.fence(call, true)) {
                    fenced.add(source);
                }
            }
            if (fenced.isEmpty()) {
                register(call, null);
            }
        }
    }

    static void verifyAll() {
        registered().forEach(FencedSynchronization::verify);
    }

    private static Stream<FencedSynchronization> registered() {
        return TransactionSynchronizationManager.getSynchronizations().stream()
                .filter(FencedSynchronization.class::isInstance)
                .map(FencedSynchronization.class::cast);
    }

    private void verify() {
        if (fence == null) {
            call.requireLeaseForCommit();
        } else {
            try {
                fence.verify();
            } catch (SQLException e) {
                throw call.leadership().isCurrent() ? Translation.of(e) : LeaseCheck.ended(call.leadership(), e);
            }
        }
        isVerified = true;
    }

    @Override
    public void afterCompletion(int status) {
        if (!isVerified && call.hasLostLease()) {
            call.noteLostTransaction();
        }
        if (fence != null) {
            fence.close();
        }
    }

    /** A class of its own, because spring-jdbc is optional. */
    private static final class Translation {
        /** Not a {@code TransactionException}, after which Spring would not roll back. A serialization failure stays retryable. */
        static RuntimeException of(SQLException e) {
            String task = "Checking the fence before the commit";
            DataAccessException known = new SQLExceptionSubclassTranslator().translate(task, null, e);
            return known != null ? known : new UncategorizedSQLException(task, null, e);
        }
    }
}
