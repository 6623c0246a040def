package io.matriarch.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.matriarch.harness.await.Await;
import io.matriarch.harness.database.DatabaseKind;
import io.matriarch.harness.database.DatabaseServer;
import io.matriarch.harness.ensemble.ProcessSignal;
import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.junit.ReleaseTier;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.JdbcTemplateAutoConfiguration;
import org.springframework.boot.autoconfigure.transaction.TransactionAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

/**
 * Rolls a fleet from the starter and library of 0.3.0 to the current ones and back. The release runs with {@code fence-transactions=true}
 * on its own fence table, and the current starter with its defaults. The archives are made as in LibraryVersions.
 */
@ReleaseTier
@Tag("spring-boot-3") // the release is compiled against it
class StarterFleetTest extends ApplicationFixture {
    private static final String CLASS_PATH = System.getProperty("java.class.path");
    private static final Duration BOUND = Duration.ofMinutes(2);

    @TempDir
    private static Path release;

    @TempDir
    private Path directory;

    private String url;
    private JdbcTemplate sql;

    static class Tasks {
        @Autowired
        JdbcTemplate sql;

        @Value("${instance}")
        String instance;

        @Value("${pause-file}")
        String pauseFile;

        private void record(String kind, long dueMillis) {
            sql.update(
                    "INSERT INTO work (kind, due, token, instance, starter) VALUES (?, ?, ?, ?, ?)",
                    kind,
                    dueMillis,
                    CurrentLeadership.get().fencingToken(),
                    instance,
                    LeaderOnly.class
                            .getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .getPath());
        }

        /**
         * On request, pauses the process inside its transaction. That of 0.3.0 then has a lock that the successor needs. The current one
         * has none, because a successor of 0.3.0 ends only transactions that have already locked the fence's row.
         */
        @LeaderOnly
        @Transactional
        @Scheduled(fixedDelay = 200)
        public void relay() throws IOException {
            boolean pauses = Files.deleteIfExists(Path.of(pauseFile));
            if (!pauses || instance.startsWith("old")) {
                sql.update("UPDATE account SET balance = balance + 1");
            }
            record(pauses ? "paused" : "relay", 0);
            if (pauses) {
                ProcessSignal.STOP.sendTo(ProcessHandle.current().pid());
            }
        }

        @Transactional
        @ScheduledOnce(name = "report", every = "500ms")
        public void report(Instant due) {
            record("report", due.toEpochMilli());
        }
    }

    @EnableScheduling
    @ImportAutoConfiguration({
        AopAutoConfiguration.class,
        CandidateAutoConfiguration.class,
        DataSourceAutoConfiguration.class,
        DataSourceTransactionManagerAutoConfiguration.class,
        JdbcTemplateAutoConfiguration.class,
        TransactionAutoConfiguration.class
    })
    static class Main {
        public static void main(String[] arguments) {
            new SpringApplicationBuilder(Main.class, Tasks.class)
                    .web(WebApplicationType.NONE)
                    .run(arguments);
        }
    }

    /** Leaves out the health indicator, which needs both versions of Spring Boot to compile. */
    @BeforeAll
    static void compileRelease(@TempDir Path sources) throws IOException {
        for (String archive : List.of(
                "../candidate/src/test/resources/rolling/candidate-4041c716.zip",
                "src/test/resources/rolling/starter-4041c716.zip")) {
            try (FileSystem zip = FileSystems.newFileSystem(Path.of(archive))) {
                copy(zip.getPath("/java"), sources);
                copy(zip.getPath("/resources"), release);
            }
        }
        List<String> arguments = new ArrayList<>(
                List.of("-proc:none", "-parameters", "-nowarn", "-cp", CLASS_PATH, "-d", release.toString()));
        try (Stream<Path> files = Files.walk(sources)) {
            files.filter(file -> file.toString().endsWith(".java") && !file.endsWith("CandidateHealth.java"))
                    .forEach(file -> arguments.add(file.toString()));
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .isZero();
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path target = to.resolve(from.relativize(file).toString());
                Files.createDirectories(target.getParent());
                Files.copy(file, target);
            }
        }
    }

    private ChildProcess start(String instance) {
        boolean isOld = instance.startsWith("old");
        String classPath = isOld ? release + File.pathSeparator + CLASS_PATH : CLASS_PATH;
        return closeLater(ProcessCommand.java(classPath, Main.class.getName(), List.of("-Xmx128m"))
                .arguments(
                        "--instance=" + instance,
                        "--pause-file=" + directory.resolve(instance + ".pause"),
                        "--spring.datasource.url=" + url,
                        "--matriarch.candidate.servers=" + ensemble.connectString(),
                        "--matriarch.candidate.path=" + path)
                .arguments(isOld ? List.of("--matriarch.candidate.fence-transactions=true") : List.of())
                .outputTo(directory.resolve(instance + ".log"))
                .start());
    }

    private void createTables(DatabaseKind kind) throws Exception {
        DatabaseServer database = closeLater(new DatabaseServer(kind));
        url = database.url(database.createDatabase());
        sql = new JdbcTemplate(new DriverManagerDataSource(url));
        sql.execute(Files.readString(
                release.resolve("io/matriarch/candidate/fence-" + kind.name().toLowerCase(Locale.ROOT) + ".sql")));
        sql.execute("CREATE TABLE account (balance bigint)");
        sql.execute("INSERT INTO account VALUES (0)");
        sql.execute(
                "CREATE TABLE work (seq serial PRIMARY KEY, kind text, due bigint, token bigint, instance text, starter text)");
    }

    private void awaitWork(String instance, ChildProcess process) {
        Await.await()
                .atMost(BOUND)
                .pollInterval(Duration.ofMillis(300))
                .untilAsserted(() -> assertThat(sql.queryForList(
                                "SELECT DISTINCT kind FROM work WHERE instance = ?", String.class, instance))
                        .as(process::output)
                        .contains("relay", "report"));
    }

    private List<Long> column(String name, String kind) {
        return sql.queryForList("SELECT " + name + " FROM work WHERE kind = ? ORDER BY seq", Long.class, kind);
    }

    /** Each version takes over from the other twice: after SIGTERM, and from a leader that is paused inside a transaction. */
    @ParameterizedTest
    @EnumSource
    @Timeout(600)
    void rollingDeployment_inBothDirections_fencesTheFormerLeader_andRepeatsNoRun(DatabaseKind kind) throws Exception {
        assumeTrue(kind.isInstalled(), kind::requirement);
        createTables(kind);
        List<String> fleet = List.of("old-a", "new-b", "old-paused", "new-paused", "old-c");
        ChildProcess leader = start(fleet.get(0));
        awaitWork(fleet.get(0), leader);
        for (int i = 1; i < fleet.size(); i++) {
            ChildProcess successor = start(fleet.get(i));
            Await.await().atMost(BOUND).until(() -> successor.output().contains("Started ") || !successor.isAlive());
            assertThat(successor.isAlive()).as(successor::output).isTrue();
            awaitCandidates(path, 2);
            awaitCandidates(path + "-jobs/report/instances", 2);
            if (fleet.get(i - 1).endsWith("paused")) {
                Files.createFile(directory.resolve(fleet.get(i - 1) + ".pause"));
                awaitWork(fleet.get(i), successor);
                ProcessSignal.CONT.sendTo(leader.pid());
            }
            leader.terminate().awaitExit();
            awaitWork(fleet.get(i), successor);
            leader = successor;
        }
        leader.terminate().awaitExit();

        assertThat(column("token", "paused")).isEmpty();
        assertThat(column("token", "relay"))
                .isSorted()
                .hasSize(sql.queryForObject("SELECT balance FROM account", Integer.class));
        assertThat(column("token", "report")).isSorted();
        assertThat(column("due", "report")).isSorted().doesNotHaveDuplicates();
        assertThat(sql.queryForList(
                        "SELECT DISTINCT instance FROM work WHERE starter = ?", String.class, release + "/"))
                .containsExactlyInAnyOrder("old-a", "old-paused", "old-c");
    }
}
