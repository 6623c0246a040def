package io.matriarch.dist;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.dist.Installation.Answer;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Swaps generated installations with the commands that {@code adopt} prints. Each has one defect at first, which must block the migration.
 * Without the defect it must be approved, and the swapped server must join two ZooKeeper servers and behave as before. Before
 * the swap, the observer of step 2 runs next to it.
 *
 * <p>The release check generates 32 installations.
 */
class AdoptionMatrix {
    private static final Duration BOUND = Duration.ofMinutes(3);
    private static final List<ChildProcess> PEERS = new ArrayList<>();

    /** Options that ZooKeeper runs with and ignores. */
    private static final List<String> INERT = List.of(
            "-Dzookeeper.maxSessionTimeout=9000",
            "-Dzookeeper.sslQuorum=true",
            "-Dzookeeper.localSessionsEnabled=true",
            "-Dzookeeper.reconfigEnabled=true");

    @TempDir
    private static Path directory;

    private static Installation matriarch;
    private static Path library;
    private static String members;

    /** A line in a file, and a word that the report must have. */
    private record Defect(String file, String line, String word) {
        static Defect option(String option, String word) {
            return new Defect("conf/java.env", "JVMFLAGS=\"$JVMFLAGS " + option + "\"", word);
        }
    }

    @BeforeAll
    static void startPeers() throws IOException {
        matriarch = Installation.below(directory);
        library = directory.resolve("lib");
        ProcessCommand.of("cp", "-r", "../tooling/harness/target/apache-lib", library.toString())
                .run()
                .checked();
        ProcessCommand.of("chmod", "-R", "a+rX", directory.toString()).run().checked();
        members = Stream.of(1, 2, 3)
                .map(id -> "server." + id + "=127.0.0.1:" + FreePorts.next() + ":" + FreePorts.next())
                .collect(Collectors.joining("\n"));
        for (int id = 2; id <= 3; id++) {
            GeneratedInstallation peer = new GeneratedInstallation(directory.resolve("peer" + id), id, id, members);
            PEERS.add(peer.startZooKeeper(library));
            if (id == 3) {
                behavior(peer);
            }
        }
    }

    @AfterAll
    static void stopPeers() {
        PEERS.forEach(ChildProcess::close);
    }

    static LongStream seeds() {
        return LongStream.iterate(Long.getLong("matriarch.seed", 0), seed -> seed + 1)
                .limit(Long.getLong("matriarch.seeds", 32));
    }

    private static Defect defect(GeneratedInstallation server, long seed) {
        return switch (Math.floorMod(seed, 8)) {
            case 0, 4 -> {
                String option = server.pick(INERT.toArray(String[]::new));
                server.options.add(option);
                yield Defect.option(option, option + " has no effect");
            }
            case 1 -> {
                String name = server.pick("UseConcMarkSweepGC", "PrintGCDateStamps", "UseGCLogFileRotation");
                yield Defect.option("-XX:+" + name, name);
            }
            case 2 ->
                new Defect(
                        "conf/zoo.cfg",
                        server.pick("tickTime=500", "syncLimit=3", "maxClientCnxns=5"),
                        "ZooKeeper reports");
            case 3 ->
                Defect.option(server.pick("-javaagent:", "-Xloggc:", "@") + server.home.resolve("gone/file"), "gone");
            case 5 -> Defect.option("-Dzookeeper.skipACL=yes", "skipACL");
            case 6 ->
                new Defect(
                        "conf/zoo.cfg",
                        "admin.enableServer=true\nadmin.serverAddress=127.0.0.1\nadmin.serverPort="
                                + members.substring(members.lastIndexOf(':') + 1),
                        "another process");
            default -> new Defect("conf/java.env", "echo no vault; exit 1", "no vault");
        };
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void approvedInstallation_behavesAsBefore(long seed) throws IOException {
        GeneratedInstallation server =
                new GeneratedInstallation(directory.resolve("seed" + seed), seed, 1, seed % 6 == 3 ? "" : members);
        Defect defect = defect(server, seed);
        Path log = server.home.resolve("logs/own.log");
        List<String> before;
        JsonNode report;
        try (ChildProcess zooKeeper = server.startZooKeeper(library)) {
            before = behavior(server);
            String logged = Files.readString(log);
            Path file = server.append(defect.file(), "");
            String healthy = Files.readString(file);
            server.append(defect.file(), defect.line());
            assertThat(adopt(server, 1).get("obstacles").toString()).contains(defect.word());
            Files.writeString(file, healthy);
            report = adopt(server, 0);
            assertThat(log).content().startsWith(logged);
            assertThat(server.home.resolve("logs").toFile().list()).containsOnly("own.log", "gc.log");
            assertThat(server.home.resolve("data").toFile().list()).containsOnly("myid", "version-2");
            if (seed % 6 != 3) {
                serveReads(server, report.get("stages").get(1));
                assertThat(log).content().startsWith(logged).doesNotContain("Matriarch");
                assertThat(behavior(server)).isEqualTo(before);
            }
            runStep(server, report.get("steps"), "Stop ZooKeeper");
            zooKeeper.awaitExit();
        }
        try {
            runStep(server, report.get("steps"), "Start Matriarch");
            runStep(server, report.get("steps"), "Wait until");
            assertThat(Installation.ask(server.clientPort, "srvr")).contains("Mode:");
            assertThat(behavior(server)).isEqualTo(before);
            assertThat(log).content().contains("Matriarch");
        } finally {
            runStep(server, report.get("back"), "Stop Matriarch");
        }
    }

    /** The observer must share no port or file with ZooKeeper, and must leave nothing behind. */
    private static void serveReads(GeneratedInstallation server, JsonNode stage) throws IOException {
        Matcher address = Pattern.compile("clients at 127.0.0.1:(\\d+)").matcher(stage.toString());
        assertThat(address.find()).as("an address in %s", stage).isTrue();
        int port = Integer.parseInt(address.group(1));
        runStep(server, stage.get("steps"), "Configure observer");
        try {
            runStep(server, stage.get("steps"), "Start the observer");
            runStep(server, stage.get("steps"), "Wait until");
            assertThat(Installation.ask(port, "srvr")).contains("Mode: observer");
        } finally {
            runStep(server, stage.get("back"), "Stop the observer");
        }
        runStep(server, stage.get("back"), "Delete");
        assertThat(server.home.resolve("logs").toFile().list()).containsOnly("own.log", "gc.log");
        assertThat(server.home.resolve("data").toFile().list()).containsOnly("myid", "version-2");
    }

    private static JsonNode adopt(GeneratedInstallation server, int exitCode) throws IOException {
        Answer answer = matriarch.run("matriarch", "adopt", "--json", server.home.toString());
        assertThat(answer.exit()).as(answer.toString()).isEqualTo(exitCode);
        return new JsonMapper().readTree(answer.out());
    }

    private static void runStep(GeneratedInstallation server, JsonNode steps, String start) {
        JsonNode step = steps.findParents("what").stream()
                .filter(each -> each.get("what").asString().startsWith(start))
                .findFirst()
                .orElseThrow();
        server.asUser(ProcessCommand.shell(step.get("command").asString()))
                .firstOnPath(matriarch.file("bin"))
                .withJavaHome()
                .run(BOUND)
                .checked();
    }

    /** Waits until the server is serving and returns what a client sees. Fails if a monitoring port is closed. */
    private static List<String> behavior(GeneratedInstallation server) throws IOException {
        await().atMost(BOUND)
                .ignoreExceptions()
                .until(() -> Installation.ask(server.clientPort, "srvr").contains("Mode:"));
        for (int port : server.monitoringPorts) {
            new Socket(InetAddress.getLoopbackAddress(), port).close();
        }
        List<String> seen = new ArrayList<>();
        for (String word : List.of("srvr", "conf", "envi", "ruok")) {
            Installation.ask(server.clientPort, word)
                    .lines()
                    .filter(line ->
                            word.equals("conf") ? !line.contains("Size=") : line.matches("(Mode|user\\.|imok).*"))
                    .forEach(seen::add);
        }
        return seen;
    }
}
