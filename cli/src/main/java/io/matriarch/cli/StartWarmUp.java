package io.matriarch.cli;

import io.matriarch.server.MatriarchServer;
import io.matriarch.server.ServerProcess;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.testkit.TestEnsemble;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.KeeperException;

/**
 * A training run for class data sharing: starts three servers from zoo.cfg files, and then runs the demo and the client commands.
 * {@code bin/matriarch} runs it once and archives the loaded classes to speed up later starts. The archive also has method profiles,
 * so clients put load on the servers for a while.
 */
final class StartWarmUp {
    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final Duration COPY_TIME = Duration.ofMillis(300);
    private static final Duration LOAD_TIME = Duration.ofSeconds(2);
    private static final int SERVERS = 3;

    private StartWarmUp() {}

    /** Runs the training and exits with 0 if it succeeds. The argument is the directory for the server files. */
    public static void main(String[] args) throws IOException, InterruptedException {
        // Run the servers first. The demo disables logging, so it would not load the logging classes.
        Path directory = Path.of(args[0]);
        // With JMX active, a server registers its MBeans immediately, so their classes are archived too.
        var _ = ManagementFactory.getPlatformMBeanServer();
        // Retry once: another process may take a free port before the server binds it.
        boolean haveServed = serveFromZooCfg(directory.resolve("first"), LOAD_TIME)
                || serveFromZooCfg(directory.resolve("again"), LOAD_TIME);
        int demo = Main.commandLine().execute("demo", "--json");
        if (!runClientCommands()) {
            System.err.println("A client command failed, so the archive lacks some of its classes.");
        }
        System.exit(haveServed ? demo : 1);
    }

    /** Covers the classes that other commands share with the client commands. Returns whether they succeeded. */
    static boolean runClientCommands() {
        try (TestEnsemble server = TestEnsemble.start(1)) {
            return ClientWarmUp.runCommands(server.connectString());
        }
    }

    /** Returns whether three servers served clients for {@code busy}, and two rejoined. The first runs until the process exits. */
    static boolean serveFromZooCfg(Path directory, Duration busy) throws IOException, InterruptedException {
        List<Path> files = zooCfgs(directory);
        // Start one server through the same code path as a real server process.
        String[] arguments = {"server", files.get(0).toString()};
        if (!Start.isPlainServer(arguments)) {
            return false;
        }
        Thread process = new Thread(() -> ServerProcess.run(files.get(0)));
        process.setDaemon(true);
        process.start();
        try (MatriarchServer second = MatriarchServer.start(ServerConfig.load(files.get(1)));
                MatriarchServer third = MatriarchServer.start(ServerConfig.load(files.get(2)))) {
            if (!second.awaitServing(LIMIT) || !third.awaitServing(LIMIT) || !haveAsked(List.of(second, third), busy)) {
                return false;
            }
        }
        return rejoinWithoutData(files.get(2), files.get(1));
    }

    /** Starts a server with an empty directory, which copies the first server's data, and then the server that completes the quorum. */
    private static boolean rejoinWithoutData(Path emptyZooCfg, Path otherZooCfg)
            throws IOException, InterruptedException {
        Files.move(emptyZooCfg.resolveSibling("data").resolve("version-2"), emptyZooCfg.resolveSibling("lost"));
        try (MatriarchServer empty = MatriarchServer.start(ServerConfig.load(emptyZooCfg))) {
            Thread.sleep(COPY_TIME.toMillis());
            try (MatriarchServer other = MatriarchServer.start(ServerConfig.load(otherZooCfg))) {
                return other.awaitServing(LIMIT) && empty.awaitServing(LIMIT);
            }
        }
    }

    private static boolean haveAsked(List<MatriarchServer> servers, Duration time)
            throws IOException, InterruptedException {
        List<String> ports = servers.stream()
                .map(server -> "127.0.0.1:" + server.clientPort())
                .toList();
        try {
            return WarmUpLoad.run(ports, time) > 0;
        } catch (KeeperException e) {
            return false;
        }
    }

    private static List<Path> zooCfgs(Path directory) throws IOException {
        List<Integer> ports = freePorts(3 * SERVERS);
        StringBuilder members = new StringBuilder("initLimit=10\nsyncLimit=5\nclientPortAddress=127.0.0.1\n")
                .append("admin.serverAddress=127.0.0.1\nadmin.serverPort=0\n");
        for (int sid = 1; sid <= SERVERS; sid++) {
            members.append("server.").append(sid).append("=127.0.0.1:").append(ports.remove(0));
            members.append(':').append(ports.remove(0)).append(":participant\n");
        }
        List<Path> files = new ArrayList<>();
        for (int sid = 1; sid <= SERVERS; sid++) {
            Path own = Files.createDirectories(directory.resolve("server" + sid));
            Path data = Files.createDirectories(own.resolve("data"));
            Files.writeString(data.resolve("myid"), sid + "\n");
            String settings = "dataDir=" + data + "\nclientPort=" + ports.remove(0) + "\n" + members;
            files.add(Files.writeString(own.resolve("zoo.cfg"), settings));
        }
        return files;
    }

    /** Returns distinct free ports. All sockets stay open until the last port is found. */
    private static List<Integer> freePorts(int count) throws IOException {
        List<ServerSocket> held = new ArrayList<>();
        try {
            List<Integer> ports = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                held.add(socket);
                ports.add(socket.getLocalPort());
            }
            return ports;
        } finally {
            for (ServerSocket socket : held) {
                socket.close();
            }
        }
    }
}
