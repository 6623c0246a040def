package io.matriarch.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.matriarch.candidate.Candidacy;
import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.EndReason;
import io.matriarch.candidate.FencedException;
import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.SqlFence;
import io.matriarch.harness.database.DatabaseKind;
import io.matriarch.harness.database.DatabaseServer;
import io.matriarch.harness.proxy.ClientProxy;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.apache.zookeeper.Op;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;

/** The tests of the default fence that each database passes. */
abstract class TransactionFixture extends ApplicationFixture {
    private static DatabaseServer database;

    private final DatabaseKind kind;
    private String url;
    private JdbcTemplate direct;

    TransactionFixture(DatabaseKind kind) {
        this.kind = kind;
    }

    @BeforeEach
    void createTables() throws Exception {
        assumeTrue(kind.isInstalled(), kind::requirement);
        database = database == null ? new DatabaseServer(kind) : database;
        url = database.url(database.createDatabase());
        direct = new JdbcTemplate(new DriverManagerDataSource(url));
        direct.execute("CREATE TABLE entry (name varchar(20) PRIMARY KEY)");
    }

    @AfterAll
    static void stopDatabase() {
        if (database != null) {
            database.close();
            database = null;
        }
    }

    @EnableTransactionManagement(proxyTargetClass = true)
    static class Database {
        @Bean
        static HikariDataSource dataSource(@Value("${url}") String url, @Value("${connections:3}") int connections) {
            HikariDataSource pool = new HikariDataSource();
            pool.setJdbcUrl(url);
            pool.setMaximumPoolSize(connections);
            return pool;
        }

        @Bean
        static JdbcTransactionManager transactionManager(DataSource source) {
            return new JdbcTransactionManager(source);
        }
    }

    static class Ledger {
        @Autowired
        DataSource source;

        private void insert(String name) {
            new JdbcTemplate(source).update("INSERT INTO entry VALUES (?)", name);
        }

        @LeaderOnly(returnIfSkipped = true)
        @Transactional
        public void lead(String name, Runnable beforeCommit) {
            insert(name);
            beforeCommit.run();
        }

        @Transactional
        public void anyone(String name, Runnable beforeCommit) {
            insert(name);
            beforeCommit.run();
        }

        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void separately(String name) {
            insert(name);
        }

        @LeaderOnly(throwIfSkipped = true)
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void leadSeparately(String name) {
            insert(name);
        }

        @Transactional(readOnly = true)
        public void read() {
            new JdbcTemplate(source).queryForList("SELECT name FROM entry");
        }
    }

    private SpringApplicationBuilder fenced(Class<?>... beans) {
        return application(Database.class, Ledger.class, Guarded.class)
                .sources(beans)
                .properties("url=" + url);
    }

    private List<String> entries() {
        return direct.queryForList("SELECT name FROM entry ORDER BY name", String.class);
    }

    private void pretendALaterLeader(String election) throws SQLException {
        new SqlFence(direct.getDataSource()).createTable();
        direct.update("DELETE FROM matriarch_fence");
        direct.update("INSERT INTO matriarch_fence VALUES (?, ?)", election, Long.MAX_VALUE);
    }

    @Test
    void everyWritingTransactionUnderAGuard_isRejectedAfterALaterLeader_andNoOther() throws Exception {
        ConfigurableApplicationContext context = runLeader(fenced());
        Ledger ledger = context.getBean(Ledger.class);
        Guarded guarded = context.getBean(Guarded.class);
        ledger.anyone(
                "a", () -> ledger.lead("b", () -> {})); // the takeover must not commit or discard the caller's work
        pretendALaterLeader(path);

        List<Runnable> rejected = List.of(
                () -> ledger.anyone("outer", () -> ledger.lead("joined", () -> {})),
                () -> ledger.lead("own", () -> {}),
                () -> guarded.run(() -> ledger.anyone("inner", () -> {})));
        for (Runnable write : rejected) {
            assertThatThrownBy(write::run).isInstanceOf(FencedException.class).hasMessageContaining("later leader");
        }
        guarded.run(ledger::read);
        ledger.anyone("c", () -> {});

        assertThat(entries()).containsExactly("a", "b", "c");
        assertThat(context.getBean(HikariDataSource.class).getHikariPoolMXBean().getActiveConnections())
                .isZero();
    }

    /** The successor would repeat whatever the method has done outside the database. */
    @Test
    void runningMethod_recordsItsWork_whileItsLeaderStepsDown() throws Exception {
        ConfigurableApplicationContext context =
                runLeader(fenced().properties("matriarch.candidate.session-timeout=4s"));
        Ledger ledger = context.getBean(Ledger.class);

        ledger.lead("outer", () -> {
            Leadership leadership = CurrentLeadership.get();
            context.getBean(Candidacy.class).resign();
            assertThatThrownBy(() -> new CountDownLatch(1).await()).isInstanceOf(InterruptedException.class);
            ledger.separately("soon");
            eventually(() -> assertThat(leadership.timeToStop()).isZero());
            ledger.separately("late");
        });

        assertThat(entries()).containsExactly("late", "outer", "soon");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void callersTransaction_rollsBack_onceItNoLongerHoldsUpTheHandover(boolean closesSession) throws Exception {
        ConfigurableApplicationContext context = runLeader(fenced());
        Ledger ledger = context.getBean(Ledger.class);
        rival(path);

        assertThatThrownBy(() -> ledger.anyone("caller", () -> {
                    ledger.lead("joined", () -> {});
                    context.getBean(Candidacy.class).resign();
                    journal.await("rival leads");
                    if (closesSession) { // the servers then cannot be queried
                        context.getBean(ElectionSession.class).close();
                    }
                }))
                .isInstanceOf(FencedException.class);

        assertThat(entries()).isEmpty();
    }

    @Test
    void rejectedInnerTransaction_leavesTheSuspendedOneIntact() throws Exception {
        ConfigurableApplicationContext context = runLeader(fenced());
        Ledger ledger = context.getBean(Ledger.class);
        pretendALaterLeader(path);

        ledger.anyone(
                "outer",
                () -> assertThatThrownBy(() -> ledger.leadSeparately("inner")).isInstanceOf(FencedException.class));

        assertThat(entries()).containsExactly("outer");
    }

    static class Tenants {
        static final ThreadLocal<String> CURRENT = new ThreadLocal<>();

        @Bean
        static DataSource dataSource(@Value("${url}") String url, @Value("${other}") String other) {
            AbstractRoutingDataSource routing = new AbstractRoutingDataSource() {
                @Override
                protected Object determineCurrentLookupKey() {
                    return CURRENT.get();
                }
            };
            routing.setDefaultTargetDataSource(new DriverManagerDataSource(other));
            routing.setTargetDataSources(Map.of("own", new DriverManagerDataSource(url)));
            routing.afterPropertiesSet();
            return new LazyConnectionDataSourceProxy(routing);
        }

        @Bean
        static JdbcTransactionManager transactionManager(DataSource source) {
            return new JdbcTransactionManager(source);
        }
    }

    @Test
    void tenantThatIsChosenInsideTheTransaction_getsItsRow() throws Exception {
        ConfigurableApplicationContext context = runLeader(application(Tenants.class, Guarded.class)
                .properties("url=" + url, "other=" + database.url(database.createDatabase())));
        TransactionTemplate template = new TransactionTemplate(context.getBean(JdbcTransactionManager.class));

        context.getBean(Guarded.class)
                .run(() -> template.executeWithoutResult(status -> {
                    Tenants.CURRENT.set("own");
                    try {
                        new JdbcTemplate(context.getBean(DataSource.class)).update("INSERT INTO entry VALUES ('a')");
                    } finally {
                        Tenants.CURRENT.remove();
                    }
                }));

        assertThat(entries()).containsExactly("a");
    }

    @Test
    void stuckLeader_isReplaced_andItsTransactionRollsBack() throws Exception {
        ConfigurableApplicationContext first =
                runLeader(fenced().properties("matriarch.candidate.abandon-after=200ms"));
        ConfigurableApplicationContext second = run(fenced());
        awaitCandidates(path, 2);
        CompletableFuture<Void> stuck =
                inThread(() -> first.getBean(Ledger.class).lead("a", () -> {
                    journal.add("written");
                    journal.hang();
                }));
        journal.await("written");

        first.getBean(Candidacy.class).resign(Duration.ofDays(1));
        awaitLeadership(second.getBean(Candidacy.class));
        second.getBean(Ledger.class).lead("a", () -> {});
        journal.release();

        assertThatThrownBy(stuck::join).hasCauseInstanceOf(FencedException.class);
        assertThat(entries()).containsExactly("a");
    }

    @Test
    void shutdown_letsAFencedCallFinish_andNamesItsReason() throws Exception {
        ConfigurableApplicationContext context = runLeader(fenced());
        Leadership leadership = awaitLeadership(context.getBean(Candidacy.class));
        Election election =
                context.getBean(Elections.class).find(Elections.DEFAULT).orElseThrow();
        Ledger ledger = context.getBean(Ledger.class);
        CompletableFuture<Void> call = inThread(() -> ledger.lead("a", () -> {
            journal.add("written");
            journal.hang();
        }));
        journal.await("written");

        CompletableFuture<Void> closed = inThread(context::close);
        eventually(() -> assertThat(election.admitsCalls()).isFalse());
        assertStillHeld(leadership);
        assertThat(leadership.isCurrent()).isTrue();
        journal.release();

        CompletableFuture.allOf(call, closed).join();
        assertThat(entries()).containsExactly("a");
        assertThat(leadership.endReason()).contains(EndReason.CLOSED);
    }

    @Test
    void leaderThatIsCutOffFromTheDatabase_stepsDown_andReturns() throws Exception {
        try (ClientProxy link = ClientProxy.raw(database.port())) {
            String viaLink = url.replace(":" + database.port() + "/", ":" + link.port() + "/");
            ConfigurableApplicationContext cutOff = runLeader(fenced().properties(
                            "url=" + viaLink,
                            "matriarch.candidate.step-down-when=database-unreachable",
                            "matriarch.candidate.abandon-after=200ms"));
            Ledger ledger = cutOff.getBean(Ledger.class);
            ConfigurableApplicationContext next = run(fenced());
            awaitCandidates(path, 2);

            CompletableFuture<Void> stuck = inThread(() -> ledger.lead("a", link::dropTraffic));

            awaitLeadership(next.getBean(Candidacy.class));
            next.getBean(Ledger.class).lead("a", () -> {});
            link.heal();
            link.breakConnections();
            assertThatThrownBy(stuck::join).hasCauseInstanceOf(FencedException.class);
            awaitCandidates(path, 2);
        }
    }

    static class Report {
        @Autowired
        Ledger ledger;

        @ScheduledOnce(name = "report", every = "200ms")
        public void run() {
            ledger.separately("report");
        }
    }

    @Test
    void job_isFencedByItsOwnElection() throws Exception {
        pretendALaterLeader(path + "-jobs/report/instances");
        run(fenced(Report.class));
        eventually(() -> assertThat(warnings().toString()).contains("later leader"));
        assertThat(entries()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void callersTransaction_commits_alsoIfItIsOlderThanTheLeadership(Isolation isolation) throws Exception {
        if (kind == DatabaseKind.MARIADB) {
            url += "&sessionVariables=innodb_snapshot_isolation=ON";
        }
        ConfigurableApplicationContext context = runLeader(fenced());
        Ledger ledger = context.getBean(Ledger.class);
        Candidacy candidacy = context.getBean(Candidacy.class);
        long formerToken = awaitLeadership(candidacy).fencingToken();
        ledger.lead("a", () -> {});
        TransactionTemplate caller = new TransactionTemplate(context.getBean(JdbcTransactionManager.class));
        caller.setIsolationLevel(isolation.value());

        caller.executeWithoutResult(status -> {
            ledger.read();
            candidacy.resign(Duration.ZERO);
            eventually(() -> assertThat(context.getBean(Guarded.class).leadership())
                    .hasValueSatisfying(
                            later -> assertThat(later.fencingToken()).isGreaterThan(formerToken)));
            ledger.lead("b", () -> {});
        });

        assertThat(entries()).containsExactly("a", "b");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void firstTransaction_needsNoSecondConnection(boolean isJoined) throws Exception {
        Ledger ledger = runLeader(fenced().properties("connections=1")).getBean(Ledger.class);
        if (isJoined) {
            ledger.anyone("caller", () -> ledger.lead("a", () -> {}));
        } else {
            ledger.lead("a", () -> {});
        }
        assertThat(entries()).contains("a");
    }

    @Test
    void setupOfAnotherListener_lastsForTheFirstTransaction() throws Exception {
        ConfigurableApplicationContext context = runLeader(fenced());
        JdbcTransactionManager manager = context.getBean(JdbcTransactionManager.class);
        List<TransactionExecutionListener> listeners = new ArrayList<>(manager.getTransactionExecutionListeners());
        listeners.add(0, new TransactionExecutionListener() {
            @Override
            public void afterBegin(TransactionExecution transaction, Throwable failure) {
                new JdbcTemplate(manager.getDataSource()).update("INSERT INTO entry VALUES ('setup')");
            }
        });
        manager.setTransactionExecutionListeners(listeners);

        context.getBean(Ledger.class).lead("a", () -> {});

        assertThat(entries()).containsExactly("a", "setup");
    }

    /** A transaction manager without a database. */
    static class Recording extends AbstractPlatformTransactionManager {
        private static final long serialVersionUID = 1;

        @Autowired
        transient Journal journal;

        @Override
        protected Object doGetTransaction() {
            return this;
        }

        @Override
        protected void doBegin(Object transaction, TransactionDefinition definition) {}

        @Override
        protected void doCommit(DefaultTransactionStatus status) {
            journal.add("commit");
        }

        @Override
        protected void doRollback(DefaultTransactionStatus status) {
            journal.add("rollback");
        }
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void unsupportedManager_commitsOnlyWithALease(boolean isJoined, boolean isUnsynchronized) throws Exception {
        ConfigurableApplicationContext context = runLeader(application(Recording.class, Guarded.class));
        Recording manager = context.getBean(Recording.class);
        if (isUnsynchronized) {
            manager.setTransactionSynchronization(AbstractPlatformTransactionManager.SYNCHRONIZATION_NEVER);
        }
        TransactionTemplate template = new TransactionTemplate(manager);
        Guarded guarded = context.getBean(Guarded.class);
        Consumer<Runnable> transaction = isJoined
                ? work -> template.executeWithoutResult(status -> guarded.run(work))
                : work -> guarded.run(() -> template.executeWithoutResult(status -> work.run()));

        transaction.accept(() -> {});
        assertThatThrownBy(() -> transaction.accept(() -> {
                    Leadership leadership = CurrentLeadership.get();
                    Throwable unused =
                            catchThrowable(() -> leadership.multi(List.of(Op.delete(leadership.path(), -1))));
                    while (leadership.isCurrent()) {
                        unused = catchThrowable(() -> new CountDownLatch(1).await());
                    }
                }))
                .isInstanceOf(FencedException.class);

        assertThat(journal.entries()).containsExactly("commit", "rollback");
    }

    @Test
    void tableThatCannotBeCreated_failsTheStartupWithTheDdl_unlessTheFenceIsNotNeeded() throws Exception {
        if (kind == DatabaseKind.MARIADB) {
            new JdbcTemplate(new DriverManagerDataSource(url.replace("user=" + DatabaseServer.USER, "user=root")))
                    .execute("REVOKE CREATE ON " + direct.queryForObject("SELECT DATABASE()", String.class) + ".* FROM "
                            + DatabaseServer.OTHER_USER + "@'127.0.0.1'");
        } else {
            direct.execute("REVOKE CREATE ON SCHEMA public FROM PUBLIC");
        }
        url = url.replace("user=" + DatabaseServer.USER, "user=" + DatabaseServer.OTHER_USER);

        assertThat(startupFailure(fenced())).contains("CREATE TABLE", "fence-transactions=false");
        run(application(Database.class).properties("url=" + url)).close();
        runLeader(fenced().properties("matriarch.candidate.fence-transactions=false"))
                .getBean(Ledger.class)
                .lead("a", () -> {});
        assertThat(entries()).containsExactly("a");
    }
}
