package io.matriarch.cli.recover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.admin.connection.Network;
import io.matriarch.admin.report.SuggestedCommands;
import io.matriarch.backup.archive.Archive;
import io.matriarch.backup.archive.LimitedVolume;
import io.matriarch.backup.recover.QuorumRecovery;
import io.matriarch.backup.recover.RecoverySettings;
import io.matriarch.cli.ensemble.EnsembleCommand;
import io.matriarch.cli.recover.Site.Run;
import io.matriarch.cli.restore.RestoreCommand;
import io.matriarch.cli.terminal.InterruptNotice;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Recoveries of in-process servers. FormerMemberFaults in compat adds real processes and ZooKeeper servers. */
@Timeout(180)
@VerifyTier
class RecoverCommandTest {
    private static final String RECOVER_HINT = "matriarch.recoverHintSeconds";

    @TempDir
    Path directory;

    /** Leaves server 1 with /kept, and servers 2 and 3 also with /lost from a later epoch. Returns the zxid of /lost. */
    private static long loseMajority(Site site) throws Exception {
        site.serve(1, 2, 3);
        site.create(1, "/kept");
        site.kill(1, 2, 3);
        site.serve(2, 3);
        long lost = site.create(2, "/lost");
        site.kill(2, 3);
        return lost;
    }

    private static List<String> serverLines(Run run) {
        return run.lines().stream().filter(line -> line.startsWith("server.")).toList();
    }

    private static void assertRefused(Run run, String... facts) {
        assertThat(run.text()).contains(facts).contains("Nothing was changed");
        assertThat(run.exit()).isEqualTo(1);
    }

    private static Run assertSucceeds(Run run) {
        assertThat(run.exit()).as(run.text()).isZero();
        return run;
    }

    @Test
    void limitedVolume_warnsOnceButRealErrorsFail() throws Exception {
        try (Site site = new Site(directory, 3, 0)) {
            long lost = loseMajority(site);
            StringWriter warnings = new StringWriter();
            assertThatThrownBy(() -> recoverOn(new LimitedVolume(LimitedVolume.BROKEN), site.zooCfg(1), warnings))
                    .hasMessageContaining(LimitedVolume.BROKEN);
            recoverOn(new LimitedVolume(LimitedVolume.UNSUPPORTED), site.zooCfg(1), warnings);
            assertThat(warnings.toString()).hasLineCount(3);
            site.serve(1);
            assertThat(site.create(1, "/new")).isGreaterThan(lost);
        }
    }

    private static void recoverOn(LimitedVolume volume, Path zooCfg, StringWriter warnings) throws Exception {
        RecoverySettings settings = new RecoverySettings(
                zooCfg,
                ServerConfig.load(zooCfg),
                List.of(),
                List.of(),
                new Network(null, 1000),
                SuggestedCommands.BARE,
                0,
                false,
                true,
                true);
        PrintWriter err = new PrintWriter(warnings);
        try (InterruptNotice notice = new InterruptNotice("test", err)) {
            new QuorumRecovery(settings, volume, new RecoveryPrinter(new PrintWriter(new StringWriter()), err, notice))
                    .run();
        }
    }

    @Test
    void survivorWithAPolicy_warnsOfUnknownRevocationsOnlyIfItMayBeBehind() throws Exception {
        assertThat(recoveryWithPolicy(1, 2, 3)).contains("May be lost", "Revocations", "unknown", "matriarch deploy");
        assertThat(recoveryWithPolicy(1, 2))
                .contains("No acknowledged write is lost")
                .doesNotContain("Revocations");
    }

    private String recoveryWithPolicy(int... voters) throws Exception {
        try (Site site = new Site(directory.resolve("voters" + voters.length), voters.length, 0)) {
            site.serve(voters);
            site.create(1, "/zookeeper/isolation");
            site.kill(voters);
            return assertSucceeds(site.recover(1)).text();
        }
    }

    @Test
    void aSurvivorServesAloneAndGrowsByThePrintedSteps() throws Exception {
        try (Site site = new Site(directory, 3, 0)) {
            long lost = loseMajority(site);
            Map<Path, String> before = site.files(1);
            assertThat(assertSucceeds(site.recover(1)).text())
                    .contains("dry run", "May be lost", "servers 2, 3", "after zxid 0x")
                    .doesNotContain("isolation");
            assertThat(site.files(1)).isEqualTo(before);

            Run run = assertSucceeds(site.recover(1, "--yes", "--no-wait"));
            assertThat(site.logDir(1).resolve("version-2/former.1")).isDirectoryContaining("glob:**/log.*00000001");
            assertThat(Path.of(site.zooCfg(1) + ".former")).content().contains("server.3");
            Map<Path, String> after = site.files(1);
            assertThat(assertSucceeds(site.recover(1, "--yes")).text()).contains("already recovered");
            assertThat(site.files(1)).isEqualTo(after);

            site.serve(1);
            assertThat(site.create(1, "/new")).isGreaterThan(lost);
            for (int sid = 1; sid <= 3; sid++) {
                site.configure(sid, serverLines(run));
            }
            site.wipe(2);
            site.wipe(3);
            site.start(2);
            site.kill(1);
            site.serve(1);
            Site.await(() -> site.status(2).isServing());
            site.serve(3);
            site.kill(1, 2, 3);
            site.serve(2, 3);
            assertThat(site.children(3)).containsExactly("kept", "new");
        }
    }

    @Test
    void aDynamicEnsembleGrowsByThePrintedCommands() throws Exception {
        try (Site site = new Site(directory, 3, 0, "reconfigEnabled=true", "skipACL=yes")) {
            loseMajority(site);
            assertThat(site.zooCfg(1)).content().contains("dynamicConfigFile");
            Run run = assertSucceeds(site.recover(1, "--yes", "--no-wait"));
            site.serve(1);
            assertThat(Site.shell("--servers", site.address(1), "get", "/zookeeper/config")
                            .exit())
                    .isZero();
            assertThat(site.status(1).configuration().participants()).containsExactly(new ServerId(1));

            List<String> commands = run.lines().stream()
                    .filter(line -> line.startsWith("matriarch shell "))
                    .toList();
            for (int sid = 2; sid <= 3; sid++) {
                site.wipe(sid);
                site.configure(
                        sid,
                        sid == 2
                                ? serverLines(run).subList(0, 2)
                                : serverLines(run).subList(2, 5));
                site.serve(sid);
                String command =
                        commands.get(sid - 2).replace("matriarch shell ", "").replace("'", "");
                assertSucceeds(Site.shell((Object[]) command.split(" ")));
            }
            site.create(3, "/new");
            site.kill(1, 2, 3);
            site.serve(2, 3);
            assertThat(site.status(3).configuration().participants()).hasSize(3);
            assertThat(site.children(3)).containsExactly("kept", "new");
        }
    }

    @Test
    void formerMembersStayApartBeforeAndAfterTheyAreListedAgain() throws Exception {
        try (Site site = new Site(directory, 3, 0)) {
            loseMajority(site);
            Run run = assertSucceeds(site.recover(1, "--yes", "--no-wait"));
            site.serve(1, 2, 3);
            assertThat(site.children(1)).containsExactly("kept");
            assertThat(site.children(2))
                    .as("a majority of former members still serves")
                    .containsExactly("kept", "lost");

            site.kill(1);
            site.configure(1, serverLines(run));
            site.start(1);
            Site.await(() -> site.status(1).integrity().foreignPeers().size() == 2);
            assertThat(site.status(1).isServing()).isFalse();

            site.kill(2, 3);
            site.wipe(2);
            site.serve(2);
            site.start(3);
            Site.await(() -> !site.status(3).integrity().foreignPeers().isEmpty());
            assertThat(site.status(3).isServing()).isFalse();
            assertThat(site.children(2)).containsExactly("kept");
        }
    }

    @Test
    void itRefusesWhileAQuorumExistsOrTheServerRuns() throws Exception {
        try (Site site = new Site(directory, 3, 0)) {
            site.serve(1, 2, 3);
            site.create(1, "/kept");
            assertRefused(site.recover(1, "--yes", "--force"), "Server 1 is running");
            site.kill(1, 2, 3);
            Map<Path, String> before = site.files(1);

            site.serve(2, 3);
            assertRefused(site.recover(1, "--yes", "--force"), "is serving clients");
            site.kill(2, 3);
            site.start(2);
            assertRefused(site.recover(1, "--yes", "--force"), "(servers 1, 2) are a quorum");
            assertRefused(site.recover(1, "--yes", site.zooCfg(3)), "(servers 1, 2, 3) are a quorum");
            assertThat(site.files(1)).isEqualTo(before);
        }
    }

    @Test
    void anObserverWithTheNewestHistoryIsNamedAndRecovered() throws Exception {
        try (Site site = new Site(directory, 3, 1, "group.1=1:2:3", "weight.1=1", "weight.2=1", "weight.3=1")) {
            site.serve(1, 2, 3, 4);
            site.create(1, "/kept");
            site.kill(1, 2, 3, 4);
            site.serve(2, 3, 4);
            site.create(2, "/observed");
            ZooKeeper owner = site.connect(4);
            try {
                owner.create("/ephemeral", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
                site.create(4, "/last");
                site.kill(2, 3);
                Site.await(() -> !site.status(4).isServing());

                assertRefused(site.recover(1, "--yes"), "newest history is that of server 4", site.address(4));
                assertThat(assertSucceeds(site.recover(1, "--force")).text()).contains("Lost:", "Some are on server 4");
                site.kill(4);
                assertRefused(site.recover(1, site.zooCfg(4)), "newest history is that of server 4");
                assertRefused(
                        site.recover(1, site.dataDir(4) + "," + site.logDir(4)), "newest history is that of server 4");
                assertRefused(site.recover(1, site.dataDir(4)), "Cannot compare server 4", "DATADIR,LOGDIR");
                assertRefused(
                        site.recover(1, "--servers", site.address(4)), "Cannot compare server 4", "did not respond");

                assertThat(assertSucceeds(site.recover(4, site.zooCfg(1))).text())
                        .contains("waits 60000 ms");
                assertThat(assertSucceeds(site.recover(4, site.zooCfg(1), "--yes", "--no-wait"))
                                .text())
                        .doesNotContain("Waiting");
                site.serve(4);
                assertThat(site.children(4)).containsExactly("kept", "last", "observed");
                Site.await(() -> !owner.getState().isAlive());
                assertThatThrownBy(() -> owner.exists("/", false))
                        .isInstanceOf(KeeperException.SessionExpiredException.class);
            } finally {
                owner.close();
            }
        }
    }

    @Test
    void itLetsLeasesOfTheLostHistoryRunOutBeforeTheSurvivorCanStart() throws Exception {
        try (Site site = new Site(directory, 3, 0, "minSessionTimeout=4000", "maxSessionTimeout=4000")) {
            site.serve(1, 2, 3);
            site.create(1, "/kept");
            site.kill(1);
            site.create(2, "/lost");
            ZooKeeper owner = site.connect(2);
            try {
                owner.create("/lock", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
                site.kill(2, 3);
                long lostNanos = System.nanoTime();

                assertSucceeds(site.recover(1, "--yes"));

                assertThat(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - lostNanos))
                        .isGreaterThanOrEqualTo(4000);
                site.serve(1);
                assertThat(site.children(1)).containsExactly("kept");
            } finally {
                owner.close();
            }
        }
    }

    @Test
    void aReadOnlyConfigurationCanStayAndTheCommandCanBeRepeated() throws Exception {
        try (Site site = new Site(directory, 3, 0)) {
            loseMajority(site);
            // Permissions would not stop root.
            Files.createDirectories(Path.of(site.zooCfg(1) + ".tmp"));
            String before = Files.readString(site.zooCfg(1));
            for (int i = 0; i < 4; i++) {
                Run run = site.recover(1, "--yes", "--no-wait", "--above", "0x7a12000000001");
                assertThat(run.text())
                        .contains("still lists the former members", "standaloneEnabled=false")
                        .contains("keep zoo.cfg unchanged", "partly done");
                assertThat(run.exit()).isEqualTo(1);
            }
            // The runbook for Kubernetes does this.
            Path scratch = Files.copy(site.zooCfg(1), directory.resolve("copy.cfg"));
            assertSucceeds(Site.run(new RecoverCommand(), scratch, "--yes", "--no-wait"));
            assertThat(site.zooCfg(1)).hasContent(before);
            assertThat(site.logDir(1).resolve("version-2/former.1")).isDirectoryContaining("glob:**/log.*00000001");

            for (int sid = 2; sid <= 3; sid++) {
                site.wipe(sid);
                copy(site.dataDir(1).resolve("version-2"), site.dataDir(sid).resolve("version-2"));
            }
            site.serve(3, 2, 1);
            assertThat(new Zxid(site.create(3, "/new")).epoch()).isGreaterThan(500_000);
            assertThat(site.children(1)).containsExactly("kept", "new");
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> all = Files.walk(from)) {
            for (Path path : all.toList()) {
                Files.copy(path, to.resolve(from.relativize(path)));
            }
        }
    }

    @Test
    void repeatedRecoveriesKeepEveryCopy() throws Exception {
        try (Site site = new Site(directory, 3, 0)) {
            loseMajority(site);
            String original = Files.readString(site.zooCfg(1));
            for (int i = 0; i < 4; i++) {
                assertSucceeds(site.recover(1, "--yes", "--force", "--no-wait"));
                site.serve(1);
                site.create(1, "/run" + i);
                site.kill(1);
            }
            assertThat(Path.of(site.zooCfg(1) + ".former")).hasContent(original);
            assertThat(site.logDir(1).resolve("version-2/former.1")).isDirectoryContaining("glob:**/log.100000001");

            Files.writeString(site.zooCfg(1), original + "# grown again\n");
            assertSucceeds(site.recover(1, "--yes", "--no-wait"));
            assertThat(Path.of(site.zooCfg(1) + ".former.1")).hasContent(original);
        }
    }

    @Test
    void theOnlySurvivorWithADamagedLogIsSalvagedByThePrintedCommand() throws Exception {
        try (Site site = new Site(directory, 3, 0)) {
            site.serve(1, 2, 3);
            for (String path : List.of("/kept", "/damaged", "/later")) {
                site.create(1, path);
            }
            site.kill(1, 2, 3);
            Path log = Path.of(Archive.open(site.zooCfg(1)).logs().get(0).path());
            String content = Files.readString(log, StandardCharsets.ISO_8859_1);
            Files.writeString(log, content.replace("/damaged", "/dAmaged"), StandardCharsets.ISO_8859_1);

            Run refused = site.recover(1, "--yes");
            assertRefused(refused, "matriarch restore ");
            Path salvaged = directory.resolve("salvaged");
            String arguments = refused.text()
                    .replaceFirst("(?s).*matriarch restore (.* --yes).*", "$1")
                    .replace("salvaged", salvaged.toString());
            assertThat(new CommandLine(new RestoreCommand())
                            .setOut(new PrintWriter(new StringWriter()))
                            .execute(arguments.split(" ")))
                    .isZero();
            Archive archive = Archive.open(salvaged);
            assertThat(archive.load(archive.ranges().get(0).last()).find("/").childNames())
                    .containsExactlyInAnyOrder("kept", "zookeeper");
        }
    }

    @Test
    void aMembershipThatWasReducedByHandNeedsForce() throws Exception {
        try (Site site = new Site(directory, 3, 0, "standaloneEnabled=false")) {
            long lost = loseMajority(site);
            site.configure(
                    1,
                    Files.readAllLines(site.zooCfg(1)).stream()
                            .filter(line -> line.startsWith("server.1"))
                            .toList());
            assertRefused(site.recover(1, "--yes"), "only voter", "--force");
            assertThat(assertSucceeds(site.recover(1, "--yes", "--no-wait", "--force"))
                            .text())
                    .contains("May be lost");
            site.serve(1);
            assertThat(site.create(1, "/new")).isGreaterThan(lost);
        }
    }

    @Test
    void zxidsRiseThroughARecoveryThatTheSurvivorMissed_andThroughARestore() throws Exception {
        try (Site site = new Site(directory, 3, 0)) {
            loseMajority(site);
            assertSucceeds(site.recover(2, "--yes", "--no-wait"));
            site.serve(2);
            long first = site.create(2, "/first");
            site.kill(2);

            assertSucceeds(site.recover(1, "--yes", "--no-wait"));
            site.serve(1);
            long second = site.create(1, "/second");
            site.kill(1);
            assertThat(second).isGreaterThan(first);

            site.wipe(1);
            assertSucceeds(Site.run(
                    new RestoreCommand(),
                    "--from",
                    site.zooCfg(3),
                    "--at",
                    "latest",
                    "--data-dir",
                    site.dataDir(1),
                    "--yes",
                    "--no-wait"));
            site.serve(1);
            assertThat(site.create(1, "/third")).isGreaterThan(second);
        }
    }

    @Test
    void aRestoredDynamicEnsembleKeepsItsMembersAndCanChangeThem() throws Exception {
        try (Site site = new Site(directory, 3, 0, "reconfigEnabled=true", "skipACL=yes")) {
            site.serve(1, 2, 3);
            site.create(1, "/kept");
            site.kill(1, 2, 3);
            List<String> members = site.members();
            Path restored = directory.resolve("restored");
            assertSucceeds(Site.run(
                    new RestoreCommand(),
                    "--from",
                    site.zooCfg(1),
                    "--at",
                    "latest",
                    "--data-dir",
                    restored,
                    "--yes",
                    "--no-wait"));
            for (int sid = 1; sid <= 3; sid++) {
                site.wipe(sid);
                copy(restored.resolve("version-2"), site.dataDir(sid).resolve("version-2"));
            }
            // Server 3 is a new machine, and the others have dynamic files from a former epoch.
            site.configure(3, members);
            site.serve(1, 3);
            site.serve(2);

            assertSucceeds(Site.shell("--servers", site.address(1), "reconfig", "-remove", "2"));
            site.create(1, "/new");
            site.kill(1, 2, 3);
            site.serve(1, 3);
            assertThat(site.status(3).configuration().participants()).hasSize(2);
            assertThat(site.children(3)).containsExactly("kept", "new");
        }
    }

    @Test
    void halfOfTheVotersHaveEveryAcknowledgedWrite() throws Exception {
        try (Site site = new Site(directory, 2, 0)) {
            site.serve(1, 2);
            site.create(1, "/kept");
            site.kill(1, 2);
            assertThat(assertSucceeds(site.recover(1, "--yes", "--no-wait")).text())
                    .contains("No acknowledged write is lost", "server.3=HOST3:2888:3888");
        }
    }

    @Test
    void unusableDataAndArgumentsChangeNothing() throws Exception {
        try (Site site = new Site(directory, 3, 0)) {
            assertRefused(site.recover(1, "--yes"), "version-2 is not a readable directory");
            site.start(1);
            site.kill(1);
            assertRefused(site.recover(1, "--yes"), "no data on server 1");

            loseMajority(site);
            assertRefused(site.recover(1, "--yes", "--above", Long.MAX_VALUE), "too few epochs");
            for (List<String> arguments : List.of(List.of("--above", "x"), List.of("zk2:2181"))) {
                Run run = site.recover(1, arguments.toArray());
                assertThat(run.exit()).isEqualTo(2);
                assertThat(run.text()).contains("'" + arguments.get(arguments.size() - 1) + "'");
            }

            Files.write(site.dataDir(2).resolve("version-2/snapshot.0"), new byte[100]);
            Map<Path, String> before = site.files(2);
            assertRefused(site.recover(2, "--yes", "--force"), "snapshot.0", "Damaged file");
            assertRefused(site.recover(1, site.zooCfg(2)), "Cannot compare server 2", "snapshot.0");
            assertThat(site.files(2)).isEqualTo(before);
        }
    }

    @Test
    void theStatusPointsToTheCommandWhileTheQuorumIsLost() throws Exception {
        System.setProperty(RECOVER_HINT, "0");
        try (Site site = new Site(directory, 3, 0)) {
            site.start(1);
            Site.await(() -> status(site).contains("matriarch recover"));
            site.serve(2);
            Site.await(() -> !status(site).contains("matriarch recover"));
        } finally {
            System.clearProperty(RECOVER_HINT);
        }
    }

    private static String status(Site site) {
        return Site.run(new EnsembleCommand(), "status", "--servers", site.address(1))
                .text();
    }
}
