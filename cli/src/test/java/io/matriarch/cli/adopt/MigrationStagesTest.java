package io.matriarch.cli.adopt;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.cli.check.CheckOptions;
import io.matriarch.cli.ensemble.QuorumStores;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.junit.VerifyTier;
import io.matriarch.provision.check.LimitResult.Status;
import io.matriarch.provision.check.ServerCheck;
import io.matriarch.provision.check.ShellVariable;
import io.matriarch.server.config.ConfigCheck;
import io.matriarch.server.config.ConfigLine.Effect;
import io.matriarch.server.config.MemberConfig;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.storage.RealFileSystem;
import io.matriarch.storage.SnapshotExport;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.NodeRecord;
import io.matriarch.wire.disk.SnapshotPiece;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The steps that {@code adopt} selects, and the files that their commands write. {@code AdoptionMatrix} runs them on real servers. */
@VerifyTier
class MigrationStagesTest {
    private static final String THREE =
            "server.1=127.0.0.1:2888:3888 server.2=127.0.0.2:2888:3888 server.3=127.0.0.3:2888:3888";

    @TempDir
    private Path root;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "1 | clientPortAddress=127.0.0.1                                   | 4       |",
                "1 | THREE                                                         | 1 2 3 4 |",
                "1 | THREE electionAlg=0                                           | 1 4     | electionAlg=3",
                "4 | THREE server.4=127.0.0.1:2889:3889:observer                   | 1 2 4   | is an observer",
                "1 | server.1=127.0.0.1:2888:3888 server.2=127.0.0.2:2888:3888     | 1 2 4   | without this server",
            })
    void onlyPossibleStepsArePrinted(int id, String lines, String numbers, String reason) throws IOException {
        configure(id, lines.replace("THREE", THREE));

        assertThat(String.join(" ", stages().findValuesAsString("number"))).isEqualTo(numbers);
        assertThat(adopt()).contains(reason == null ? "Matriarch" : reason).contains("To roll back");
        assertThat(adopt().contains("Not possible here")).isEqualTo(reason != null);
        assertThat(adopt().contains("stands=false")).isEqualTo(numbers.contains("3"));
    }

    @Test
    void observerInheritsSecretsAndGroups_butNoPortOrDirectory() throws Exception {
        QuorumStores stores = QuorumStores.create(Files.createDirectory(root.resolve("keys")), "ip:127.0.0.1");
        Path dynamic = Files.writeString(root.resolve("zoo.cfg.dynamic.100000000"), """
                server.1=0.0.0.0:2888:3888;2181
                server.2=127.0.0.1:2898:3898;2191
                server.3=127.0.0.1:2899:3899;2192
                group.1=1:2:3
                """);
        configure(
                1,
                "reconfigEnabled=true dynamicConfigFile=" + dynamic + " dataLogDir=" + root.resolve("log")
                        + " admin.enableServer=true observerMasterPort=2193 secureClientPort=2281 sslQuorum=true "
                        + stores.settings().replace('\n', ' ')
                        + stores.settings()
                                .replace("ssl.quorum.", "ssl.")
                                .strip()
                                .replace('\n', ' '));
        JsonNode stage = stages().get(1);

        run(stage.get("steps"), "Configure");

        Path zooCfg = root.resolve("the data/matriarch-observer/zoo.cfg");
        assertThat(ConfigCheck.of(zooCfg).lines()).allMatch(line -> line.effect() == Effect.USED);
        ServerConfig observer = ServerConfig.load(zooCfg);
        assertThat(stage.toString()).doesNotContain("password");
        assertThat(observer.quorumTls()).isPresent();
        assertThat(observer.groups()).isPresent();
        assertThat(observer.configText()).endsWith("version=0");
        assertThat(observer.isReconfigEnabled() || observer.admin().isEnabled()).isFalse();
        assertThat(observer.dataLogDir()).startsWith(zooCfg.getParent());
        assertThat(observer.members().get(0).host()).isEqualTo("127.0.0.1");
        MemberConfig own = observer.ownEntry().orElseThrow();
        assertThat(own.isParticipant()).isFalse();
        assertThat(List.of(
                        own.quorumPort(),
                        own.electionPort(),
                        observer.clientAddress().orElseThrow().port(),
                        observer.clientTls().orElseThrow().address().port()))
                .doesNotContain(2888, 3888, 2898, 3898, 2899, 3899, 2181, 2191, 2192, 2193, 2281);

        assertThat(stages().get(1).get("steps").toString())
                .as("a second report")
                .doesNotContain("Configure");
        run(stage.get("back"), "Delete");
        assertThat(root.resolve("the data").toFile().list()).containsOnly("myid");
    }

    @ParameterizedTest
    @CsvSource({"1, 2, 3, 1, 101", "1, 2, 3, 3, 103", "101, 102, 200, 101, 201", "1, 357, 358, 1, 103"})
    void observerIdIsUniqueInSessionIds(int first, int second, int third, int own, int expected) throws IOException {
        configure(
                own,
                "server.%d=127.0.0.1:2888:3888 server.%d=127.0.0.1:2889:3889 server.%d=127.0.0.1:2890:3890"
                        .formatted(first, second, third));

        assertThat(adopt()).contains("Configure observer " + expected + " ");
    }

    @Test
    void settingOfStep3IsAddedAndRemoved_throughASymbolicLink() throws IOException {
        Path zooCfg = configure(1, THREE);
        Files.createSymbolicLink(zooCfg, Files.move(zooCfg, root.resolve("managed.cfg")));
        JsonNode stages = stages();

        run(stages.get(2).get("steps"), "Add");
        assertThat(ServerConfig.load(zooCfg).leadership().standing().stands()).isFalse();
        assertThat(stages().get(2).get("steps").toString())
                .as("a second report")
                .doesNotContain("printf");

        run(stages.get(3).get("steps"), "Allow");
        assertThat(ServerConfig.load(zooCfg).leadership().standing().stands()).isTrue();
        assertThat(zooCfg).isSymbolicLink();
    }

    @ParameterizedTest
    @CsvSource({"matriarch.leader.stands=false, 3 4", "matriarch.leader.stands=true, 4"})
    void runningMatriarch_getsTheRemainingSteps(String line, String numbers) throws IOException {
        Path zooCfg = configure(1, THREE + " " + line);
        Files.writeString(
                Files.createDirectories(root.resolve("proc/4711")).resolve("cmdline"),
                String.join(
                        "\0", "java", "-cp", "matriarch.jar", "io.matriarch.cli.Start", "server", zooCfg.toString()));

        assertThat(String.join(" ", stages().findValuesAsString("number"))).isEqualTo(numbers);
        assertThat(adopt()).contains("Start ZooKeeper").doesNotContain("Stop ZooKeeper");
        assertThat(adopt().contains("Allow this server to lead")).isEqualTo(numbers.contains("3"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "1 | THREE                                                     | true",
                "4 | THREE server.4=127.0.0.1:2889:3889:observer               | true",
                "1 | THREE group.1=1:2:3 weight.1=2                            | true",
                "1 | THREE electionAlg=0                                       | false",
                "1 | server.1=127.0.0.1:2888:3888 server.2=127.0.0.2:2888:3888 | false",
            })
    void sectionThatStep4Names_isPrintedIfAnotherServerCanTakeStep3(int id, String lines, boolean isPrinted)
            throws IOException {
        configure(id, lines.replace("THREE", THREE));

        assertThat(adopt().contains("another server has taken step 3: 1. ")).isEqualTo(isPrinted);
    }

    @Test
    void step4_namesAListThatTheJsonHas() throws IOException {
        configure(1, THREE);

        assertThat(stages().at("/3/steps/0/what").asString()).contains("\"steps\" in JSON");
        assertThat(new JsonMapper().readTree(adopt("--json")).get("steps").toString())
                .contains("Stop ZooKeeper", "Start Matriarch");
    }

    @ParameterizedTest
    @CsvSource({
        "maxClientCnxns=60, true, false",
        "skipACL=yes, false, false",
        "enforce.auth.enabled=true enforce.auth.schemes=digest, true, true"
    })
    void unreadableZnode_requiresAContextOnlyToVerify(String lines, boolean forVerify, boolean forOthers)
            throws IOException {
        configure(1, THREE + " " + lines);
        storeUnreadableZnode();

        assertThat(new JsonMapper().readTree(adopt("--json")).findValuesAsString("command"))
                .filteredOn(command -> command.matches("matriarch (ensemble|shell) .*"))
                .anyMatch(command -> command.contains(" verify "))
                .anyMatch(command -> command.contains(" safe-to-stop "))
                .anyMatch(command -> command.endsWith(" sync /"))
                .allSatisfy(command -> assertThat(command.contains("--context"))
                        .as(command)
                        .isEqualTo(command.contains(" verify ") ? forVerify : forOthers));
    }

    @Test
    void serverCheck_explainsTheVariablesOfItsCommand() throws IOException {
        Path zooCfg = configure(1, THREE.replaceAll("0\\.(\\d):2888:3888", "0.1:288$1:388$1"));
        storeUnreadableZnode();

        ServerCheck check =
                ServerCheck.of(zooCfg).withCommands(zooCfg, true, CheckOptions.settings(CheckOptions.connection()));

        assertThat(String.join("\n", check.findings(Status.UNKNOWN)))
                .contains(ShellVariable.CONTEXT.word(), ShellVariable.CONTEXT.meaning)
                .contains(ShellVariable.SERVERS.word(), ShellVariable.SERVERS.meaning);
        assertThat(check.findings(Status.UNKNOWN))
                .anyMatch(finding -> finding.endsWith(ShellVariable.CONTEXT.word() + " [different-data]"));
    }

    private void storeUnreadableZnode() throws IOException {
        Iterator<SnapshotPiece> pieces = List.<SnapshotPiece>of(
                        new SnapshotPiece.Tables(Map.of(), Map.of(1L, List.of(new Acl(31, new Id("sasl", "ann"))))),
                        new SnapshotPiece.Nodes(List.of(
                                new NodeRecord("", Bytes.EMPTY, -1, 0, 0, 0, 0, 0, 0, 0, 0, 0),
                                new NodeRecord("/ann", Bytes.EMPTY, 1, 0, 0, 0, 0, 0, 0, 0, 0, 0))),
                        SnapshotPiece.End.BARE)
                .iterator();
        Path data = Files.createDirectories(root.resolve("the data/version-2"));
        SnapshotExport.write(new RealFileSystem(), data.resolve("snapshot.5").toString(), new Zxid(5), pieces::next);
        Files.writeString(data.resolve("currentEpoch"), "0");
        Files.writeString(data.resolve("acceptedEpoch"), "0");
    }

    /** The file has no final line break. */
    private Path configure(int id, String lines) throws IOException {
        Path data = Files.createDirectories(root.resolve("the data"));
        Files.writeString(data.resolve("myid"), id + "\n");
        return Files.writeString(
                root.resolve("zoo.cfg"),
                "  dataDir = " + data + "\nclientPort=2181\ninitLimit=10\nsyncLimit=5\n" + lines.replace(' ', '\n'));
    }

    private static void run(JsonNode steps, String start) {
        JsonNode step = steps.findParents("what").stream()
                .filter(each -> each.get("what").asString().startsWith(start))
                .findFirst()
                .orElseThrow();
        ProcessCommand.shell(step.get("command").asString()).run().checked();
    }

    private JsonNode stages() throws IOException {
        return new JsonMapper().readTree(adopt("--json")).get("stages");
    }

    private String adopt(String... options) {
        StringWriter out = new StringWriter();
        int exit = new CommandLine(new AdoptCommand(root, null))
                .setOut(new PrintWriter(out, true))
                .execute(Stream.concat(Stream.of(options), Stream.of("--release=3.9.5", root.toString()))
                        .toArray(String[]::new));
        assertThat(exit).as(out.toString()).isZero();
        return out.toString().replaceAll("\\s+", " ");
    }
}
