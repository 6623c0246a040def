package io.matriarch.cli.secured;

import static io.matriarch.harness.await.Await.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.cli.Launchers;
import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.harness.process.ProcessResult;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;

/**
 * Runs commands and scripts, and fails if their standard output has a log line. Short commands run in this JVM, unless
 * {@code -Dsecured.processes=true} is set. The test takes the place of systemd, and {@code sudo} does nothing.
 */
final class Terminal {
    private static final Pattern LOG_LINE =
            Pattern.compile("(?m)^.*\\d\\d:\\d\\d:\\d\\d.*\\b(TRACE|DEBUG|INFO|WARN|ERROR)\\b|^SLF4J|^\tat ");

    private static final String SYSTEMCTL = """
            #!/bin/sh
            echo "$1 $ID" > "$0.new" && mv "$0.new" "$0.request"
            while [ -e "$0.request" ]; do sleep 0.1; done
            """;

    private final SecuredEnsemble ensemble;
    private final List<Daemon> daemons = new ArrayList<>();

    /** A running command. */
    record Daemon(ChildProcess process, Path errorFile) implements AutoCloseable {
        String errors() throws IOException {
            return Files.readString(errorFile);
        }

        /** Waits for a match in the standard output or error. */
        Daemon awaitText(String regex) throws IOException {
            Pattern pattern = Pattern.compile(regex);
            await().atMost(Duration.ofSeconds(90))
                    .until(
                            () -> process.output() + errors(),
                            text -> pattern.matcher(text).find() || !process.isAlive());
            assertThat(process.output() + errors()).containsPattern(pattern);
            assertThat(process.output()).doesNotContainPattern(LOG_LINE);
            return this;
        }

        @Override
        public void close() {
            try (process) {
                process.terminate().awaitExit();
            }
            assertThat(process.output()).doesNotContainPattern(LOG_LINE);
        }
    }

    Terminal(SecuredEnsemble ensemble) {
        this.ensemble = ensemble;
    }

    void install() throws IOException {
        Launchers.install(ensemble.directory);
        Files.move(bin().resolve("installation"), bin().resolve("matriarch"));
        Files.writeString(bin().resolve("systemctl"), SYSTEMCTL);
        Files.writeString(bin().resolve("sudo"), "#!/bin/sh\nexec \"$@\"\n");
        for (String program : List.of("matriarch", "systemctl", "sudo")) {
            Files.setPosixFilePermissions(bin().resolve(program), PosixFilePermissions.fromString("rwx------"));
        }
    }

    ProcessResult run(Path context, String input, String line, Object... arguments) throws IOException {
        CommandLine root = Launchers.commandLine();
        List<String> words = words(line, arguments);
        CommandLine command = root;
        int depth = 0;
        while (depth < words.size() && command.getSubcommands().containsKey(words.get(depth))) {
            command = command.getSubcommands().get(words.get(depth++));
        }
        if (command.getCommandSpec().findOption("--context") != null) {
            words.addAll(depth, List.of("--context", context.toString()));
        }
        ProcessResult result = Boolean.getBoolean("secured.processes")
                ? matriarch(words)
                        .inputFrom(Files.writeString(newFile(), input))
                        .separateErrors()
                        .run(SecuredEnsemble.BOUND)
                : runInThisJvm(root, words, input);
        System.out.println(result);
        assertThat(result.output()).doesNotContainPattern(LOG_LINE);
        return result;
    }

    private static ProcessResult runInThisJvm(CommandLine root, List<String> words, String input) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        InputStream original = System.in;
        System.setIn(new ByteArrayInputStream(input.getBytes(UTF_8)));
        try {
            int exitCode = root.setOut(new PrintWriter(out))
                    .setErr(new PrintWriter(err))
                    .execute(words.toArray(String[]::new));
            return new ProcessResult(String.join(" ", words), exitCode, out.toString(), err.toString());
        } finally {
            System.setIn(original);
        }
    }

    Daemon start(Path context, String line, Object... arguments) throws IOException {
        return start(matriarch(words(line, arguments)).env("MATRIARCH_CONTEXT", context.toString()));
    }

    private Daemon start(ProcessCommand command) throws IOException {
        Path errors = newFile();
        Daemon daemon = new Daemon(command.outputTo(newFile()).errorsTo(errors).start(), errors);
        daemons.add(daemon);
        return daemon;
    }

    /** Runs a script in a new terminal, where no context is selected. Every command must succeed. */
    String paste(String script) throws IOException {
        return script(Map.of(), script);
    }

    /** Runs a script with the administrator's context, and with the variables that the runbooks have on one server. */
    String onServer(int sid, String script) throws IOException {
        return script(
                Map.of(
                        "MATRIARCH_CONTEXT", ensemble.admin.context().toString(),
                        "SERVERS", ensemble.addresses(),
                        "SELF", ensemble.address(sid),
                        "ID", Integer.toString(sid),
                        "MEMBERS", ensemble.memberLines(),
                        "CFG", ensemble.zooCfg(sid).toString(),
                        "DATA", ensemble.dataDir(sid).toString(),
                        "DEFAULTS", ensemble.home(sid).resolve("defaults").toString(),
                        "BACKUP", ensemble.directory.resolve("backup").toString(),
                        "RESTORED", ensemble.directory.resolve("restored").toString()),
                serverFlags() + script);
    }

    /** Returns the line that gives commands the server's JAAS file, which they need to check its configuration. */
    String serverFlags() {
        return ensemble.mode.systemProperties(Path.of(""), "server.jaas").entrySet().stream()
                .map(property -> " -D" + property)
                .collect(Collectors.joining("", "JVMFLAGS=\"-XX:TieredStopAtLevel=1", "\"\n"));
    }

    private String script(Map<String, String> variables, String script) throws IOException {
        try (Daemon shell =
                start(isolated(ProcessCommand.of("sh", "-eu", "-c", script)).env(variables))) {
            await(script).atMost(SecuredEnsemble.BOUND).until(() -> {
                serveSystemctl();
                return !shell.process().isAlive();
            });
            ProcessResult result = new ProcessResult(
                    script, shell.process().awaitExit(), shell.process().output(), shell.errors());
            System.out.println(result);
            return result.checked().output();
        }
    }

    private void serveSystemctl() throws IOException {
        Path request = bin().resolve("systemctl.request");
        if (Files.exists(request)) {
            String[] words = Files.readString(request).strip().split(" ");
            assertThat(words[0]).isIn("start", "stop", "restart");
            if (!words[0].equals("start")) {
                ensemble.stopServer(Integer.parseInt(words[1]));
            }
            if (!words[0].equals("stop")) {
                ensemble.startServer(Integer.parseInt(words[1]));
            }
            Files.delete(request);
        }
    }

    /** Returns the first command in an output that starts with {@code prefix}. */
    static String printed(String output, String prefix) {
        return output.lines()
                .map(String::strip)
                .filter(line -> line.startsWith(prefix))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no line starts with '" + prefix + "':\n" + output));
    }

    void stopDaemons() {
        daemons.forEach(daemon -> daemon.process().close());
    }

    private ProcessCommand matriarch(List<String> words) {
        return isolated(ProcessCommand.of(bin().resolve("matriarch").toString()).arguments(words));
    }

    /** Hides the developer's own contexts and witness. */
    private ProcessCommand isolated(ProcessCommand command) {
        return command.in(ensemble.directory)
                .withoutEnv(name -> name.startsWith("MATRIARCH_"))
                .withJavaHome()
                .firstOnPath(bin())
                .env("XDG_CONFIG_HOME", ensemble.directory.resolve("config").toString())
                .env(
                        "MATRIARCH_WITNESS",
                        ensemble.directory.resolve("witness.sock").toString())
                .env("MATRIARCH_CLASSES", "none")
                .env("JVMFLAGS", "-XX:TieredStopAtLevel=1");
    }

    private static List<String> words(String line, Object... arguments) {
        List<String> words = new ArrayList<>(List.of(line.split(" ")));
        Stream.of(arguments).map(String::valueOf).forEach(words::add);
        return words;
    }

    private Path newFile() throws IOException {
        return Files.createTempFile(ensemble.directory, "stream", ".txt");
    }

    private Path bin() {
        return ensemble.directory.resolve("bin");
    }
}
