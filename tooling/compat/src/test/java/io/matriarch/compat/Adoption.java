package io.matriarch.compat;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.FourLetterWord;
import io.matriarch.harness.ensemble.Installation;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * An operator who takes running ZooKeeper servers through the steps that {@code matriarch adopt} prints, and back. The first three steps
 * use the server with the highest id, which ZooKeeper's election prefers.
 */
public final class Adoption implements AutoCloseable {
    private static final Duration BOUND = Duration.ofMinutes(2);
    private static final Duration ANSWER_BOUND = Duration.ofSeconds(5);
    private static final String START = "matriarch server ";
    private static final String STANDS = "matriarch.leader.stands";

    private final EnsembleProcess ensemble;
    private final ServerProcess first;
    private final Runnable awaitWrites;
    private final Map<ServerProcess, JsonNode> reports = new HashMap<>();
    /** The processes that the printed commands have started, by their log. */
    private final Map<Path, ChildProcess> matriarch = new HashMap<>();

    /** {@code awaitWrites} returns when the ensemble has committed further writes. */
    public Adoption(EnsembleProcess ensemble, Runnable awaitWrites) {
        this.ensemble = ensemble;
        this.first = ensemble.server(ensemble.servers().size());
        this.awaitWrites = awaitWrites;
    }

    /** Step 1, for seconds instead of days. */
    public void follow() throws IOException {
        for (JsonNode step : stage(first, 1).required("steps")) {
            String command = step.required("command").asString();
            assertThat(command).contains("--for 3d");
            shell(command.replace("--for 3d", "--for 3s")).run(BOUND).checked();
        }
    }

    /** Step 2. Returns the address that the steps give to clients. */
    public InetSocketAddress serveReads() throws IOException {
        JsonNode steps = stage(first, 2).required("steps");
        run(steps, first, observerLog());
        Matcher printed = Pattern.compile("clients at ([\\d.]+):(\\d+)").matcher(steps.toString());
        assertThat(printed.find()).as("an address in %s", steps).isTrue();
        InetSocketAddress address = new InetSocketAddress(printed.group(1), Integer.parseInt(printed.group(2)));
        assertThat(hasMode(address, "observer"))
                .as("the observer, see %s", observerLog())
                .isTrue();
        return address;
    }

    /** Step 3, from a new report, because ZooKeeper may have restarted. */
    public void vote() throws IOException {
        reports.remove(first);
        run(stage(first, 3).required("steps"), first, first.log());
    }

    /** Step 4. */
    public void allServers() throws IOException {
        for (ServerProcess server : others()) {
            run(report(server).required("steps"), server, server.log());
        }
        run(stage(first, 4).required("steps"), first, first.log());
        assertThat(Files.readString(zooCfg())).doesNotContain(STANDS);
    }

    /** Rolls back steps 4 and 3, or the only step of a standalone server. */
    public void rollBackServers() throws IOException {
        for (ServerProcess server : others()) {
            run(report(server).required("back"), server, server.log());
        }
        run(stage(first, others().isEmpty() ? 4 : 3).required("back"), first, first.log());
        assertThat(ensemble.running()).isEqualTo(ensemble.servers());
    }

    /** Rolls back step 2. */
    public void removeObserver() throws IOException {
        run(stage(first, 2).required("back"), first, observerLog());
        assertThat(first.directory().resolve("data/matriarch-observer")).doesNotExist();
    }

    /** Kills the leader, which must be a ZooKeeper server, and restarts it after another server has taken over. */
    public void changeLeader() {
        ServerProcess leader = leader();
        leader.kill();
        awaitWrites.run();
        leader.start();
        awaitServing();
    }

    /** Leaves the voter of step 3 as the only server with the whole history. It must lead, but not once the other two are back. */
    public void forceVoterToLead() {
        ServerProcess leader = leader();
        assertThat(leader).isNotSameAs(first);
        ServerProcess lagging = ensemble.server(3 - leader.sid());
        lagging.kill();
        awaitWrites.run();
        leader.kill();
        lagging.start();
        assertThat(leader()).isSameAs(first);
        awaitWrites.run();
        leader.start();
        await("a ZooKeeper server to lead")
                .atMost(BOUND)
                .until(() -> others().stream().anyMatch(server -> hasMode(server.clientAddress(), "leader")));
        awaitServing();
    }

    private ServerProcess leader() {
        return await("a leader")
                .atMost(BOUND)
                .until(
                        () -> ensemble.servers().stream()
                                .filter(server -> hasMode(server.clientAddress(), "leader"))
                                .toList(),
                        leaders -> leaders.size() == 1)
                .get(0);
    }

    /** Returns all servers but the first, the leader last. */
    private List<ServerProcess> others() {
        Map<Boolean, List<ServerProcess>> byRole = ensemble.servers().stream()
                .filter(server -> server != first)
                .collect(Collectors.partitioningBy(server -> hasMode(server.clientAddress(), "leader")));
        return Stream.concat(byRole.get(false).stream(), byRole.get(true).stream())
                .toList();
    }

    private Path zooCfg() {
        return first.directory().resolve("zoo.cfg");
    }

    private Path observerLog() {
        return first.directory().resolve("observer.log");
    }

    private JsonNode stage(ServerProcess server, int number) throws IOException {
        return report(server).required("stages").findParents("number").stream()
                .filter(stage -> stage.get("number").asInt() == number)
                .findFirst()
                .orElseThrow();
    }

    /** Runs adopt once for each server, while ZooKeeper is running there. */
    private JsonNode report(ServerProcess server) throws IOException {
        if (!reports.containsKey(server)) {
            CommandRun run = CommandRun.of(
                    "adopt",
                    "--json",
                    "--servers",
                    ensemble.connectString(),
                    server.directory().toString());
            assertThat(run.exit()).as(run.text()).isZero();
            JsonNode report = CommandRun.JSON.readTree(run.text());
            assertThat(report.path("release").asString()).isEqualTo("3.9.5");
            assertThat(report.path("pid").asLong()).isEqualTo(server.pid());
            assertThat(report.at("/check/database/znodes").asInt()).isGreaterThan(20);
            reports.put(server, report);
        }
        return reports.get(server);
    }

    /** Runs each command. A checkout has no zkServer.sh, so Matriarch runs in the foreground, and some steps are manual. */
    private void run(JsonNode steps, ServerProcess server, Path log) {
        assertThat(steps).isNotEmpty();
        for (JsonNode step : steps) {
            String what = step.required("what").asString();
            String command = step.path("command").asString("");
            if (command.contains(START)) {
                ProcessCommand start = shell(command.replace(START, "exec " + START));
                matriarch.put(log, start.appendOutputTo(log).start());
            } else if (command.isEmpty() && what.startsWith("Stop")) {
                matriarch.remove(log).terminate().awaitExit(BOUND);
            } else if (command.isEmpty() && what.startsWith("Start ZooKeeper")) {
                server.startAs(Flavor.APACHE);
            } else if (!command.isEmpty()) {
                shell(command).run(BOUND).checked();
                if (command.startsWith("kill ")) {
                    server.awaitOwnEnd(BOUND);
                } else if (what.startsWith("Wait until the server")) {
                    assertThat(hasMode(server.clientAddress(), ""))
                            .as("serving after: %s", command)
                            .isTrue();
                    awaitServing();
                }
            }
        }
    }

    private static ProcessCommand shell(String command) {
        return ProcessCommand.shell(command)
                .withoutEnv(List.of("JVMFLAGS", "SERVER_JVMFLAGS", "JAVA_TOOL_OPTIONS")::contains)
                .withJavaHome()
                .firstOnPath(Installation.launcher().getParent());
    }

    private void awaitServing() {
        for (ServerProcess server : ensemble.servers()) {
            await(server + " to serve").atMost(BOUND).until(() -> hasMode(server.clientAddress(), ""));
        }
        awaitWrites.run();
    }

    private static boolean hasMode(InetSocketAddress address, String mode) {
        try {
            return FourLetterWord.send(address, "srvr", ANSWER_BOUND).contains("Mode: " + mode);
        } catch (IOException notListening) {
            return false;
        }
    }

    /** Waits for 20 further writes of each writer. */
    public static void awaitWrites(List<Writer> writers) {
        Writer.awaitWrites(writers, 20, BOUND);
    }

    /** Stops the writers, and returns what the servers have lost of their znodes and sessions. */
    List<Verdict.Complaint> losses(List<Writer> writers) throws Exception {
        Verdict verdict = new Verdict();
        for (Writer writer : writers) {
            writer.stopWriting();
            verdict.requireSession(writer);
        }
        List<String> paths = writers.stream()
                .flatMap(writer -> writer.acknowledgedNames().stream().map(name -> writer.path() + "/" + name))
                .toList();
        SortedMap<String, List<String>> trees = KillsInTurn.trees(ensemble);
        return verdict.requireAll(paths, trees).requireEqual(trees).complaints();
    }

    @Override
    public void close() {
        matriarch.values().forEach(ChildProcess::close);
    }
}
