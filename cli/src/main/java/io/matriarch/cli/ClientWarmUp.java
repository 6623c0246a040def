package io.matriarch.cli;

import io.matriarch.cli.option.ArgumentEncoding;
import io.matriarch.testkit.TestEnsemble;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PipedReader;
import java.io.PipedWriter;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The training run for the class archive of the client commands. The server runs in another JVM, because its classes would add to the
 * resident memory of every client.
 */
final class ClientWarmUp {
    private static final String LISTENING = "listening on ";
    private static final int TIMEOUT_MINUTES = 10;

    private ClientWarmUp() {}

    /** Runs the training and exits with 0 if it succeeds. The argument is a directory for the files of the server. */
    public static void main(String[] args) throws IOException {
        // No user watches a run in the background.
        CompletableFuture.delayedExecutor(TIMEOUT_MINUTES, TimeUnit.MINUTES, Runnable::run)
                .execute(() -> Runtime.getRuntime().halt(1));
        Process server = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-Xmx128m",
                        "-Djava.io.tmpdir=" + args[0],
                        "-Dmatriarch.log.level=OFF",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Server.class.getName())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String servers = textAfter(LISTENING, server.inputReader());
        ArgumentEncoding.exitIfDamaged(args);
        System.out.println(Start.class.getName() + ": " + Version.line());
        Main.reserveStandardOutput();
        boolean hasSucceeded = runCommands(servers);
        // A longer command also loads the classes of a leader's delayed work. An installation lists other commands.
        System.setProperty("matriarch.installed", "true");
        run("elect --context none --servers " + servers + " --path /warm-up --once -- sleep 1");
        runSidecar(servers);
        System.exit(hasSucceeded ? 0 : 1);
    }

    /** Runs the commands that scripts start most often, without the user's context. Returns whether they succeeded. */
    static boolean runCommands(String servers) {
        String connection = " --context none --servers " + servers;
        return run("shell" + connection + " create /warm-up data")
                && run("shell" + connection + " get /warm-up")
                && run("shell" + connection + " ls /")
                && run("elect" + connection + " --path /warm-up --no-wait -- true");
    }

    private static boolean run(String line) {
        String[] arguments = line.split(" ");
        ClientPreloader.start(arguments).run();
        return Main.commandLine(arguments).execute(arguments) == 0;
    }

    /** Starts a sidecar, which runs until the process exits, and lets one candidate lead and another one wait. */
    private static void runSidecar(String servers) throws IOException {
        String[] arguments = {"sidecar", "--context", "none", "--servers", servers, "--listen", "127.0.0.1:0"};
        PipedReader messages = new PipedReader(1 << 16);
        PrintWriter err = new PrintWriter(new PipedWriter(messages), true);
        Thread sidecar =
                new Thread(() -> Main.commandLine(arguments).setErr(err).execute(arguments));
        sidecar.setDaemon(true);
        sidecar.start();
        int port = Integer.parseInt(textAfter(LISTENING + "127.0.0.1:", new BufferedReader(messages)));
        try (Socket leader = new Socket(InetAddress.getLoopbackAddress(), port);
                Socket waiter = new Socket(InetAddress.getLoopbackAddress(), port)) {
            join(leader, "\"leading\"");
            join(waiter, "\"waiting\"");
        }
    }

    private static void join(Socket socket, String state) throws IOException {
        String request = "GET /election?path=/warm-up HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n";
        socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
        textAfter(state, new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8)));
    }

    /** Reads up to the first line that contains {@code marker}, and returns the rest of that line. */
    private static String textAfter(String marker, BufferedReader lines) throws IOException {
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (line.contains(marker)) {
                return line.substring(line.indexOf(marker) + marker.length());
            }
        }
        throw new IOException("the output ended before '" + marker + "'");
    }

    /** A server on the loopback interface. It stops at the end of its input, so it cannot outlive the training run. */
    static final class Server {
        private Server() {}

        /** Prints the server's address and serves clients. */
        public static void main(String[] args) throws IOException {
            TestEnsemble server = TestEnsemble.start(1);
            System.out.println(LISTENING + server.connectString());
            System.in.transferTo(OutputStream.nullOutputStream());
            // The launcher deletes the directory now, so nothing more may be written there.
            Runtime.getRuntime().halt(0);
        }
    }
}
