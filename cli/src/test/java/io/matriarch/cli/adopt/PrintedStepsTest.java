package io.matriarch.cli.adopt;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.cli.ensemble.EnsembleCommand;
import io.matriarch.cli.shell.ShellCommand;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.harness.process.ProcessResult;
import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The rules for every step that {@code adopt} prints, for each kind of installation. The commands run in a shell, in which scripts that
 * print their arguments replace the servers and the service manager. {@code AdoptionMatrix} runs them on real servers.
 */
@VerifyTier
class PrintedStepsTest {
    /** Above the highest process ID of Linux. */
    private static final long NO_PROCESS = 99_999_999;

    private static final String ECHO = "#!/bin/sh\nprintf '%s|' \"${0##*/}\" \"$@\"; echo\n";
    private static final String NO_KILL = "kill() { echo \"kill|$1|\"; }\n";
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{(\\w+):\\?}");
    private static final Pattern PRINTED_COMMAND = Pattern.compile("(?m)^ {7}\\S(?:.*\\\\\n)*.*");

    @TempDir
    private Path root;

    private final int port = FreePorts.next();

    enum Kind {
        STOPPED_TARBALL,
        RUNNING_TARBALL,
        FOREGROUND,
        UNIT,
        INIT_SCRIPT,
        CONTAINER,
        MIGRATED
    }

    enum Members {
        STANDALONE(""),
        TWO("server.1=127.0.0.1:2888:3888 server.2=127.0.0.2:2888:3888"),
        THREE("server.1=127.0.0.1:2888:3888 server.2=127.0.0.2:2888:3888 server.3=127.0.0.3:2888:3888"),
        ONE_HOST("server.1=127.0.0.1:2888:3888 server.2=127.0.0.1:2889:3889 server.3=127.0.0.1:2890:3890");

        final String lines;

        Members(String lines) {
            this.lines = lines;
        }
    }

    static Stream<Arguments> installations() {
        return Stream.of(Kind.values())
                .flatMap(kind -> Stream.of(Members.values()).map(members -> Arguments.of(kind, members)));
    }

    @ParameterizedTest
    @MethodSource("installations")
    void everyStepCanBeRunAsPrinted(Kind kind, Members members) throws IOException {
        install(kind, members, NO_PROCESS);
        JsonNode report = new JsonMapper().readTree(adopt("--json"));
        String text = adopt();

        List<JsonNode> lists = new ArrayList<>(List.of(report.get("steps"), report.get("back")));
        report.get("stages").forEach(stage -> lists.addAll(List.of(stage.get("steps"), stage.get("back"))));
        lists.forEach(PrintedStepsTest::checkRules);
        assertThat(text).doesNotContainIgnoringCase("skip");
        assertThat(text.contains("safe-to-stop"))
                .as(text)
                .isEqualTo(kind != Kind.MIGRATED && members.ordinal() >= Members.THREE.ordinal());

        List<String> commands = PRINTED_COMMAND
                .matcher(text)
                .results()
                .map(found -> found.group().strip())
                .toList();
        assertThat(commands)
                .isNotEmpty()
                .allSatisfy(command -> assertThat(report.findValuesAsString("command"))
                        .contains(command.replaceAll(" \\\\\n +", " ")));
        // The observer's rollback is printed after its steps, so the printed order is a valid one.
        List<String> calls = shell("set -e\n" + String.join(" || exit\n", commands))
                .checked()
                .lines();
        assertThat(calls).isNotEmpty().noneMatch(call -> call.matches(".*[|:](HOST|PORT\\d*|CONTAINER)[|:,].*"));
        for (String call : calls) {
            List<String> words = List.of(call.substring(0, call.length() - 1).split("\\|", -1));
            if (words.get(0).equals("matriarch")) {
                new CommandLine(words.get(1).equals("shell") ? new ShellCommand() : new EnsembleCommand())
                        .parseArgs(words.subList(2, words.size()).toArray(String[]::new));
            }
        }
    }

    private static void checkRules(JsonNode steps) {
        boolean isWaitDue = false;
        for (JsonNode step : steps) {
            String what = step.get("what").asString();
            String command = step.path("command").asString("");
            assertThat(what).doesNotContainPattern("(?i)\\bskip\\b|after the last server|repeat adopt");
            if (what.matches("(?i).*\\bwait\\b.*")) {
                assertThat(command).as(what).containsPattern("timeout \\d+ sh -c 'while | --wait \\d+m sync /$");
            }
            VARIABLE.matcher(command)
                    .results()
                    .forEach(variable -> assertThat(steps.get(0).get("what").asString())
                            .contains("variable " + variable.group(1) + " "));
            assertThat(!isWaitDue || what.startsWith("Wait until"))
                    .as("a wait before '%s'", what)
                    .isTrue();
            isWaitDue = what.matches("(Start|Restart) .*") && !what.contains("empty volumes");
        }
        assertThat(isWaitDue).as("a wait after %s", steps).isFalse();
    }

    @Test
    void stop_waitsForTheProcess_andFailsAtItsBound() throws IOException {
        try (ChildProcess server =
                ProcessCommand.of("sh", "-c", "echo up; read line", "zookeeper").start()) {
            server.awaitLine("up");
            install(Kind.FOREGROUND, Members.STANDALONE, server.pid());
            String stop = command("steps", "Stop ZooKeeper");
            assertThat(stop).as("without a PID file").startsWith("kill " + server.pid());

            assertThat(shell(stop.replace("timeout 120", "timeout 0.5")).exitCode())
                    .isEqualTo(124);
            server.kill().awaitExit();
            assertThat(shell(stop).exitCode()).isZero();
        }
    }

    @Test
    void waitForAServerThatNeverServes_failsAtItsBound() throws IOException {
        install(Kind.STOPPED_TARBALL, Members.THREE, NO_PROCESS);
        String[] words = command("steps", "Wait until")
                .replace("matriarch shell ", "")
                .replace("10m", "300ms")
                .split(" ", -1);
        StringWriter out = new StringWriter();

        CommandLine shell = new CommandLine(new ShellCommand());
        shell.getCommandSpec().versionProvider(() -> new String[] {"test"});

        int exit = shell.setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(out, true))
                .execute(words);

        assertThat(exit).isNotZero();
        assertThat(out.toString()).contains("127.0.0.1:" + port).doesNotContain("Usage");
    }

    @Test
    void unit_getsTheScriptAndZooKeepersLogDirectory_untilTheRollback() throws IOException {
        install(Kind.UNIT, Members.STANDALONE, NO_PROCESS);
        Path dropIn = root.resolve("etc/systemd/system/zk.service.d/zz-matriarch.conf");
        String write = command("steps", "Make the unit");

        shell(write).checked();
        assertThat(Files.readAllLines(dropIn))
                .contains(
                        "Environment=\"ZOO_LOG_DIR=" + root.resolve("zk/logs") + "\"",
                        "ExecStart=/bin/sh -c '" + root.resolve("matriarch/zkServer.sh") + " --config "
                                + root.resolve("zk/conf") + " start-foreground'");
        assertThat(command("steps", "Make the unit")).as("a second report").isEqualTo(write);

        shell(command("back", "Make the unit")).checked();
        assertThat(dropIn).doesNotExist();
    }

    private void install(Kind kind, Members members, long pid) throws IOException {
        for (String program : List.of(
                "bin/systemctl", "bin/docker", "bin/matriarch", "zk/bin/zkServer.sh", "matriarch/zkServer.sh")) {
            assertThat(write(program, ECHO).toFile().setExecutable(true)).isTrue();
        }
        write("zk/data/myid", "1");
        if (kind == Kind.CONTAINER) {
            Files.createDirectories(root.resolve("zk/datalog"));
            write(
                    "zk/zoo.env",
                    "ZOO_MY_ID=1\n"
                            + (members.lines.isEmpty()
                                    ? ""
                                    : "ZOO_SERVERS=" + (members.lines + " ").replace(" ", ";2181 ")));
            return;
        }
        Path zooCfg = write(
                "zk/conf/zoo.cfg",
                "dataDir=" + root.resolve("zk/data")
                        + "\ninitLimit=10\nsyncLimit=5\nclientPortAddress=127.0.0.1\nclientPort=" + port + "\n"
                        + members.lines.replace(' ', '\n'));
        if (kind != Kind.STOPPED_TARBALL) {
            write(
                    "proc/" + pid + "/cmdline",
                    String.join(
                            "\0",
                            "java",
                            "-Dzookeeper.log.dir=" + root.resolve("zk/bin/../logs"),
                            "-cp",
                            kind == Kind.MIGRATED ? "matriarch.jar" : "zookeeper.jar",
                            "org.apache.zookeeper.server.quorum.QuorumPeerMain",
                            zooCfg.toString()));
        }
        if (kind == Kind.RUNNING_TARBALL) {
            write("zk/data/zookeeper_server.pid", Long.toString(pid));
        } else if (kind == Kind.INIT_SCRIPT) {
            write("etc/init.d/zookeeper", "");
        } else if (kind == Kind.UNIT) {
            write(
                    "etc/systemd/system/zk.service",
                    "[Service]\nExecStart=/bin/sh -c '" + root.resolve("zk/bin/zkServer.sh") + " start-foreground'\n");
        }
    }

    private Path write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        return Files.writeString(root.resolve(file), text);
    }

    private String command(String list, String start) {
        return new JsonMapper()
                .readTree(adopt("--json")).get(list).findParents("what").stream()
                        .filter(step -> step.get("what").asString().startsWith(start))
                        .findFirst()
                        .orElseThrow()
                        .get("command")
                        .asString();
    }

    private ProcessResult shell(String script) {
        return ProcessCommand.shell(
                        NO_KILL + "SERVERS=127.0.0.1:1 SELF=127.0.0.1:1 CONTAINER=old NEW_CONTAINER=new\n" + script)
                .firstOnPath(root.resolve("bin"))
                .run();
    }

    private String adopt(String... options) {
        StringWriter out = new StringWriter();
        int exit = new CommandLine(new AdoptCommand(root, root.resolve("matriarch/zkServer.sh")))
                .setOut(new PrintWriter(out, true))
                .execute(Stream.concat(
                                Stream.of(options),
                                Stream.of("--release=3.9.5", root.resolve("zk").toString()))
                        .toArray(String[]::new));
        assertThat(exit).as(out.toString()).isZero();
        return out.toString();
    }
}
