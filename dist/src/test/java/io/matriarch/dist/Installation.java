package io.matriarch.dist;

import static io.matriarch.harness.await.Await.await;

import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.harness.process.ProcessResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The tarball of this build, unpacked, with one server's configuration, and its scripts. */
final class Installation {
    private static final Duration BOUND = Duration.ofMinutes(2);

    /** What would reach the scripts from the environment of whoever runs the tests. */
    private static final String OTHERS = "ZOO.*|ZK_.*|JMX.*|.*JVMFLAGS|CLASSPATH|MATRIARCH_.*|JAVA_TOOL_OPTIONS";

    private final Path home;
    private final int port;
    private final Map<String, String> environment = new HashMap<>(Map.of("MATRIARCH_CLASSES", "none"));

    private Installation(Path home, int port) {
        this.home = home;
        this.port = port;
    }

    /** What a script answered. */
    record Answer(int exit, String out, String err) {}

    /** The tarball that this build made. */
    static Path tarball() {
        return only(Path.of("target"));
    }

    /** The only tarball in a directory. */
    static Path only(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            List<Path> found = files.filter(file -> file.toString().endsWith(".tar.gz"))
                    .sorted()
                    .toList();
            if (found.size() != 1) {
                throw new IllegalStateException("wanted one tarball in " + directory + ", found " + found);
            }
            return found.get(0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Unpacks it below a directory and gives its zoo.cfg a free port of this machine alone. */
    static Installation below(Path directory) throws IOException {
        ProcessCommand.of("tar", "xzf", tarball().toAbsolutePath().toString())
                .in(directory)
                .run(BOUND)
                .checked();
        try (Stream<Path> top = Files.list(directory);
                ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Installation it = new Installation(top.findFirst().orElseThrow(), free.getLocalPort());
            Path conf = it.file("conf/zoo.cfg");
            String text = Files.readString(conf)
                    .replace("clientPort=2181", "clientPort=" + it.port)
                    .replace("dataDir=data", "dataDir=" + it.file("data"));
            Files.writeString(conf, text + "\nadmin.enableServer=false\n");
            return it;
        }
    }

    int port() {
        return port;
    }

    Path file(String name) {
        return home.resolve(name);
    }

    Installation with(String variable, String value) {
        environment.put(variable, value);
        return this;
    }

    /** Runs a script of {@code bin} to its end. */
    Answer run(String script, String... arguments) {
        return run(prepared(script, arguments));
    }

    /** Waits until the server answers: on a busy machine that takes longer than its script waits. */
    void awaitServing() {
        await().atMost(BOUND).until(() -> ask(port, "srvr").contains("Mode:"));
    }

    /** Sends a four-letter word. Returns an empty string if the port is closed. */
    static String ask(int port, String word) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout((int) BOUND.toMillis());
            socket.getOutputStream().write(word.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        } catch (ConnectException notYet) {
            return "";
        }
    }

    /** A script of {@code bin}, ready to be started. */
    ProcessCommand prepared(String script, String... arguments) {
        return prepared(
                ProcessCommand.of(file("bin").resolve(script).toString()).arguments(arguments));
    }

    /** Gives a command the working directory and the environment of the scripts. */
    ProcessCommand prepared(ProcessCommand command) {
        return isolated(command).in(home).env(environment);
    }

    /** Removes the inherited variables that affect the scripts or a JVM. */
    static ProcessCommand isolated(ProcessCommand command) {
        return command.withoutEnv(name -> name.matches(OTHERS));
    }

    static Answer run(ProcessCommand command) {
        ProcessResult result = command.separateErrors().run(BOUND);
        return new Answer(result.exitCode(), result.output(), result.errors());
    }
}
