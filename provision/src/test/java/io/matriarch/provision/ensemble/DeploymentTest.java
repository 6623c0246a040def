package io.matriarch.provision.ensemble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.admin.connection.TimeLimit;
import io.matriarch.admin.member.StepRunner;
import io.matriarch.admin.report.Outcome;
import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.core.isolation.IsolationRule;
import io.matriarch.provision.directory.App;
import io.matriarch.provision.directory.AppCredentials;
import io.matriarch.provision.directory.Blueprint;
import io.matriarch.provision.directory.EnsembleDirectory;
import io.matriarch.provision.directory.HostFiles;
import io.matriarch.provision.directory.Inventory;
import io.matriarch.provision.directory.Inventory.Server;
import io.matriarch.provision.directory.InventoryFile;
import io.matriarch.provision.directory.Revisions;
import io.matriarch.wire.Id;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plans, rolling updates and rollbacks on fake hosts. Every wait has a limit of zero, so a test never depends on time. */
class DeploymentTest {
    private static final Deployment.Options USUAL = new Deployment.Options(false, false, false, false, null, 0);

    @TempDir
    Path parent;

    private EnsembleDirectory directory;
    private FakeEnsemble fake;

    /** The runner of the latest command. */
    private StepRunner runner;

    private Deployment.Restorer restorer = (backup, data) -> Files.isDirectory(backup);

    @AfterEach
    void close() throws IOException {
        directory.close();
    }

    private void init(int voters, int observers) throws IOException {
        Blueprint blueprint = new Blueprint(
                "id", false, 1, 2, 3, 4, null, null, List.of(), List.of(), Map.of(), null, List.of(), false, null,
                1 << 30);
        Inventory inventory = Inventory.of(blueprint.withIsolation(), List.of());
        for (int id = 1; id <= voters + observers; id++) {
            inventory = inventory.with(
                    new Server(id, "zk" + id, id <= voters ? Inventory.Role.VOTER : Inventory.Role.OBSERVER));
        }
        EnsembleDirectory.create(parent.resolve("ensemble"), inventory);
        directory = EnsembleDirectory.open(parent.resolve("ensemble"));
        fake = new FakeEnsemble(directory);
    }

    private void found(int voters, int observers) throws Exception {
        init(voters, observers);
        deploy();
        fake.events.clear();
    }

    private Deployment deployment(Deployment.Options options) {
        runner = new StepRunner(TimeLimit.after(0), step -> {});
        return new Deployment(
                new ManagedEnsemble(directory, directory.admin(), runner, fake, fake), runner, options, restorer);
    }

    private DeployPlan plan() throws Exception {
        return deployment(new Deployment.Options(true, false, false, false, null, 0))
                .plan();
    }

    private void deploy() throws Exception {
        deploy(USUAL, true);
    }

    private void deploy(Deployment.Options options, boolean mayRestart) throws Exception {
        Deployment deployment = deployment(options);
        deployment.apply(deployment.plan(), mayRestart);
    }

    private void describe(String... jvmOptions) throws IOException {
        Blueprint old = directory.inventory().blueprint();
        directory.save(directory.inventory().with(old.with(old.settings(), Map.of(), null, List.of(jvmOptions))));
    }

    private void set(String setting) throws IOException {
        Blueprint old = directory.inventory().blueprint();
        directory.save(directory
                .inventory()
                .with(old.with(List.of(setting), Map.of(), null, old.jvmOptions())
                        .withIsolation()));
    }

    private void loseAllData() {
        for (FakeHost host : fake.hosts()) {
            host.isRunning = false;
            host.hasData = false;
        }
    }

    private static boolean copy(Path backup, Path dataDirectory) {
        try {
            PathUtils.copyDirectory(backup, dataDirectory);
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<String> events(String actions) {
        return fake.events.stream()
                .filter(event -> event.matches("(" + actions + ") .*"))
                .toList();
    }

    private List<String> hostsWith(String option) {
        return directory.inventory().members().stream()
                .map(Server::host)
                .filter(host -> fake.host(host).files.get(HostFiles.JVM_OPTIONS).contains(option))
                .toList();
    }

    @Test
    void aNewEnsemble_isInstalledEverywhereBeforeAServerStarts_andThenNeedsNothing() throws Exception {
        init(3, 0);
        assertThat(plan().start()).isEqualTo(DeployPlan.Start.EMPTY);
        assertThat(fake.events).isEmpty();

        deploy();
        assertThat(events("INSTALL|START"))
                .containsExactly("INSTALL zk1", "INSTALL zk2", "INSTALL zk3", "START zk1", "START zk2", "START zk3");
        assertThat(directory.inventory().founded()).isTrue();

        fake.events.clear();
        assertThat(plan().hasChanges()).isFalse();
        deploy();
        assertThat(fake.events).isEmpty();
        assertThat(runner.outcome()).isEqualTo(Outcome.DONE);
    }

    @Test
    void loginsNeverOverlap() throws Exception {
        found(3, 0);

        assertThat(fake.inspectors).containsExactly(Thread.currentThread());
    }

    @Test
    void aNewEnsemble_needsEveryHost() throws Exception {
        init(3, 0);
        fake.host("zk2").isReachable = false;

        assertThatThrownBy(this::deploy).hasMessageContaining("cannot inspect zk2");
        assertThat(fake.events).isEmpty();
    }

    @Test
    void aChange_isCheckedEverywhere_andRestartsObserversThenFollowersThenTheLeader() throws Exception {
        found(3, 1);
        describe("-Dyear=2");

        deploy();

        assertThat(events("CHECK|UPDATE|COMMIT|TRANSFER"))
                .containsExactly(
                        "CHECK zk1",
                        "CHECK zk2",
                        "CHECK zk3",
                        "CHECK zk4",
                        "UPDATE zk4",
                        "COMMIT zk4",
                        "UPDATE zk2",
                        "COMMIT zk2",
                        "UPDATE zk3",
                        "COMMIT zk3",
                        "TRANSFER to 3",
                        "UPDATE zk1",
                        "COMMIT zk1");
        assertThat(hostsWith("-Dyear=2")).hasSize(4);
        assertThat(plan().hasChanges()).isFalse();
    }

    @Test
    void withoutAConfirmation_aStoppedServerStartsWithItsOldSettings() throws Exception {
        found(3, 0);
        fake.host("zk2").isRunning = false;
        describe("-Dyear=2");

        deploy(USUAL, false);

        assertThat(runner.outcome()).isEqualTo(Outcome.PARTLY_DONE);
        assertThat(runner.omissions()).singleElement().asString().contains("zk1, zk2, zk3", "--yes");
        assertThat(fake.host("zk2").isRunning).isTrue();
        assertThat(hostsWith("-Dyear=2")).isEmpty();
        assertThat(plan().updatedServers()).hasSize(3);
    }

    @Test
    void aFailedCheck_restartsNothing() throws Exception {
        found(3, 0);
        describe("-D" + FakeHost.INVALID);

        assertThatThrownBy(this::deploy).hasMessageContainingAll("zk1", "No server was restarted");
        assertThat(fake.events).containsExactly("CHECK zk1");
    }

    @Test
    void aServerThatDoesNotReturn_getsItsSettingsAndSoftwareBack_andNoOtherIsChanged() throws Exception {
        found(3, 0);
        fake.offered = "0.5.0";
        describe("-D" + FakeHost.CRASH);

        assertThatThrownBy(this::deploy).hasMessageContainingAll("zk2", "serving with its former state");

        assertThat(events("UPDATE|COMMIT|ROLLBACK")).containsExactly("UPDATE zk2", "ROLLBACK zk2");
        assertThat(fake.hosts()).allMatch(host -> host.isRunning && host.version.equals("0.4.0"));
        assertThat(plan().hosts())
                .allMatch(host -> host.needsUpdate() && host.handEdits().isEmpty());
    }

    @Test
    void aMistypedKey_changesNoHost() throws Exception {
        found(3, 0);
        set("maxClientCnxn=5");

        assertThatThrownBy(this::deploy).hasMessageContainingAll("maxClientCnxn ", "maxClientCnxns");
        assertThat(fake.events).isEmpty();
        assertThat(runner.outcomeAfter(Outcome.NOT_DONE)).isEqualTo(Outcome.NOT_DONE);
    }

    @Test
    void idleServersThatDoNotReturn_areAllRolledBack() throws Exception {
        found(3, 0);
        fake.hosts().forEach(host -> host.isRunning = false);
        describe("-D" + FakeHost.CRASH);

        assertThatThrownBy(this::deploy).hasMessageContainingAll("zk1, zk2, zk3", "No other server");

        assertThat(hostsWith(FakeHost.CRASH)).isEmpty();
        assertThat(fake.hosts()).allMatch(host -> host.isRunning && !host.isUpdating());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFailedUpdate_namesTheServersThatKeepTheNewState(boolean wereRunning) throws Exception {
        found(3, 0);
        fake.hosts().forEach(host -> host.isRunning = wereRunning);
        Blueprint old = directory.inventory().blueprint();
        Map<String, List<String>> crash = Map.of("zk1", List.of("ssl.protocol=" + FakeHost.CRASH));
        directory.save(directory.inventory().with(old.with(old.settings(), crash, null, List.of("-Dyear=2"))));

        assertThatThrownBy(this::deploy).hasMessageContainingAll("zk1 did not return", "stays on zk2, zk3");

        assertThat(hostsWith("-Dyear=2")).containsExactly("zk2", "zk3");
        assertThat(fake.hosts()).noneMatch(FakeHost::isUpdating);
        assertThat(runner.outcomeAfter(Outcome.NOT_DONE)).isEqualTo(Outcome.PARTLY_DONE);
    }

    @Test
    void anotherBuildOfTheSameVersion_isInstalledOnce() throws Exception {
        found(3, 0);
        fake.offeredJar = "second";
        assertThat(plan().lines()).anyMatch(line -> line.contains("another build of 0.4.0"));

        deploy();

        assertThat(fake.hosts()).allMatch(host -> host.jar.equals("second"));
        assertThat(plan().hasChanges()).isFalse();
    }

    @Test
    void anUpdate_keepsEveryByteOfTheOtherLines() throws Exception {
        found(1, 0);
        Map<String, String> files = fake.host("zk1").files;
        // In Latin-1, and in UTF-8 with the byte 0x85.
        String lines = "# M\u00fcller \u00c3\u0085se\nssl.keyStore.password=\u00e9t\u00e9\n";
        String variables = "# M\u00fcller \u00c3\u0085JVMFLAGS=x\n";
        files.merge(HostFiles.SETTINGS, lines, String::concat);
        files.put(HostFiles.JVM_OPTIONS, variables);
        set("snapCount=5000");
        describe("-Dyear=2");

        deploy();

        assertThat(files.get(HostFiles.SETTINGS)).contains(lines, "snapCount=5000");
        assertThat(files.get(HostFiles.JVM_OPTIONS)).contains(variables, "-Dyear=2");
    }

    @Test
    void aChangeThatAHandEditHides_isOmittedByEveryRun_untilItIsOverwritten() throws Exception {
        found(3, 0);
        fake.host("zk2").files.merge(HostFiles.SETTINGS, "snapCount=7\n", String::concat);
        deploy();
        assertThat(runner.outcome()).isEqualTo(Outcome.DONE);

        set("snapCount=5000");
        describe("-Dyear=2");
        for (int run = 0; run < 3; run++) {
            deploy();
            assertThat(runner.outcome().exitCode()).isEqualTo(1);
            assertThat(runner.omissions()).singleElement().asString().contains("zk2", "snapCount", "--overwrite");
        }

        deploy(new Deployment.Options(false, true, false, false, null, 0), true);
        assertThat(runner.outcome()).isEqualTo(Outcome.DONE);
    }

    @Test
    void aNewLogDirectory_isOmittedByEveryRun_untilTheDirectoryHasTheHostsOwn() throws Exception {
        found(1, 0);
        set("dataLogDir=/mnt/log");
        for (int run = 0; run < 2; run++) {
            deploy();
            assertThat(runner.omissions()).singleElement().asString().contains("dataLogDir=/var/lib/matriarch");
        }

        set("dataLogDir=/var/lib/matriarch");
        deploy();
        assertThat(runner.outcome()).isEqualTo(Outcome.DONE);
    }

    @Test
    void theValuesOfAnInterruptedUpdate_areNoHandEdits() throws Exception {
        found(3, 0);
        describe("-Dyear=2");
        fake.interruptedAt = "COMMIT zk2";
        assertThatThrownBy(this::deploy).isInstanceOf(InterruptedException.class);
        describe("-Dyear=3");

        deploy();

        assertThat(hostsWith("-Dyear=3")).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void serversThatHaveLostTheirData_getTheRevocationsBeforeTheyStart(boolean hasBackup) throws Exception {
        found(3, 0);
        Id old = new Id("digest", "reports:old");
        IsolationRule owner = new IsolationRule.Owner("/reports", old);
        IsolationRule revocation = new IsolationRule.Revocation(IsolationRule.Revocation.ALL, old);
        App app = new App("reports", App.Kind.APP, "/reports", null, true, List.of(), App.Share.UNLIMITED);
        directory.save(directory.inventory().with(app));
        Path backup = parent.resolve("backup");
        new StartingPolicy(directory).writeEmpty(backup);
        restorer = DeploymentTest::copy;
        directory.save(directory.inventory().with(app.with(true, List.of(owner, revocation), app.share())));
        loseAllData();
        fake.interruptedAt = "START zk1";
        Deployment.Options options =
                new Deployment.Options(false, false, !hasBackup, false, hasBackup ? backup : null, 0);

        assertThatThrownBy(() -> deploy(options, true)).isInstanceOf(InterruptedException.class);

        assertThat(fake.hosts()).allSatisfy(host -> {
            assertThat(host.isRunning).isFalse();
            assertThat(host.policy.rules()).contains(owner, revocation);
        });
        assertThatThrownBy(() -> deploy(new Deployment.Options(false, false, false, false, parent, 0), true))
                .hasMessageContaining("still has data");
        deploy(options, true);
        assertThat(fake.hosts()).allMatch(host -> host.isRunning);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void serversThatHaveLostTheirData_getTheProtectionsThatWereWrittenByHand(boolean hasBackup) throws Exception {
        found(1, 0);
        directory.save(directory.inventory().withPolicyRevision(5));
        Path backup = parent.resolve("backup");
        new StartingPolicy(directory).writeEmpty(backup);
        restorer = DeploymentTest::copy;
        IsolationRule named = IsolationRule.parse("private /hr digest:hr:secret");
        App foreign = new App(
                "hr",
                App.Kind.APP,
                "/hr",
                null,
                false,
                List.of(named.text()),
                App.Share.UNLIMITED,
                App.Custody.FOREIGN);
        directory.save(directory.inventory().with(foreign));
        List<IsolationRule> unnamed =
                List.of(IsolationRule.parse("private /legal sasl:ann"), IsolationRule.parse("revoked all sasl:bob"));
        directory.savePolicy(IsolationPolicy.of(unnamed));
        loseAllData();

        deploy(new Deployment.Options(false, false, !hasBackup, false, hasBackup ? backup : null, 0), true);

        assertThat(fake.host("zk1").policy.rules()).contains(named).containsAll(unnamed);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void afterTheLossOfAllData_thePlanSaysThatLaterRevocationsAreUnknown(boolean hasBackup) throws Exception {
        init(1, 0);
        assertThat(plan().warnings()).isEmpty();
        deploy();
        loseAllData();

        DeployPlan plan = deployment(
                        new Deployment.Options(true, false, !hasBackup, false, hasBackup ? parent : null, 0))
                .plan();

        assertThat(plan.lines()).anyMatch(line -> line.matches(".*unknown.*revoked.*app list.*"));
        assertThat(plan.toJson().path("warnings")).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"true, NONE, true", "false, OWN_KEY, true", "false, OTHER_KEY, false"})
    void aPull_keepsARevocationOfThisCopysKey(boolean isRevokedHere, String revokedThere, boolean isRevoked)
            throws Exception {
        found(1, 0);
        App app = new App("reports", App.Kind.APP, "/reports", null, isRevokedHere, List.of(), App.Share.UNLIMITED);
        App other = new App("billing", App.Kind.APP, "/billing", null, false, List.of(), App.Share.UNLIMITED);
        directory.save(directory.inventory().with(app));
        List<IsolationRule> rules = List.of();
        if (!revokedThere.equals("NONE")) {
            Id key = revokedThere.equals("OWN_KEY")
                    ? new AppCredentials(directory, app).identity()
                    : new Id("digest", "reports:older");
            rules = List.of(new IsolationRule.Revocation(IsolationRule.Revocation.ALL, key));
        }
        Inventory deployed = directory
                .inventory()
                .with(app.with(!rules.isEmpty(), rules, app.share()))
                .with(other)
                .withPolicyRevision(5);
        fake.host("zk1").files.put(InventoryFile.NAME, InventoryFile.format(deployed));
        fake.host("zk1").files.merge(Revisions.NAME, "9 from another\n", String::concat);

        new DirectoryPull(new ManagedEnsemble(directory, directory.admin(), runner, fake, fake), line -> {}).run();

        assertThat(directory.inventory().requireApp("reports").revoked()).isEqualTo(isRevoked);
        // The other copy may have revoked this name since its last deploy.
        assertThat(directory.inventory().requireApp("billing").custody()).isEqualTo(App.Custody.FOREIGN);
        assertThat(directory.of(other)).doesNotExist();
    }

    @Test
    void aFailedRollback_isRetriedByTheNextRun() throws Exception {
        found(3, 0);
        describe("-D" + FakeHost.CRASH);
        fake.failsAt = "ROLLBACK zk2";
        assertThatThrownBy(this::deploy).hasMessageContainingAll("zk2", "failed too");

        fake.failsAt = "";
        fake.events.clear();
        describe();
        deploy();

        assertThat(events("UPDATE|ROLLBACK")).containsExactly("ROLLBACK zk2");
        assertThat(fake.hosts()).allMatch(host -> host.isRunning);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"CHECK zk2", "START zk3", "UPDATE zk2", "COMMIT zk2", "UPDATE zk3", "UPDATE zk1", "COMMIT zk1"})
    void anInterruptedUpdate_isCompleted_withOneRestartOfEachServer(String event) throws Exception {
        found(3, 0);
        describe("-Dyear=2");
        fake.interruptedAt = event;
        assertThatThrownBy(this::deploy).isInstanceOf(InterruptedException.class);

        deploy();

        assertThat(hostsWith("-Dyear=2")).hasSize(3);
        assertThat(events("UPDATE|ROLLBACK")).containsExactly("UPDATE zk2", "UPDATE zk3", "UPDATE zk1");
        assertThat(plan().hasChanges()).isFalse();
    }

    @Test
    void aDryRun_reportsAnInterruptedUpdate_andLeavesIt() throws Exception {
        found(3, 0);
        describe("-Dyear=2");
        fake.interruptedAt = "COMMIT zk2";
        assertThatThrownBy(this::deploy).isInstanceOf(InterruptedException.class);

        assertThat(plan().lines()).anyMatch(line -> line.matches("zk2: .*interrupted update"));
        assertThat(fake.host("zk2").isUpdating()).isTrue();
    }

    @Test
    void aStoppedServer_isUpdatedBeforeAServingOneIsRestarted() throws Exception {
        found(3, 0);
        fake.host("zk3").isRunning = false;
        describe("-Dyear=2");

        deploy();

        assertThat(events("UPDATE")).containsExactly("UPDATE zk3", "UPDATE zk2", "UPDATE zk1");
    }

    @Test
    void aSingleServer_isRestartedWithoutAQuorum() throws Exception {
        found(1, 0);
        describe("-Dyear=2");

        deploy();

        assertThat(hostsWith("-Dyear=2")).containsExactly("zk1");
    }

    @Test
    void withAnUnreachableHost_noServerIsRestarted() throws Exception {
        found(3, 0);
        fake.host("zk3").isReachable = false;
        describe("-Dyear=2");

        assertThatThrownBy(this::deploy).hasMessageContaining("cannot inspect zk3");
        assertThat(events("UPDATE")).isEmpty();
    }

    @Test
    void aHandEdit_survivesAnUpgrade_untilItIsOverwritten() throws Exception {
        found(3, 0);
        fake.host("zk2").files.put(HostFiles.JVM_OPTIONS, "JVMFLAGS=-Dbyhand\n");
        fake.offered = "0.5.0";

        deploy();
        assertThat(fake.hosts()).allMatch(host -> host.version.equals("0.5.0"));
        assertThat(hostsWith("-Dbyhand")).containsExactly("zk2");

        fake.events.clear();
        deploy(new Deployment.Options(false, true, false, false, null, 0), true);
        assertThat(events("UPDATE")).containsExactly("UPDATE zk2");
        assertThat(hostsWith("-Dbyhand")).isEmpty();
    }

    @Test
    void afterTheLossOfAllData_onlyARestoredBackupStartsTheServers() throws Exception {
        found(3, 0);
        loseAllData();

        assertThatThrownBy(this::deploy).hasMessageContainingAll("--from-backup", "--empty");
        assertThatThrownBy(() ->
                        deploy(new Deployment.Options(false, false, false, false, parent.resolve("missing"), 0), true))
                .hasMessageContaining("cannot be restored");
        assertThat(fake.events).isEmpty();

        deploy(new Deployment.Options(false, false, false, false, parent, 0), true);
        assertThat(fake.hosts()).allMatch(host -> host.isRunning);
        assertThat(directory.root().resolve("restoring")).doesNotExist();
    }

    @Test
    void aDirectoryThatIsBehindAHost_changesNothing() throws Exception {
        found(3, 0);
        fake.host("zk3").files.merge(Revisions.NAME, "9 from another\n", String::concat);

        assertThatThrownBy(this::deploy).hasMessageContainingAll("behind", "zk3", "--pull");
        assertThat(fake.events).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.1.0-SNAPSHOT", "0.2.0"})
    void aHostWithAReleaseBefore030_isRefused(String version) throws Exception {
        found(3, 0);
        fake.host("zk3").version = version;

        assertThatThrownBy(this::deploy).hasMessageContainingAll("zk3", version, "0.3.0");
        assertThat(fake.events).isEmpty();
    }

    @Test
    void aHostWithoutRevisions_isRefused() throws Exception {
        found(3, 0);
        fake.host("zk3").files.remove(Revisions.NAME);

        assertThatThrownBy(this::deploy).hasMessageContainingAll("zk3", "0.3.0");
        assertThat(fake.events).isEmpty();
    }

    @Test
    void aPackageBefore030_isNotInstalled() throws Exception {
        init(3, 0);
        directory.save(directory.inventory().with(new Inventory.Transport("ssh", "/old.tar.gz")));
        fake.offered = "0.2.0";

        assertThatThrownBy(this::deploy).hasMessageContainingAll("/old.tar.gz", "0.3.0");
        assertThat(fake.events).isEmpty();
    }

    @Test
    void hostsWith030_areUpgraded() throws Exception {
        found(3, 0);
        fake.hosts().forEach(host -> host.version = "0.3.0");

        deploy();

        assertThat(fake.hosts()).allMatch(host -> host.version.equals("0.4.0"));
    }
}
