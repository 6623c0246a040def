package io.matriarch.candidate;

import com.zaxxer.hikari.HikariDataSource;
import io.matriarch.harness.database.DatabaseKind;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

/**
 * Runs generated, interleaved transactions and returns all that they observe. A lock conflict is an error instead of a wait, so the same
 * seed gives the same transcript, unless a fence changes something.
 */
final class FenceComparison implements AutoCloseable {
    private static final int CLIENTS = 3;

    enum Pool {
        DEFAULT,
        /** The statement that sets the schema is still uncommitted when a new connection is first used. */
        NO_AUTO_COMMIT_WITH_SCHEMA,
        /** Every connection comes with a transaction in progress, as from a wrapper that selects a tenant. */
        SETUP_AT_CHECKOUT
    }

    enum Isolation {
        READ_UNCOMMITTED(Connection.TRANSACTION_READ_UNCOMMITTED),
        READ_COMMITTED(Connection.TRANSACTION_READ_COMMITTED),
        REPEATABLE_READ(Connection.TRANSACTION_REPEATABLE_READ),
        SERIALIZABLE(Connection.TRANSACTION_SERIALIZABLE);

        final int code;

        Isolation(int code) {
            this.code = code;
        }
    }

    private interface Step {
        Object apply(Connection connection) throws SQLException;
    }

    private record Action(String name, Step step) {}

    private static final class Rollback extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private final boolean isPostgresql;
    private final String url;
    private final String otherSchema;
    private final Pool kindOfPool;
    private final HikariDataSource pool;
    private final SqlFence fence;
    private final List<String> transcript = new ArrayList<>();

    /** Both schemas have a table {@code cell (id, n)}. In PostgreSQL, the user is a member of the role {@code tenant_role}. */
    FenceComparison(
            DatabaseKind kind, String url, String otherSchema, Pool kindOfPool, Isolation isolation, boolean isFenced) {
        this.isPostgresql = kind == DatabaseKind.POSTGRESQL;
        this.url = url;
        this.otherSchema = otherSchema;
        this.kindOfPool = kindOfPool;
        pool = new HikariDataSource() {
            @Override
            public Connection getConnection() throws SQLException {
                Connection connection = super.getConnection();
                if (kindOfPool == Pool.SETUP_AT_CHECKOUT) {
                    execute(connection, isPostgresql ? "SET LOCAL search_path = " + otherSchema : "SET @tenant = 7");
                }
                return connection;
            }
        };
        pool.setJdbcUrl(url
                + (isPostgresql
                        ? "&options=-c%20lock_timeout=10"
                        : "&sessionVariables=innodb_lock_wait_timeout=0,lock_wait_timeout=0"));
        pool.setMaximumPoolSize(CLIENTS);
        pool.setTransactionIsolation("TRANSACTION_" + isolation);
        pool.setAutoCommit(kindOfPool == Pool.DEFAULT);
        if (kindOfPool == Pool.NO_AUTO_COMMIT_WITH_SCHEMA && isPostgresql) {
            pool.setSchema(otherSchema);
        } else if (kindOfPool == Pool.NO_AUTO_COMMIT_WITH_SCHEMA) {
            pool.setCatalog(otherSchema);
        }
        fence = isFenced ? new SqlFence(pool) : null;
    }

    /** Each round has a new leader, so that takeovers are compared too. */
    List<String> run(long seed, int rounds, long firstToken) throws Exception {
        Random random = new Random(seed);
        try (Connection direct = DriverManager.getConnection(url)) {
            for (String table : List.of("cell", otherSchema + ".cell")) {
                execute(direct, "DELETE FROM " + table);
                execute(direct, "INSERT INTO " + table + " VALUES (0, 0), (1, 0), (2, 0)");
            }
            for (int round = 0; round < rounds; round++) {
                interleave(random, new SqlFenceFixture.Oblivious(firstToken + round), round == 0);
                transcript.add("committed " + execute(direct, "SELECT n FROM cell ORDER BY id")
                        + execute(direct, "SELECT n FROM " + otherSchema + ".cell ORDER BY id"));
            }
        }
        return transcript;
    }

    /** The first round commits on every connection, because a rollback would undo the pool's schema even without a fence. */
    private void interleave(Random random, Leadership leadership, boolean isFirst) throws Exception {
        List<Client> clients = new ArrayList<>();
        for (int id = 0; id < CLIENTS; id++) {
            Client client = new Client(id, leadership, isFirst || random.nextInt(5) > 0);
            client.actions.addAll(isFirst ? List.of(sql("UPDATE cell SET n = 1 WHERE id = " + id)) : generate(random));
            clients.add(client);
        }
        while (!clients.isEmpty()) {
            Client client = clients.get(isFirst ? 0 : random.nextInt(clients.size()));
            if (!client.step()) {
                clients.remove(client);
            }
        }
    }

    private List<Action> generate(Random random) {
        List<Action> actions = new ArrayList<>();
        Isolation level = Isolation.values()[random.nextInt(Isolation.values().length)];
        switch (random.nextInt(8)) {
            case 0 ->
                actions.add(
                        sql("SET TRANSACTION ISOLATION LEVEL " + level.name().replace('_', ' ')));
            case 1 -> actions.add(sql("SET TRANSACTION READ ONLY"));
            case 2 -> {
                if (kindOfPool != Pool.SETUP_AT_CHECKOUT) {
                    actions.add(new Action("set " + level, connection -> {
                        connection.setTransactionIsolation(level.code);
                        return connection.getTransactionIsolation();
                    }));
                }
            }
            default -> {}
        }
        for (int count = random.nextInt(5); count > 0; count--) {
            int id = random.nextInt(3);
            List<String> choices = new ArrayList<>(List.of(
                    "SELECT n FROM cell WHERE id = " + id,
                    "SELECT n FROM cell WHERE id = " + id + " FOR UPDATE",
                    "UPDATE cell SET n = n + " + random.nextInt(1000) + " WHERE id = " + id,
                    "UPDATE cell SET n = n + 1 WHERE id = " + id,
                    "SAVEPOINT own"));
            choices.addAll(
                    isPostgresql
                            ? List.of(
                                    "LOCK TABLE cell IN ROW SHARE MODE",
                                    "SET LOCAL search_path = " + otherSchema,
                                    "SET LOCAL ROLE tenant_role",
                                    "SELECT current_schema() || current_user || current_setting('transaction_isolation')")
                            : List.of("SELECT CONCAT(DATABASE(), @@in_transaction)"));
            actions.add(sql(choices.get(random.nextInt(choices.size()))));
        }
        actions.add(sql("SELECT n FROM cell WHERE id = " + random.nextInt(3)));
        return actions;
    }

    private static Action sql(String text) {
        return new Action(text, connection -> execute(connection, text));
    }

    private static Object execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            if (!statement.execute(sql)) {
                return statement.getUpdateCount();
            }
            List<String> values = new ArrayList<>();
            try (ResultSet rows = statement.getResultSet()) {
                while (rows.next()) {
                    values.add(rows.getString(1));
                }
            }
            return values;
        }
    }

    /** One transaction. Its thread lends the connection to the test's thread, and then commits or rolls back. */
    private final class Client {
        final Deque<Action> actions = new ArrayDeque<>();
        private final int id;
        private final boolean commits;
        private final CompletableFuture<Connection> begun = new CompletableFuture<>();
        private final CompletableFuture<Void> finished = new CompletableFuture<>();
        private final CompletableFuture<String> outcome = new CompletableFuture<>();

        Client(int id, Leadership leadership, boolean commits) throws Exception {
            this.id = id;
            this.commits = commits;
            new Thread(() -> {
                        try {
                            transact(leadership);
                            outcome.complete("commit");
                        } catch (SQLException | RuntimeException e) {
                            begun.completeExceptionally(e);
                            outcome.complete(describe(e));
                        }
                    })
                    .start();
            begun.get();
        }

        private void transact(Leadership leadership) throws SQLException {
            if (fence != null) {
                fence.run(leadership, this::lend);
                return;
            }
            try (Connection connection = pool.getConnection()) {
                connection.setAutoCommit(false);
                try {
                    lend(connection);
                    connection.commit();
                } catch (SQLException | RuntimeException e) {
                    connection.rollback();
                    throw e;
                }
            }
        }

        private void lend(Connection connection) {
            begun.complete(connection);
            finished.join();
            if (!commits) {
                throw new Rollback();
            }
        }

        /** Returns false when the transaction has ended. */
        boolean step() throws Exception {
            Action action = actions.poll();
            if (action == null) {
                finished.complete(null);
                transcript.add(id + " ends: " + outcome.get());
                return false;
            }
            Object result;
            try {
                result = action.step().apply(begun.get());
            } catch (SQLException e) {
                result = describe(e);
            }
            transcript.add(id + " " + action.name() + ": " + result);
            return true;
        }
    }

    private static String describe(Exception e) {
        return e instanceof SQLException failure
                ? String.format(Locale.ROOT, "error %s %d", failure.getSQLState(), failure.getErrorCode())
                : e.toString();
    }

    @Override
    public void close() {
        pool.close();
    }
}
