package io.matriarch.compat;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.FourLetterWord;
import io.matriarch.harness.ensemble.Installation;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * What {@code matriarch adopt} says of running ZooKeeper servers, and the steps that it prints, followed to the letter while a client
 * writes; then back.
 */
final class Adoption {
    private static final Duration BOUND = Duration.ofSeconds(60);
    private static final Duration ANSWER_BOUND = Duration.ofSeconds(2);
    private static final int WRITTEN_IN_EACH_STEP = 20;
    private static final String START = "matriarch server ";

    private final EnsembleProcess ensemble;
    private final Map<ServerProcess, ChildProcess> matriarch = new LinkedHashMap<>();

    /** Of Apache's servers that are laid out and do not run. */
    Adoption(EnsembleProcess ensemble) {
        this.ensemble = ensemble;
    }

    /** Returns what is wrong after it. */
    Verdict thereAndBack() throws Exception {
        ensemble.startAll();
        ensemble.awaitServing(BOUND);
        try (Writer writer = new Writer(ensemble.connectString(), "/written", Duration.ofMillis(10))) {
            awaitWrites(writer);
            List<ServerProcess> inOrder = new ArrayList<>(ensemble.servers());
            if (inOrder.size() > 1) {
                Collections.swap(inOrder, inOrder.indexOf(ensemble.leader()), inOrder.size() - 1);
            }
            for (ServerProcess server : inOrder) {
                JsonNode adoption = adopt(server);
                follow(adoption.path("steps"), server, inOrder.indexOf(server) == inOrder.size() - 1);
                awaitWrites(writer);
            }
            for (ServerProcess server : inOrder) {
                matriarch.get(server).terminate().awaitExit(BOUND);
                server.startAs(Flavor.APACHE);
                awaitServing(server);
                awaitWrites(writer);
            }
            writer.stopWriting();
            SortedMap<String, List<String>> trees = KillsInTurn.trees(ensemble);
            List<String> paths = writer.acknowledgedNames().stream()
                    .map(name -> writer.path() + "/" + name)
                    .toList();
            return new Verdict().requireAll(paths, trees).requireEqual(trees).requireSession(writer);
        } finally {
            matriarch.values().forEach(ChildProcess::close);
        }
    }

    /** While the server runs. */
    private static JsonNode adopt(ServerProcess server) throws IOException, InterruptedException {
        CommandRun run = CommandRun.of("adopt", "--json", server.directory().toString());
        assertThat(run.exit()).as(run.text()).isZero();
        JsonNode adoption = new JsonMapper().readTree(run.text());
        assertThat(adoption.path("release").asText()).isEqualTo("3.9.5");
        assertThat(adoption.path("pid").asLong()).isEqualTo(server.pid());
        assertThat(adoption.path("check").path("database").path("znodes").asInt())
                .isGreaterThan(WRITTEN_IN_EACH_STEP);
        return adoption;
    }

    private void follow(JsonNode steps, ServerProcess server, boolean isLast) throws Exception {
        assertThat(steps).hasSizeGreaterThan(2);
        for (JsonNode step : steps) {
            String what = step.path("what").asText();
            String command = step.path("command").asText();
            for (ServerProcess member : ensemble.servers()) {
                command = command.replace(
                        ":PORT" + member.sid(), ":" + member.clientAddress().getPort());
            }
            if (what.startsWith("After the last server") && !isLast) {
                continue;
            }
            if (command.contains(START)) {
                // So that the process is the server's.
                matriarch.put(
                        server,
                        shell(command.replace(START, "exec " + START))
                                .appendOutputTo(server.log())
                                .start());
                awaitServing(server);
                continue;
            }
            shell(command).run(BOUND).checked();
            if (command.startsWith("kill ")) {
                server.awaitOwnEnd(BOUND);
            }
        }
    }

    private static ProcessCommand shell(String command) {
        return ProcessCommand.shell(command)
                .withoutEnv(List.of("JVMFLAGS", "SERVER_JVMFLAGS", "JAVA_TOOL_OPTIONS")::contains)
                .withJavaHome()
                .firstOnPath(Installation.launcher().getParent());
    }

    /** Whoever started it. */
    private static void awaitServing(ServerProcess server) {
        await(server + " to serve").atMost(BOUND).until(() -> isServing(server));
    }

    private static boolean isServing(ServerProcess server) {
        try {
            return FourLetterWord.send(server.clientAddress(), "srvr", ANSWER_BOUND)
                    .contains("Mode: ");
        } catch (IOException notListening) {
            return false;
        }
    }

    private static void awaitWrites(Writer writer) {
        int before = writer.count();
        await("writes").atMost(BOUND).until(() -> writer.count() >= before + WRITTEN_IN_EACH_STEP);
    }
}
