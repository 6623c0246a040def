package io.matriarch.provision.ensemble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.junit.VerifyTier;
import io.matriarch.provision.directory.Blueprint;
import io.matriarch.provision.directory.EnsembleDirectory;
import io.matriarch.provision.directory.HostFiles;
import io.matriarch.provision.directory.Inventory;
import io.matriarch.provision.directory.Inventory.Server;
import io.matriarch.provision.directory.InventoryFile;
import io.matriarch.provision.directory.PrivateFiles;
import io.matriarch.provision.directory.Revisions;
import io.matriarch.provision.host.Build;
import io.matriarch.provision.host.HostState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostPlanTest {
    private static final String OLD_SECRET = "a".repeat(32);

    @TempDir
    Path parent;

    private final Map<String, String> onHost = new HashMap<>();
    private EnsembleDirectory directory;
    private Server server;

    /** Sets up a host that matches the directory. */
    @BeforeEach
    void deploy() throws IOException {
        Blueprint blueprint = new Blueprint(
                "id", false, 1, 2, 3, 4, null, null, List.of(), List.of(), Map.of(), null, List.of(), false, null,
                1 << 30);
        Path root = parent.resolve("ensemble");
        EnsembleDirectory.create(root, Inventory.of(blueprint.withIsolation(), List.of("zk1")));
        Files.writeString(root.resolve("session-secrets"), OLD_SECRET);
        directory = EnsembleDirectory.open(root);
        server = directory.inventory().members().get(0);
        for (String name : HostFiles.ONLINE_FILES) {
            onHost.put(name, PrivateFiles.readIfPresent(directory.of(server).resolve(name)));
        }
        commit();
        for (ManagedFile file : ManagedFile.values()) {
            onHost.put(file.fileName(), onHost.get("deployed/" + file.fileName()));
        }
    }

    @AfterEach
    void close() throws IOException {
        directory.close();
    }

    private void commit() throws IOException {
        for (ManagedFile file : ManagedFile.values()) {
            onHost.put(
                    "deployed/" + file.fileName(),
                    Files.readString(directory.of(server).resolve(file.fileName())));
        }
    }

    private HostState state() {
        return new HostState(
                Map.of(
                        "installed",
                        "",
                        "running",
                        "",
                        "version",
                        "Matriarch 0.3.1 on Java 17 (commit 065a23c2, 2027-01-03 03:17 UTC)"),
                Map.copyOf(withoutNulls()));
    }

    private Map<String, String> withoutNulls() {
        onHost.values().removeIf(Objects::isNull);
        return onHost;
    }

    private HostPlan plan(boolean overwrites) throws IOException {
        return new HostPlan(directory, server, state(), overwrites);
    }

    private void describe(List<String> settings, String heap, List<String> options) throws IOException {
        Blueprint blueprint = directory.inventory().blueprint();
        directory.save(directory
                .inventory()
                .with(blueprint.with(settings, Map.of(), heap, options).withIsolation()));
    }

    /** The host's value is what a person last set there, unless that was overwritten or the directory has caught up with it. */
    @Test
    @VerifyTier
    void aHandEdit_survivesEveryDeploy_andEveryOtherValueFollowsTheDirectory() throws IOException {
        Random random = new Random(1);
        String described = null;
        String expected = null;
        String deployed = null;
        for (int step = 0; step < 300; step++) {
            String value = random.nextInt(4) == 0 ? null : String.valueOf(random.nextInt(3));
            if (random.nextBoolean()) {
                described = value;
                describe(value == null ? List.of() : List.of("maxClientCnxns=" + value), null, List.of());
            } else {
                expected = value;
                String text = onHost.get("zoo.cfg").replaceAll("(?m)^ *maxClientCnxns[ =].*\n", "");
                onHost.put("zoo.cfg", text + (value == null ? "" : " maxClientCnxns = " + value + "\n"));
            }
            boolean overwrites = random.nextInt(4) == 0;
            boolean isEdited = !Objects.equals(expected, deployed) && !Objects.equals(expected, described);

            HostPlan plan = plan(overwrites);
            onHost.put("zoo.cfg", plan.updated(ManagedFile.SETTINGS));
            commit();

            expected = isEdited && !overwrites ? expected : described;
            deployed = described;
            assertThat(plan.handEdits()).as("step %d", step).hasSize(isEdited ? 1 : 0);
            assertThat(ManagedFile.SETTINGS.values(onHost.get("zoo.cfg")).get("maxClientCnxns"))
                    .as("step %d", step)
                    .isEqualTo(expected);
            assertThat(plan(false).needsUpdate()).isFalse();
        }
    }

    @Test
    void aChange_keepsTheOtherLines_andShowsNoPassword() throws IOException {
        onHost.merge("zoo.cfg", "# why\nadmin.serverPortal=1\ndynamicConfigFile=/x\n", String::concat);
        onHost.put("jvm.env", "JAVA_HOME=/jdk\nJVMFLAGS=\"\"\n#ZK_SERVER_HEAP=1000");
        describe(List.of("ssl.keyStore.password=hunter2"), "2g", List.of("-Da.password=hunter2"));

        HostPlan plan = plan(false);

        assertThat(plan.updated(ManagedFile.SETTINGS))
                .contains("# why\n", "admin.serverPortal=1\n", "password=hunter2\n");
        assertThat(plan.updated(ManagedFile.JVM))
                .isEqualTo(
                        "JAVA_HOME=/jdk\n#ZK_SERVER_HEAP=1000\nZK_SERVER_HEAP=\"2g\"\nSERVER_JVMFLAGS=\"-Da.password=hunter2\"\n");
        DeployPlan whole = new DeployPlan(1, DeployPlan.Start.EXISTING, List.of(plan), List.of(), List.of(), false);
        assertThat(whole.lines() + " " + whole.toJson())
                .contains("ssl.keyStore.password", "2g")
                .doesNotContain("hunter2", "dynamicConfigFile");
    }

    @Test
    void aSecret_isReplacedOnlyAfterBothWereListed() throws IOException {
        Path file = directory.root().resolve("session-secrets");
        Files.writeString(file, "b".repeat(32));
        directory.save(directory.inventory());
        assertThat(plan(false).refusals())
                .singleElement()
                .asString()
                .contains("sessions would expire")
                .doesNotContain(OLD_SECRET);

        Files.writeString(file, "b".repeat(32) + "\n" + OLD_SECRET);
        directory.save(directory.inventory());
        assertThat(plan(false).refusals()).isEmpty();
        assertThat(plan(false).changes()).hasSize(1);
    }

    @Test
    void settingsWithoutTheSecretFile_areRefusedByName() throws IOException {
        Blueprint blueprint = directory.inventory().blueprint();
        directory.save(directory.inventory().with(blueprint.with(List.of(), Map.of(), null, List.of())));

        assertThat(plan(false).refusals()).singleElement().asString().contains("matriarch.session.secretFile");
    }

    @Test
    void theData_isNeverMoved() throws IOException {
        describe(List.of("dataLogDir=/mnt/log"), null, List.of());
        assertThat(plan(true).needsUpdate()).isFalse();
        assertThat(plan(true).notes()).singleElement().asString().contains("dataLogDir");

        onHost.merge("zoo.cfg", "dataDir=/mnt/data\n", String::concat);
        assertThat(plan(true).refusals()).singleElement().asString().contains("dataDir=/mnt/data");
    }

    @Test
    void aCopyThatHasMissedAChange_isBehind_evenWithMoreChangesOfItsOwn() throws IOException {
        try (EnsembleDirectory other =
                EnsembleDirectory.openCopy(directory.root(), Files.createDirectory(parent.resolve("copy")))) {
            assertThat(state().isAheadOf(other)).isFalse();
            describe(List.of(), "2g", List.of());
            assertThat(state().isAheadOf(directory)).isFalse();
            onHost.put(Revisions.NAME, directory.revisions().text());

            for (String heap : List.of("3g", "4g", "2g")) {
                other.save(other.inventory()
                        .with(directory.inventory().blueprint().with(List.of(), Map.of(), heap, List.of())));
                assertThat(state().isAheadOf(other)).isTrue();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"0.10.0, true", "0.3.2-SNAPSHOT, true", "0.3.1, false", "0.3.1-SNAPSHOT, false", "0.3.0, false"})
    void onlyANewerVersion_isInstalled(String version, boolean isUpgrade) throws IOException {
        HostPlan plan = plan(false);

        plan.offer(
                Build.parse("Matriarch " + version + " on Java 17.0.15+6 (commit 065a23c2, 2027-01-03 03:17 UTC)"),
                false,
                HostPlan.Source.OWN);

        assertThat(plan.needsUpdate()).isEqualTo(isUpgrade);
    }

    @ParameterizedTest
    @CsvSource({"2027-01-03 03:18 UTC, true", "2027-01-03 03:17 UTC, true", "2027-01-03 03:16 UTC, false"})
    void anotherCommitOfOneVersion_isInstalledUnlessItIsOlder(String time, boolean isUpgrade) throws IOException {
        HostPlan plan = plan(false);

        plan.offer(
                Build.parse("Matriarch 0.3.1 on Java 25 (commit 4041c716, " + time + ", modified)"),
                false,
                HostPlan.Source.NAMED);

        assertThat(plan.needsUpdate()).isEqualTo(isUpgrade);
        assertThat(plan.omissions()).hasSize(isUpgrade ? 0 : 1);
    }

    @ParameterizedTest
    @CsvSource({"OWN, 0", "REMEMBERED, 1", "NAMED, 1"})
    void aRequestedPackageOfTheOtherKind_isAnOmission(HostPlan.Source source, int omissions) throws IOException {
        HostPlan plan = plan(false);

        plan.offer(Build.parse("Matriarch 0.4.0 on Java 25"), true, source);

        assertThat(plan.needsUpdate()).isFalse();
        assertThat(plan.omissions()).hasSize(omissions);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            maxCnxn=5                              |                          | maxCnxns
            madeUpByNobody=5                       |                          | madeUpByNobody
            tickTime=2000                          | -Dzookeeper.snapCuont=5  | snapCount
            tickTime=2000                          | -Dzookeeper.tenantFile=x |
            authProvider.1=a.Provider tenantFile=x |                          |
            snapCount=5000 preAllocSize=1024       | -Dzookeeper.skipACL=no   |
            """)
    void aNewKeyThatNothingReads_isRefused(String settings, String option, String named) throws IOException {
        describe(List.of(settings.split(" ", -1)), null, option == null ? List.of() : List.of(option));

        List<String> refusals = plan(false).refusals();

        assertThat(refusals).hasSize(named == null ? 0 : 1).allMatch(refusal -> refusal.contains(named));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            matriarch.isolation=false |                         | matriarch.isolation
            tickTime=2000             | -Dzookeeper.skipACL=yes | skipACL
            audit.enable=true         |                         |
            """)
    void aRemovedProtection_isInThePlan(String setting, String option, String named) throws IOException {
        describe(List.of(setting), null, option == null ? List.of() : List.of(option));

        DeployPlan whole =
                new DeployPlan(1, DeployPlan.Start.EXISTING, List.of(plan(false)), List.of(), List.of(), false);

        assertThat(whole.lines())
                .filteredOn(line -> line.startsWith("Warning"))
                .hasSize(named == null ? 0 : 1)
                .allMatch(line -> line.contains(named));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            "heap" : null          | "heap" : "lots"                   | lots
            "heap" : null          | "haep" : "2g"                     | haep
            "heap" : null,         | "heap" : null "a"                 | comma
            "jvmOptions" : [ ]     | "jvmOptions" : "-Da=b"            | jvmOptions
            "jvmOptions" : [ ]     | "jvmOptions" : [ "-Da=b c" ]      | -Da=b c
            "altNames" : [ ]       | "altNames" : [ "a b" ]            | a b
            "clientPort" : 1       | "clientPort" : "one"              | clientPort
            "clientPort" : 1       | "clientPort" : 9999999999         | clientPort
            "role" : "VOTER"       | "role" : "voter"                  | role
            "hostSettings" : { }   | "hostSettings" : { "zk9" : [ ] }  | zk9
            """)
    void aMistakeInTheDescription_hasItsLineNumber(String right, String wrong, String fact) throws IOException {
        String text = InventoryFile.format(directory.inventory());
        long line = text.substring(0, text.indexOf(right) + 1).lines().count();

        assertThatThrownBy(() -> InventoryFile.parse(text.replace(right, wrong), "FILE"))
                .hasMessageContainingAll("FILE, line " + line + ":", fact);
    }
}
