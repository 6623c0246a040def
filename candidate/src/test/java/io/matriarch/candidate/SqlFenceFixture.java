package io.matriarch.candidate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.matriarch.harness.database.DatabaseKind;
import io.matriarch.harness.database.DatabaseServer;
import io.matriarch.harness.proxy.ClientProxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.zookeeper.Op;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The tests that {@link SqlFence} passes on each database, with a connection pool and a user without privileges. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
abstract class SqlFenceFixture extends TwoSessions {
    private final DatabaseKind kind;
    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private DatabaseServer database;
    private String name;
    private HikariDataSource pool;
    private SqlFence fence;

    /** A leader that does not know that it has been replaced, as after a pause of its clock. */
    record Oblivious(String chroot, String path, long fencingToken) implements Leadership {
        Oblivious(long fencingToken) {
            this("", "/outbox/candidate", fencingToken);
        }

        @Override
        public long sessionId() {
            return 1;
        }

        @Override
        public long term() {
            return 0;
        }

        @Override
        public boolean isCurrent() {
            return true;
        }

        @Override
        public Duration remaining() {
            return Duration.ofDays(1);
        }

        @Override
        public Duration timeToStop() {
            return remaining();
        }
    }

    SqlFenceFixture(DatabaseKind kind) {
        this.kind = kind;
    }

    @BeforeAll
    void startDatabase() throws Exception {
        assumeTrue(kind.isInstalled(), kind::requirement);
        database = new DatabaseServer(kind);
    }

    @AfterAll
    void stopDatabase() {
        if (database != null) {
            database.close();
        }
    }

    @BeforeEach
    void createTables() throws Exception {
        name = database.createDatabase();
        pool = pool(database.url(name));
        fence = new SqlFence(pool);
        execute("CREATE TABLE account (id int PRIMARY KEY, owner bigint)");
        execute("INSERT INTO account VALUES (1, 0), (2, 0), (3, 0), (4, 0)");
    }

    @AfterEach
    void closeResources() throws Exception {
        while (!resources.isEmpty()) {
            resources.pop().close();
        }
    }

    private HikariDataSource pool(String url) {
        HikariDataSource source = new HikariDataSource();
        source.setJdbcUrl(url);
        source.setMaximumPoolSize(4);
        source.setMinimumIdle(0);
        resources.push(source);
        return source;
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection = pool.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private void administer(String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(database.url(name, "root", database.port()));
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static void assign(Connection connection, int account, long owner) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.executeUpdate("UPDATE account SET owner = " + owner + " WHERE id = " + account);
        }
    }

    private List<Long> owners() throws SQLException {
        try (Connection connection = pool.getConnection();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT owner FROM account ORDER BY id")) {
            List<Long> owners = new ArrayList<>();
            while (rows.next()) {
                owners.add(rows.getLong(1));
            }
            return owners;
        }
    }

    private static <T> Future<T> inThread(Callable<T> task) {
        FutureTask<T> result = new FutureTask<>(task);
        new Thread(result).start();
        return result;
    }

    private interface Transaction {
        boolean call(SqlFence.Query<Boolean, InterruptedException> work) throws Exception;
    }

    /** A transaction that has changed an account, and waits before its commit. */
    private final class Paused {
        private final CountDownLatch resumed = new CountDownLatch(1);
        private final Future<Boolean> outcome;

        Paused(SqlFence through, Leadership leadership, int account) throws InterruptedException {
            this(work -> through.call(leadership, work), account, leadership.fencingToken());
        }

        Paused(Transaction transaction, int account, long owner) throws InterruptedException {
            CountDownLatch written = new CountDownLatch(1);
            resources.push(resumed::countDown);
            outcome = inThread(() -> {
                try {
                    return transaction.call(connection -> {
                        assign(connection, account, owner);
                        written.countDown();
                        resumed.await();
                        return true;
                    });
                } finally {
                    written.countDown(); // a failure must not hang the test
                }
            });
            written.await();
        }

        boolean resume() throws Exception {
            resumed.countDown();
            return outcome.get();
        }
    }

    /** {@code -Dfence.seed} and {@code -Dfence.rounds} select a longer run. */
    @ParameterizedTest
    @EnumSource
    void generatedTransactions_observeTheSameWithAndWithoutTheFence(FenceComparison.Pool settings) throws Exception {
        fence.createTable();
        String other = "tenant";
        if (kind == DatabaseKind.POSTGRESQL) {
            administer("DO $$ BEGIN CREATE ROLE tenant_role ROLE " + DatabaseServer.USER
                    + "; EXCEPTION WHEN duplicate_object THEN END $$");
            execute("CREATE SCHEMA tenant; GRANT USAGE ON SCHEMA tenant TO tenant_role");
        } else {
            other = database.createDatabase();
        }
        for (String table : List.of("cell", other + ".cell")) {
            execute("CREATE TABLE " + table + " (id int PRIMARY KEY, n int)"
                    + (kind == DatabaseKind.POSTGRESQL
                            ? " WITH (autovacuum_enabled = false); GRANT ALL ON " + table + " TO tenant_role"
                            : ""));
        }
        long seed = Long.getLong("fence.seed", 1);
        int rounds = Integer.getInteger("fence.rounds", 25);
        for (FenceComparison.Isolation isolation : FenceComparison.Isolation.values()) {
            List<List<String>> transcripts = new ArrayList<>();
            for (boolean isFenced : List.of(false, true)) {
                try (FenceComparison run =
                        new FenceComparison(kind, database.url(name), other, settings, isolation, isFenced)) {
                    transcripts.add(run.run(seed + isolation.ordinal(), rounds, (long) rounds * isolation.ordinal()));
                }
            }
            assertThat(transcripts.get(0)).anyMatch(line -> line.contains("error"));
            assertEquals(
                    String.join("\n", transcripts.get(0)),
                    String.join("\n", transcripts.get(1)),
                    isolation + ", seed " + seed);
        }
    }

    @Test
    void earlierLeader_isRejected_evenIfTheLaterOneRolledBack() throws Exception {
        Leadership earlier = new Oblivious(7);
        fence.run(earlier, connection -> assign(connection, 1, 7));
        assertThatThrownBy(() -> fence.run(new Oblivious(Long.MAX_VALUE), connection -> {
                    assign(connection, 2, 8);
                    throw new InterruptedException();
                }))
                .isInstanceOf(InterruptedException.class);

        assertThatThrownBy(() -> fence.run(earlier, connection -> assign(connection, 3, 7)))
                .isInstanceOf(FencedException.class)
                .hasMessageContainingAll("/outbox", "7", String.valueOf(Long.MAX_VALUE));
        AtomicBoolean hasRun = new AtomicBoolean();
        for (Leadership stale : List.of(earlier, new Oblivious(6))) {
            assertThatThrownBy(() -> fence.run(stale, connection -> hasRun.set(true)))
                    .isInstanceOf(FencedException.class);
        }
        assertThat(hasRun).isFalse();
        assertThat(owners()).containsExactly(7L, 0L, 0L, 0L);
    }

    @Test
    void storedRow_staysWithTheFirstChroot_andOtherChrootsAreIndependent() throws Exception {
        fence.createTable();
        execute("INSERT INTO matriarch_fence VALUES ('/outbox', 50)");
        assertThatThrownBy(() -> fence.run(new Oblivious("/a", "/outbox/candidate", 49), connection -> {}))
                .isInstanceOf(FencedException.class);

        Paused first = new Paused(fence, new Oblivious("/a", "/outbox/candidate", 51), 1);
        Paused second = new Paused(fence, new Oblivious("/b", "/outbox/candidate", 3), 2);
        fence.run(new Oblivious(2), connection -> assign(connection, 3, 2));

        assertThat(first.resume() && second.resume()).isTrue();
        assertThat(owners()).containsExactly(51L, 3L, 2L, 0L);
    }

    @Test
    void pausedLeaderWithADefaultRole_losesItsLocks() throws Exception {
        String role = "owner_of_" + name;
        administer("CREATE ROLE " + role);
        if (kind == DatabaseKind.POSTGRESQL) {
            administer("GRANT " + role + " TO " + DatabaseServer.USER);
            administer("ALTER ROLE " + DatabaseServer.USER + " IN DATABASE " + name + " SET role = " + role);
            execute("GRANT ALL ON SCHEMA public TO " + role + "; GRANT ALL ON account TO " + role);
        } else {
            administer("GRANT " + role + " TO " + DatabaseServer.USER + "@'127.0.0.1'");
            execute("SET DEFAULT ROLE " + role);
        }
        SqlFence withRole = new SqlFence(pool(database.url(name)));
        withRole.createTable();
        Paused former = new Paused(withRole, new Oblivious(7), 1);

        withRole.run(new Oblivious(8), connection -> assign(connection, 1, 8));

        assertThatThrownBy(former::resume).hasCauseInstanceOf(SQLException.class);
        assertThat(owners()).containsExactly(8L, 0L, 0L, 0L);
    }

    /** The deletion bypasses the lease, so only the fence can stop the former holder. */
    @Test
    void formerLockHolder_losesItsRowLocks_andCannotCommit() throws Exception {
        try (HeldLock former = one.lock("/locks/17").acquire()) {
            Paused paused = new Paused(work -> fence.call(former, work), 1, 1);
            Paused parallel = new Paused(work -> new SqlFence(pool).call(former, work), 2, 1);
            assertThat(parallel.resume()).isTrue();
            former.exclusiveLeadership().multi(List.of(Op.delete(former.guard().getPath(), -1)));

            try (HeldLock later = two.lock("/locks/17").acquire()) {
                fence.run(later, connection -> assign(connection, 1, 2));
            }

            assertThatThrownBy(paused::resume).isInstanceOf(ExecutionException.class);
            assertThatThrownBy(() -> fence.run(former, connection -> assign(connection, 3, 1)))
                    .isInstanceOf(FencedException.class);
        }
        assertThat(owners()).containsExactly(2L, 1L, 0L, 0L);
    }

    @Test
    void locks_leaveNoRows_andOnlyHeldExclusiveOnesAreAccepted() throws Exception {
        fence.createTable();
        HeldLock released = null;
        for (int account = 1; account <= 4; account++) {
            int id = account;
            try (HeldLock lock = one.readWriteLock("/locks/" + id).writeLock().acquire()) {
                fence.run(lock, connection -> assign(connection, id, 1));
                released = lock;
            }
        }
        HeldLock last = released;
        assertThatThrownBy(() -> fence.run(last, connection -> assign(connection, 1, 2)))
                .isInstanceOf(FencedException.class);
        try (HeldLock reader = one.readWriteLock("/locks/1").readLock().acquire();
                HeldLock permit = one.semaphore("/permits", 2)
                        .tryAcquire(Duration.ofDays(1))
                        .orElseThrow()) {
            for (HeldLock shared : List.of(reader, permit)) {
                assertThatIllegalArgumentException().isThrownBy(() -> fence.run(shared, connection -> {}));
            }
        }
        assertThat(owners()).containsOnly(1L);
        try (Connection connection = pool.getConnection();
                Statement statement = connection.createStatement()) {
            assertThat(statement.executeQuery("SELECT 1 FROM matriarch_fence").next())
                    .isFalse();
        }
    }

    @Test
    void pausedLeader_losesItsLocks_andCannotCommit() throws Exception {
        Paused first = new Paused(fence, new Oblivious(7), 1);
        Paused second = new Paused(fence, new Oblivious(7), 2);
        Paused otherElection = new Paused(fence, new Oblivious("", "/Outbox/candidate", 3), 3);

        new SqlFence(pool(database.url(name))).run(new Oblivious(8), connection -> assign(connection, 1, 8));

        assertThatThrownBy(first::resume).hasCauseInstanceOf(SQLException.class);
        assertThatThrownBy(second::resume).hasCauseInstanceOf(SQLException.class);
        assertThat(otherElection.resume()).isTrue();
        assertThat(owners()).containsExactly(8L, 0L, 3L, 0L);
    }

    @Test
    void takeover_sparesAConnectionThatHasReturnedToItsPool() throws Exception {
        HikariDataSource single = pool(database.url(name));
        single.setMaximumPoolSize(1);
        new SqlFence(single).run(new Oblivious(7), connection -> assign(connection, 1, 7));
        new Paused(fence, new Oblivious(7), 2);
        try (Connection unrelated = single.getConnection()) {
            fence.run(new Oblivious(8), connection -> assign(connection, 2, 8));
            assign(unrelated, 3, 1);
        }
        assertThat(owners()).containsExactly(7L, 8L, 1L, 0L);
    }

    /** MariaDB hides the former leader's connection from another user, so that transaction fails at its commit. */
    @Test
    void successorWithAnotherUser_neverBeginsBeforeACommitOfTheFormerLeader() throws Exception {
        Paused former = new Paused(fence, new Oblivious(7), 1);
        SqlFence other = new SqlFence(pool(database.url(name, DatabaseServer.OTHER_USER, database.port())));

        if (kind == DatabaseKind.POSTGRESQL) {
            assertThatThrownBy(() -> other.run(new Oblivious(8), connection -> assign(connection, 2, 8)))
                    .isInstanceOf(SQLTransientException.class)
                    .hasMessageContainingAll("/outbox", "same user");
            assertThat(former.resume()).isTrue();
        }
        other.run(new Oblivious(8), connection -> assign(connection, 2, 8));
        if (kind == DatabaseKind.MARIADB) {
            assertThatThrownBy(former::resume).hasCauseInstanceOf(FencedException.class);
        }
        assertThat(owners()).containsExactly(kind == DatabaseKind.POSTGRESQL ? 7L : 0L, 8L, 0L, 0L);
    }

    @Test
    void firstTransactionsOfALeader_runInParallel_andSpareEachOther() throws Exception {
        SqlFence former = new SqlFence(pool(database.url(name)));
        for (long token = 10; token < 50; token += 2) {
            Paused paused = token == 10 ? null : new Paused(former, new Oblivious(token - 1), 1);
            Leadership leadership = new Oblivious(token);
            CyclicBarrier inside = new CyclicBarrier(4);
            List<Future<Integer>> all = new ArrayList<>();
            for (int account : List.of(1, 2, 3, 4)) {
                all.add(inThread(() -> fence.call(leadership, connection -> {
                    assign(connection, account, leadership.fencingToken());
                    return inside.await();
                })));
            }
            for (Future<Integer> one : all) {
                one.get();
            }
            if (paused != null) {
                assertThatThrownBy(paused::resume).hasCauseInstanceOf(SQLException.class);
            }
            assertThat(owners()).containsOnly(token);
        }
    }

    @Test
    void workThatCommitsByItself_isCheckedAgainAtTheEnd() throws Exception {
        assertThatThrownBy(() -> fence.run(new Oblivious(7), connection -> {
                    connection.commit();
                    fence.run(new Oblivious(8), later -> assign(later, 1, 8));
                    assign(connection, 1, 7);
                }))
                .isInstanceOf(kind == DatabaseKind.POSTGRESQL ? FencedException.class : SQLException.class);
        assertThat(owners()).containsExactly(8L, 0L, 0L, 0L);
    }

    @Test
    void tableThatTheUserCannotCreate_isNamedWithItsDdl() throws Exception {
        String user = "restricted_" + name + (kind == DatabaseKind.MARIADB ? "@'127.0.0.1'" : "");
        administer("CREATE USER " + user);
        administer("GRANT SELECT, UPDATE ON account TO " + user);
        if (kind == DatabaseKind.POSTGRESQL) {
            execute("REVOKE CREATE ON SCHEMA public FROM PUBLIC");
        }
        SqlFence other = new SqlFence(pool(database.url(name, "restricted_" + name, database.port())));
        String message = catchThrowable(() -> other.run(new Oblivious(7), connection -> {}))
                .getMessage();

        for (String statement :
                message.substring(message.indexOf("CREATE TABLE")).strip().split(";", 0)) {
            administer(statement);
        }
        other.run(new Oblivious(7), connection -> assign(connection, 1, 7));
        assertThat(owners()).containsExactly(7L, 0L, 0L, 0L);
    }

    @Test
    void transactionInProgress_finishesAfterAResignation_butNoOtherBegins() throws Exception {
        Candidacy candidacy = one.candidacy("/outbox").start();
        Leadership leadership = candidacy.nextLeadership().get();
        fence.run(leadership, connection -> {
            candidacy.resign();
            assign(connection, 1, 1);
        });
        assertThatThrownBy(() -> fence.run(leadership, connection -> assign(connection, 2, 1)))
                .isInstanceOf(FencedException.class)
                .hasMessageContaining("RESIGNED");
        assertThat(owners()).containsExactly(1L, 0L, 0L, 0L);
    }

    @Test
    void leaderThatIsCutOffFromTheDatabase_isReleasedFromItsRead_andReplaced() throws Exception {
        try (ClientProxy path = ClientProxy.raw(database.port())) {
            // MariaDB's driver cannot abort a read while its server is unreachable.
            String timeout = kind == DatabaseKind.MARIADB ? "&connectTimeout=5000&socketTimeout=10000" : "";
            SqlFence cutOff = new SqlFence(pool(database.url(name, DatabaseServer.USER, path.port()) + timeout));
            Candidacy former = one.candidacy("/outbox").start();
            Leadership held = former.nextLeadership().get();
            Future<Boolean> stuck = inThread(() -> cutOff.call(held, connection -> {
                assign(connection, 1, 1);
                path.dropTraffic();
                former.resign(Duration.ofDays(1));
                assign(connection, 2, 1);
                return true;
            }));

            fence.run(two.candidacy("/outbox").start().nextLeadership().get(), connection -> assign(connection, 1, 2));

            assertThatThrownBy(stuck::get).hasCauseInstanceOf(FencedException.class);
            assertThat(owners()).containsExactly(2L, 0L, 0L, 0L);
        }
    }
}
