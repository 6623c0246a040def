package io.matriarch.spring;

import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.internal.sql.FencedSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.transaction.ConfigurableTransactionManager;

/**
 * Fences every transaction that may write while an annotated method runs on its thread. It listens to the transaction managers, so it also
 * covers {@code TransactionTemplate} and repositories.
 */
final class TransactionFence implements BeanPostProcessor, SmartInitializingSingleton {
    static final String BEAN = "candidateTransactionFence";
    static final String PROPERTY = CandidateProperties.PREFIX + ".fence-transactions";

    private static final Log LOG = LogFactory.getLog(TransactionFence.class);

    private final ListableBeanFactory beans;
    private final boolean isEnabled;
    private final List<FencedManager> managers = new CopyOnWriteArrayList<>();
    private volatile @Nullable Elections elections;

    TransactionFence(ListableBeanFactory beans, boolean isEnabled) {
        this.beans = beans;
        this.isEnabled = isEnabled;
    }

    /** Fences the transactions that were begun before the call. */
    void joinAll(Call call) {
        if (!managers.isEmpty()) {
            FencedSynchronization.join(managers, call);
            managers.forEach(manager -> manager.joinUnsynchronized(call));
        }
    }

    /** After the initialization, in which a JPA manager finds its data source. */
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof ConfigurableTransactionManager manager) {
            listenTo(manager);
        }
        return bean;
    }

    private synchronized void listenTo(ConfigurableTransactionManager manager) {
        if (isEnabled && manager.getTransactionExecutionListeners().stream().noneMatch(managers::contains)) {
            FencedManager fenced = new FencedManager(manager, this::leaderships);
            // A copy, because another thread may have a transaction already.
            manager.setTransactionExecutionListeners(
                    Stream.concat(manager.getTransactionExecutionListeners().stream(), Stream.of(fenced))
                            .collect(Collectors.toCollection(ArrayList::new)));
            managers.add(fenced);
        }
    }

    /** The leaderships under which a {@link LeaderOnly} method could be called now. */
    private List<Leadership> leaderships() {
        Elections known = elections;
        return known == null
                ? List.of()
                : known.inUse().all().stream()
                        .flatMap(election -> election.candidacy().leadership().stream())
                        .toList();
    }

    /** Runs after the migrations of the database. An application without annotated methods needs no table. */
    @Override
    public void afterSingletonsInstantiated() {
        if (!isEnabled) {
            return;
        }
        // Some were created before this post-processor, or are lazy.
        beans.getBeansOfType(ConfigurableTransactionManager.class, false, true)
                .values()
                .forEach(this::listenTo);
        LeaderOnlyPostProcessor methods = beans.getBean(LeaderOnlyPostProcessor.class);
        if (!methods.electionNames().all().isEmpty()) {
            elections = beans.getBean(Elections.class);
        }
        if (elections != null || !methods.jobs().all().isEmpty()) {
            createTables();
        }
    }

    /** A further database, which the application may only read, is fenced without the table. */
    private void createTables() {
        List<SQLException> refusals = new ArrayList<>();
        boolean hasTable = false;
        for (FencedSource fences :
                managers.stream().flatMap(fenced -> fenced.fences().stream()).toList()) {
            try (Connection connection = fences.source().getConnection()) {
                if (FencedSource.appliesTo(connection)) {
                    fences.createTable(connection);
                    hasTable = true;
                }
            } catch (SQLSyntaxErrorException e) {
                refusals.add(e);
            } catch (SQLException | RuntimeException e) { // a routing data source may have no default
                LOG.info("Cannot check the table matriarch_fence yet, so the first transaction will: " + e);
                hasTable = true;
            }
        }
        if (!hasTable && !refusals.isEmpty()) {
            throw new IllegalStateException(refusals.get(0).getMessage() + "To run without the fence, set " + PROPERTY
                    + "=false. A paused leader can then commit after its successor has begun.");
        }
    }
}
