package io.matriarch.harness.database;

import io.matriarch.harness.await.Await;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** A database server on a free loopback port, with its default isolation level. The caller provides the JDBC driver. */
public final class DatabaseServer implements AutoCloseable {
    /** Two users without any privilege for the whole server. Both may use every table of the databases that tests create. */
    public static final String USER = "app";

    public static final String OTHER_USER = "other";

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final DatabaseKind kind;
    private final Path directory;
    private final int port = FreePorts.next();
    private final AtomicInteger databases = new AtomicInteger();
    private final ChildProcess process;

    /** Starts a server, and waits until it accepts connections. */
    public DatabaseServer(DatabaseKind kind) throws IOException, SQLException {
        this.kind = kind;
        Path program = kind.server().orElseThrow(() -> new IllegalStateException(kind.requirement()));
        directory = Files.createTempDirectory("matriarch-database");
        process = (kind == DatabaseKind.POSTGRESQL ? preparePostgresql(program) : prepareMariadb(program))
                .outputTo(directory.resolve("server.log"))
                .start();
        if (!Await.isTrueWithin(TIMEOUT, () -> !process.isAlive() || isReady()) || !process.isAlive()) {
            String log = process.output();
            close();
            throw new IllegalStateException(kind + " did not start: " + log);
        }
        for (String user : List.of(USER, OTHER_USER)) {
            administer("", "CREATE USER " + user + (kind == DatabaseKind.POSTGRESQL ? "" : "@'127.0.0.1'"));
        }
    }

    /** PostgreSQL refuses to run as root. */
    private ProcessCommand preparePostgresql(Path program) throws IOException {
        List<String> asUser = List.of();
        if ("root".equals(System.getProperty("user.name"))) {
            Files.setOwner(
                    directory,
                    directory.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody"));
            asUser = List.of("setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups");
        }
        String data = directory.resolve("data").toString();
        initialize(ProcessCommand.of(program.resolveSibling("initdb").toString())
                .arguments("-D", data, "-U", "root", "-A", "trust", "-E", "UTF8", "--no-locale", "--no-sync")
                .wrappedIn(asUser));
        return ProcessCommand.of(program.toString())
                .arguments("-D", data, "-h", "127.0.0.1", "-p", String.valueOf(port), "-k", "", "-F")
                .in(directory)
                .wrappedIn(asUser);
    }

    private ProcessCommand prepareMariadb(Path program) {
        List<String> options = List.of(
                "--no-defaults",
                "--datadir=" + directory.resolve("data"),
                "--user=" + System.getProperty("user.name"),
                "--skip-name-resolve",
                "--innodb-log-file-size=8M",
                "--innodb-flush-log-at-trx-commit=2");
        initialize(ProcessCommand.of("/usr/bin/mariadb-install-db")
                .arguments(options)
                .arguments("--auth-root-authentication-method=normal", "--skip-test-db"));
        return ProcessCommand.of(program.toString())
                .arguments(options)
                .arguments("--bind-address=127.0.0.1", "--port=" + port, "--socket=" + directory.resolve("socket"));
    }

    private void initialize(ProcessCommand command) {
        try (ChildProcess setup =
                command.in(directory).outputTo(directory.resolve("setup.log")).start()) {
            if (setup.awaitExit(TIMEOUT) != 0) {
                throw new IllegalStateException(command + " failed: " + setup.output());
            }
        }
    }

    private boolean isReady() {
        try {
            administer("", "SELECT 1");
            return true;
        } catch (SQLException e) {
            return false;
        }
    }

    private void administer(String database, String... statements) throws SQLException {
        String name = database.isEmpty() && kind == DatabaseKind.POSTGRESQL ? "postgres" : database;
        try (Connection connection = DriverManager.getConnection(url(name, "root", port));
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    /** Creates an empty database, and returns its name. */
    public String createDatabase() throws SQLException {
        String name = "db" + databases.incrementAndGet();
        if (kind == DatabaseKind.POSTGRESQL) {
            administer("", "CREATE DATABASE " + name + " OWNER " + USER);
            administer(name, "ALTER DEFAULT PRIVILEGES FOR ROLE " + USER + " GRANT ALL ON TABLES TO " + OTHER_USER);
        } else {
            administer(
                    "",
                    "CREATE DATABASE " + name,
                    "GRANT ALL ON " + name + ".* TO " + USER + "@'127.0.0.1', " + OTHER_USER + "@'127.0.0.1'");
        }
        return name;
    }

    public int port() {
        return port;
    }

    public String url(String database) {
        return url(database, USER, port);
    }

    /** Returns the JDBC URL through {@code viaPort}, which is the server's port or that of a proxy. */
    public String url(String database, String user, int viaPort) {
        return "jdbc:" + kind.name().toLowerCase(Locale.ROOT) + "://127.0.0.1:" + viaPort + "/" + database + "?user="
                + user + (kind == DatabaseKind.MARIADB ? "&sslMode=disable" : "");
    }

    @Override
    public void close() {
        if (kind == DatabaseKind.POSTGRESQL && process.isAlive()) {
            // An immediate shutdown. SIGKILL would leave its shared memory behind.
            ProcessCommand.shell("kill -QUIT " + process.pid()).run();
            Await.isTrueWithin(TIMEOUT, () -> !process.isAlive());
        }
        process.close();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
