package io.matriarch.compat.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Installation;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Runs shell commands as an operator would on the machine of one server, with the variables of docs/guide/disaster-recovery.md. The test
 * takes the place of systemd, and {@code sudo} does nothing.
 */
final class OperatorShell {
    private static final String REQUEST = "@systemctl ";
    private static final String PRELUDE =
            "sudo() { \"$@\"; }\nsystemctl() { echo \"" + REQUEST + "$*\"; read -r done; }\n";
    private static final String HEAP = "ZK_SERVER_HEAP=";
    private static final int BOUND_SECONDS = 180;

    private final EnsembleProcess ensemble;
    private final Map<String, String> defined = new HashMap<>();
    private final Map<Integer, List<String>> wrappers = new HashMap<>();

    OperatorShell(EnsembleProcess ensemble) {
        this.ensemble = ensemble;
    }

    /** Runs a server and the commands on its machine behind {@code words}, such as {@code nsenter}. */
    void wrap(int sid, List<String> words) {
        wrappers.put(sid, words);
    }

    int size() {
        return ensemble.servers().size();
    }

    String address(int sid) {
        return ensemble.server(sid).connectString();
    }

    Map<String, String> variables(int sid) {
        Path home = ensemble.server(sid).directory();
        return Map.of(
                "SERVERS",
                ensemble.connectString(),
                "SELF",
                address(sid),
                "ID",
                String.valueOf(sid),
                "RESTORED",
                home.resolveSibling("restored").toString(),
                "CFG",
                home.resolve("zoo.cfg").toString(),
                "DATA",
                home.resolve("data").toString(),
                "DEFAULTS",
                home.resolve("defaults").toString(),
                "BACKUP",
                home.resolveSibling("backup").toString());
    }

    /** Sets a further variable on all machines. */
    void define(String name, String value) {
        defined.put(name, value);
    }

    /** Runs {@code script} on the machine of server {@code sid}, requires every command to succeed, and returns the output. */
    String run(int sid, String script) throws IOException, InterruptedException {
        ChildProcess process = ProcessCommand.of("sh", "-eu", "-c", PRELUDE + script)
                .wrappedIn(wrappers.getOrDefault(sid, List.of()))
                .in(ensemble.server(sid).directory())
                .env(variables(sid))
                .env(defined)
                .firstOnPath(Installation.launcher().getParent())
                .start();
        CompletableFuture<Void> watchdog = CompletableFuture.runAsync(
                process::close, CompletableFuture.delayedExecutor(BOUND_SECONDS, TimeUnit.SECONDS));
        StringBuilder output = new StringBuilder();
        try (BufferedReader lines = process.reader();
                Writer replies = process.input()) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.startsWith(REQUEST)) {
                    systemctl(ensemble.server(sid), line.substring(REQUEST.length()));
                    replies.append('\n').flush();
                } else {
                    output.append(line).append('\n');
                }
            }
            assertThat(process.awaitExit())
                    .as("on server %d:%n%s%n%s", sid, script, output)
                    .isZero();
            return output.toString();
        } finally {
            watchdog.cancel(false);
            process.close();
        }
    }

    private void systemctl(ServerProcess server, String arguments) throws IOException {
        assertThat(arguments).isIn("start matriarch", "stop matriarch", "restart matriarch");
        if (!arguments.startsWith("start") && server.isAlive()) {
            server.stop();
        }
        if (!arguments.startsWith("stop") && !server.isAlive()) {
            List<String> words = new ArrayList<>(wrappers.getOrDefault(server.sid(), List.of()));
            Path defaults = Path.of(variables(server.sid()).get("DEFAULTS"));
            for (String line : Files.exists(defaults) ? Files.readAllLines(defaults) : List.<String>of()) {
                assertThat(line).startsWith(HEAP);
                words.addAll(List.of("env", "JVMFLAGS=-Xmx" + line.substring(HEAP.length()) + "m"));
            }
            server.startWithWrapper(words);
        }
    }
}
