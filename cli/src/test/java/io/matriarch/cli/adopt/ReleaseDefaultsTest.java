package io.matriarch.cli.adopt;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.cli.check.CheckText;
import io.matriarch.cli.ensemble.QuorumStores;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.junit.VerifyTier;
import io.matriarch.provision.check.ServerCheck;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code adopt} carries over the defaults of the ZooKeeper release that it finds. */
@VerifyTier
class ReleaseDefaultsTest {
    private static final String NO_ADMIN_PORT = "admin.enableServer=false";
    private static final String CONTAINERS = "-Dznode.container.maxNeverUsedIntervalMs=300000";

    @TempDir
    private Path root;

    private @Nullable Path script;
    private Path zooCfg;

    @BeforeEach
    void configure() throws IOException {
        // Neither file ends with a line break.
        zooCfg = write("zk/conf/zoo.cfg", "dataDir=" + root.resolve("data") + "\nclientPort=2181");
        write("zk/conf/java.env", "SERVER_JVMFLAGS=-Xmx300m");
        script = root.resolve("matriarch/bin/zkServer.sh");
    }

    @ParameterizedTest
    @CsvSource({
        "3.8.6,  false, false",
        "3.9.5,  false, false",
        "3.9.7,  true,  false",
        "3.9.10, true,  false",
        "3.10.0, true,  true",
        "3.11.2, true,  true",
        "4.0.0,  true,  true"
    })
    void eachDefaultAppliesFromItsRelease(String release, boolean limitsReads, boolean isFrom310) throws Exception {
        install(release);

        JsonNode report = adopt("zk");

        assertThat(report.path("release").asString()).isEqualTo(release);
        for (String field : List.of("differences", "flags", "steps")) {
            String text = report.path(field).toString();
            assertThat(text.contains("multiRead.maxOps=1000")).as(text).isEqualTo(limitsReads);
            assertThat(text.contains(NO_ADMIN_PORT)).as(text).isEqualTo(isFrom310);
            assertThat(text.contains("maxNeverUsedIntervalMs=300000")).as(text).isEqualTo(isFrom310);
        }
        assertThat(report.path("check").path("ports").toString().contains(":8080"))
                .isEqualTo(!isFrom310);
    }

    @ParameterizedTest
    @CsvSource({
        "3.9.5,  '',                       true",
        "3.10.0, '',                       false",
        "3.10.0, admin.serverPort=8081,    false",
        "4.0.0,  '',                       false",
        "3.10.0, admin.enableServer=true,  true"
    })
    void withoutAdopt_theAdminPortStaysClosedNextToAReleaseThatHadItClosed(String release, String line, boolean isOpen)
            throws IOException {
        install(release);
        Files.writeString(zooCfg, "\n" + line, StandardOpenOption.APPEND);

        ServerCheck check = ServerCheck.of(zooCfg);

        assertThat(check.config().config().orElseThrow().admin().isEnabled()).isEqualTo(isOpen);
        assertThat(check.warnings().toString().contains(NO_ADMIN_PORT)).isEqualTo(!isOpen);
    }

    @ParameterizedTest
    @CsvSource({
        "'',                                                      false",
        "clientPortAddress=127.0.0.2,                             true",
        "clientPortAddress=127.0.0.2;admin.serverAddress=0.0.0.0, false",
        "clientPortAddress=127.0.0.2;admin.enableServer=false,    false"
    })
    void aNarrowerAdminAddressIsPredicted(String lines, boolean isNarrower) throws Exception {
        install("3.9.5");
        Files.writeString(zooCfg, "\n" + lines.replace(';', '\n'), StandardOpenOption.APPEND);
        StringWriter check = new StringWriter();
        new CheckText(new PrintWriter(check)).printSummary(ServerCheck.of(zooCfg));

        for (String text : List.of(adopt("zk").path("differences").toString(), check.toString())) {
            assertThat(text.contains("admin.serverAddress=0.0.0.0")).as(text).isEqualTo(isNarrower);
        }
    }

    @Test
    void theLastStepEnablesTheSessionSecret_andARollbackThenStartsByUndoingThat() throws Exception {
        install("3.9.5");
        JsonNode before = adopt("zk");
        assertThat(before.path("steps").findValuesAsString("what"))
                .last()
                .asString()
                .contains("matriarch.session.secretFile");
        assertThat(before.path("back").toString()).doesNotContain("secretFile");

        Path secrets = write("secrets", "a".repeat(32));
        Files.writeString(zooCfg, Files.readString(zooCfg) + "\nmatriarch.session.secretFile=" + secrets);

        JsonNode after = adopt("zk");
        assertThat(after.path("steps").toString()).doesNotContain("openssl");
        assertThat(after.path("back").get(0).toString()).contains("zookeeper the first line");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theStepsStoreTheDefaultsForEveryLaterStart(boolean hasUnit) throws Exception {
        install("3.10.0");
        if (hasUnit) {
            write("etc/systemd/system/zk.service", "[Service]\nExecStart=/opt/zk/bin/zkServer.sh start-foreground\n");
        }

        for (JsonNode step : adopt("zk").path("steps")) {
            if (step.path("what").asString().startsWith("Stop ZooKeeper")) {
                break;
            }
            shell(step.path("command").asString());
        }

        assertThat(Files.readAllLines(zooCfg)).contains("clientPort=2181", NO_ADMIN_PORT, "multiRead.maxOps=1000");
        assertThat(shell(". " + zooCfg.resolveSibling("java.env") + "; echo $SERVER_JVMFLAGS"))
                .isEqualToIgnoringNewLines("-Xmx300m " + CONTAINERS);
        JsonNode again = adopt("zk");
        assertThat(again.path("steps").get(0).path("what").asString()).startsWith("Stop ZooKeeper");
        assertThat(again.path("check").path("ports").toString())
                .contains(":2181")
                .doesNotContain(":8080");
    }

    @Test
    void withoutTheScript_theStartCommandHasTheJvmOption() throws Exception {
        install("3.10.0");
        script = null;

        assertThat(adopt("zk").path("steps").findValuesAsString("command"))
                .anyMatch(command -> command.contains(CONTAINERS + "' matriarch server"))
                .noneMatch(command -> command.contains("java.env"));
    }

    @Test
    void aValueOfTheUserWins() throws Exception {
        install("3.10.0");
        Files.writeString(zooCfg, Files.readString(zooCfg) + "\nadmin.enableServer=true\nfips-mode=false\n");
        write(
                "zk/conf/java.env",
                "JVMFLAGS='-Dzookeeper.multiRead.maxOps=5 -Dznode.container.maxNeverUsedIntervalMs=0'");

        JsonNode report = adopt("zk");

        assertThat(report.toString())
                .contains(":8080")
                .doesNotContain(NO_ADMIN_PORT, CONTAINERS, "maxOps=1000", "fips-mode=true");
    }

    @Test
    void aSecuredEnsembleKeepsItsRuleForPasswords() throws Exception {
        install("3.10.0");
        QuorumStores stores = QuorumStores.create(Files.createDirectory(root.resolve("keys")), "ip:127.0.0.1");
        write("data/myid", "1");
        Path jaas = write("jaas.conf", """
                Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_app="secret"; };
                """);
        write("zk/conf/java.env", "JVMFLAGS=-Djava.security.auth.login.config=" + jaas);
        Files.writeString(zooCfg, Files.readString(zooCfg) + """

                initLimit=5
                syncLimit=2
                server.1=127.0.0.1:2888:3888
                server.2=zk2.invalid:2888:3888
                server.3=zk3.invalid:2888:3888
                authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider
                sslQuorum=true
                """ + stores.settings());

        assertThat(adopt("zk").path("steps").toString()).contains("fips-mode=true");
    }

    @Test
    void aContainerGetsTheDefaultsOfTheReleaseThatTheUserNames() throws Exception {
        write("stack/zoo.env", "ZOO_MY_ID=1\n");
        Files.createDirectories(root.resolve("stack/data"));
        Files.createDirectories(root.resolve("stack/datalog"));
        assertThat(adopt("stack").path("differences").toString()).contains("--release");

        JsonNode report = adopt("stack", "--release", "3.10.0");

        // The image sets admin.enableServer itself.
        assertThat(report.path("steps").toString())
                .contains("JVMFLAGS", "-Dzookeeper.multiRead.maxOps=1000", CONTAINERS)
                .doesNotContain(NO_ADMIN_PORT, "zoo.cfg");
        assertThat(report.path("differences").toString()).doesNotContain("--release");
    }

    @Test
    void anInvalidReleaseIsAUsageError() {
        StringWriter err = new StringWriter();

        int exit = new CommandLine(new AdoptCommand(root, script))
                .setErr(new PrintWriter(err, true))
                .execute("--release", "3.10", root.resolve("zk").toString());

        assertThat(exit).isEqualTo(2);
        assertThat(err.toString()).contains("'3.10'", "3.10.0");
    }

    private void install(String release) throws IOException {
        write("zk/lib/zookeeper-jute-" + release + ".jar", "");
        write("zk/lib/zookeeper-" + release + ".jar", "");
    }

    private Path write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        return Files.writeString(root.resolve(file), text);
    }

    private static String shell(String command) throws Exception {
        return ProcessCommand.shell(command)
                .run(Duration.ofSeconds(30))
                .checked()
                .output();
    }

    private JsonNode adopt(String directory, String... options) throws IOException {
        StringWriter out = new StringWriter();
        List<String> arguments =
                new ArrayList<>(List.of("--json", root.resolve(directory).toString()));
        Stream.of(options).forEach(arguments::add);
        int exit = new CommandLine(new AdoptCommand(root, script))
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(out, true))
                .execute(arguments.toArray(String[]::new));
        assertThat(exit).as(out.toString()).isZero();
        return new JsonMapper().readTree(out.toString());
    }
}
