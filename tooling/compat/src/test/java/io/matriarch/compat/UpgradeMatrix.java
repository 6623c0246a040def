package io.matriarch.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.Installation;
import io.matriarch.harness.ensemble.ServerProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Upgrades running servers of the previous release to this build, and opens the files that every release writes. */
@Timeout(900)
class UpgradeMatrix {
    private static final Duration BOUND = Duration.ofSeconds(60);
    /** The property that names the directory with a built checkout of each release. */
    private static final String BUILDS = "upgrade.builds";

    private static final int REQUESTS = 600;

    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    private final RandomRequests requests = new RandomRequests(Long.getLong("matriarch.seed", 1));

    @TempDir
    Path directory;

    @BeforeAll
    static void requireBuilds() {
        assumeTrue(System.getProperty(BUILDS) != null, "run 'bin/release-check upgrades', which builds the releases");
    }

    /** JUnit would warn about a link that leaves the temporary directory. */
    @AfterEach
    void uninstall() throws IOException {
        Files.deleteIfExists(directory.resolve("matriarch"));
    }

    /** The released commits, oldest first. */
    static Stream<String> releases() {
        return Stream.of(System.getProperty("upgrade.releases").split(" "));
    }

    static Stream<String> releasesWithBackups() {
        return releases().filter(release -> !Set.of("f8be203", "2143cacb").contains(release));
    }

    @Test
    void rollingUpgradeAndRollbackKeepWritesSessionsAndWatches() throws Exception {
        String release = releases().toList().getLast();
        Path old = launcherOf(release);
        try (EnsembleProcess ensemble = create(release + "-rolling", 3, old)) {
            Verdict verdict = new Migration(ensemble)
                    .thereAndBack(server -> start(server, Installation.launcher()), server -> start(server, old));
            assertThat(verdict.complaints()).isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("releases")
    void dataOfAKilledEnsembleOpens(String release) throws Exception {
        upgradeAfterKill(release, 3);
    }

    @ParameterizedTest
    @MethodSource("releases")
    void dataOfAKilledStandaloneServerOpens(String release) throws Exception {
        upgradeAfterKill(release, 1);
    }

    @ParameterizedTest
    @MethodSource("releasesWithBackups")
    void backupIsRestored_andContinuedAfterTheUpgrade(String release) throws Exception {
        Path old = launcherOf(release);
        String backup = directory.resolve("backup").toString();
        try (EnsembleProcess ensemble = create(release + "-backup", 3, old)) {
            String[] backUp = {
                "backup",
                "--config",
                ensemble.server(1).directory().resolve("zoo.cfg").toString(),
                "--to",
                backup
            };
            restart(ensemble, old);
            write(ensemble.connectString());
            succeed(old, backUp);
            List<String> before = write(ensemble.connectString());
            succeed(old, backUp);
            assertThat(restore(backup, release + "-restored")).containsExactlyElementsOf(before);

            restart(ensemble, Installation.launcher());
            List<String> after = write(ensemble.connectString());
            succeed(Installation.launcher(), backUp);
            assertThat(restore(backup, release + "-continued")).containsExactlyElementsOf(after);
        }
    }

    @ParameterizedTest
    @MethodSource("releasesWithBackups")
    void exportIsImported(String release) throws Exception {
        Path old = launcherOf(release);
        String file = directory.resolve("export.json").toString();
        try (EnsembleProcess source = create(release + "-export", 1, old);
                EnsembleProcess target = create(release + "-import", 1, old)) {
            restart(source, old);
            List<String> expected = write(source.connectString());
            succeed(old, "shell", "--servers", source.connectString(), "export", "/", file);
            restart(target, Installation.launcher());
            succeed(Installation.launcher(), "shell", "--servers", target.connectString(), "import", "-o", file);
            assertThat(withoutStats(TreeDump.synced(target.connectString())))
                    .containsExactlyElementsOf(withoutStats(expected));
        }
    }

    private void upgradeAfterKill(String release, int size) throws Exception {
        Path old = launcherOf(release);
        try (EnsembleProcess ensemble = create(release + "-killed-" + size, size, old)) {
            restart(ensemble, old);
            // The second round opens a directory with files of both versions.
            for (int round = 0; round < 2; round++) {
                List<String> expected = write(ensemble.connectString());
                restart(ensemble, Installation.launcher());
                for (ServerProcess server : ensemble.servers()) {
                    assertThat(TreeDump.synced(server))
                            .as("the tree of %s", server)
                            .containsExactlyElementsOf(expected);
                }
            }
            assertThat(new Verdict().requireNoDigestComplaint(ensemble).complaints())
                    .isEmpty();
        }
    }

    /** Returns the tree of a server that starts on the restored backup. */
    private List<String> restore(String backup, String name) throws Exception {
        Path launcher = Installation.launcher();
        succeed(launcher, "backup", "--verify", backup);
        try (EnsembleProcess ensemble = create(name, 1, launcher)) {
            Path data = ensemble.server(1).directory().resolve("data");
            Files.delete(data.resolve("myid"));
            succeed(
                    launcher,
                    "restore",
                    "--from",
                    backup,
                    "--at",
                    "latest",
                    "--data-dir",
                    data.toString(),
                    "--no-wait",
                    "--yes");
            restart(ensemble, launcher);
            return TreeDump.synced(ensemble.connectString());
        }
    }

    /** Takes frequent snapshots, and deletes no container while trees are compared. */
    private EnsembleProcess create(String name, int size, Path launcher) {
        return SERVERS.create(
                name,
                Collections.nCopies(size, Flavor.MATRIARCH),
                options -> options.withLauncher(install(launcher))
                        .withSetting("extendedTypesEnabled", "true")
                        .withSetting("snapCount", "200")
                        .withJvmFlag("-Dznode.container.checkIntervalMs=3600000"));
    }

    /** Points the link through which all servers start to this version. */
    private Path install(Path launcher) {
        try {
            uninstall();
            return Files.createSymbolicLink(directory.resolve("matriarch"), launcher);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void start(ServerProcess server, Path launcher) {
        install(launcher);
        server.start();
        server.awaitServing(BOUND);
        assertRuns(server, launcher);
    }

    private void restart(EnsembleProcess ensemble, Path launcher) {
        ensemble.servers().forEach(ServerProcess::kill);
        install(launcher);
        ensemble.startAll(BOUND);
        ensemble.servers().forEach(server -> assertRuns(server, launcher));
    }

    /** The releases report the same version number, so only the class path tells them apart. */
    private static void assertRuns(ServerProcess server, Path launcher) {
        assertThat(ProcessHandle.of(server.pid())
                        .flatMap(process -> process.info().commandLine())
                        .orElseThrow())
                .contains(launcher.getParent().resolveSibling("cli").toString());
    }

    /** Sends random writes, and returns the tree after their session has ended. */
    private List<String> write(String servers) throws Exception {
        ZooKeeper client = Clients.connect(servers);
        try {
            requests.send(client, REQUESTS);
        } finally {
            Clients.close(client);
        }
        List<String> tree = TreeDump.synced(servers);
        assertThat(tree).hasSizeGreaterThan(1);
        return tree;
    }

    private static List<String> withoutStats(List<String> tree) {
        return tree.stream()
                .map(line -> line.replaceFirst(" czxid=.* length=", " length="))
                .toList();
    }

    private static void succeed(Path launcher, String... arguments) throws Exception {
        CommandRun run = CommandRun.withLauncher(launcher, arguments);
        assertThat(run.exit()).as(run.text()).isZero();
    }

    private static Path launcherOf(String release) throws IOException {
        return Path.of(System.getProperty(BUILDS), release, "bin", "matriarch").toRealPath();
    }
}
