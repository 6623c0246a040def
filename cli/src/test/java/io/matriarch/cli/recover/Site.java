package io.matriarch.cli.recover;

import io.matriarch.cli.shell.ShellCommand;
import io.matriarch.core.peer.PeerStatus;
import io.matriarch.harness.await.Await;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.server.MatriarchServer;
import io.matriarch.server.config.ServerConfig;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import picocli.CommandLine;

/** In-process servers that are configured by files, as an operator's are. */
final class Site implements AutoCloseable {
    private static final Duration BOUND = Duration.ofSeconds(60);

    private final Path directory;
    private final Map<Integer, Integer> clientPorts = new TreeMap<>();
    private final Map<Integer, MatriarchServer> running = new TreeMap<>();
    private final List<String> settings;
    private final List<String> members = new ArrayList<>();

    /** The result of a command. Whitespace in {@code text} is normalized, because the output is wrapped. */
    record Run(int exit, String text, List<String> lines) {}

    /** Writes the files of the servers, and starts none. */
    Site(Path directory, int voters, int observers, String... settings) throws IOException {
        this.directory = directory;
        this.settings = List.of(settings);
        for (int sid = 1; sid <= voters + observers; sid++) {
            clientPorts.put(sid, FreePorts.next());
            members.add("server." + sid + "=127.0.0.1:" + FreePorts.next() + ":" + FreePorts.next()
                    + (sid > voters ? ":observer;" : ";") + address(sid));
        }
        for (int sid : clientPorts.keySet()) {
            Files.writeString(Files.createDirectories(dataDir(sid)).resolve("myid"), sid + "\n");
            configure(sid, members);
        }
    }

    /** Writes a new zoo.cfg with these server lines. */
    void configure(int sid, List<String> members) throws IOException {
        List<String> lines = new ArrayList<>(List.of(
                "dataDir=" + dataDir(sid),
                "dataLogDir=" + logDir(sid),
                "initLimit=10",
                "syncLimit=5",
                "forceSync=no",
                "preAllocSize=16",
                "admin.enableServer=false"));
        lines.addAll(settings);
        lines.addAll(members);
        Files.write(zooCfg(sid), lines);
    }

    /** Returns the initial server lines. */
    List<String> members() {
        return members;
    }

    Path zooCfg(int sid) {
        return directory.resolve(sid + "/zoo.cfg");
    }

    Path dataDir(int sid) {
        return directory.resolve(sid + "/data");
    }

    Path logDir(int sid) {
        return directory.resolve(sid + "/log");
    }

    String address(int sid) {
        return "127.0.0.1:" + clientPorts.get(sid);
    }

    void start(int... sids) {
        for (int sid : sids) {
            running.put(sid, MatriarchServer.start(ServerConfig.load(zooCfg(sid))));
        }
    }

    /** Starts the servers, and waits until they are serving. */
    void serve(int... sids) {
        start(sids);
        for (int sid : sids) {
            await(() -> status(sid).isServing());
        }
    }

    void kill(int... sids) {
        for (int sid : sids) {
            running.remove(sid).kill();
        }
    }

    PeerStatus status(int sid) {
        return running.get(sid).status();
    }

    static void await(Callable<Boolean> condition) {
        Await.await().atMost(BOUND).until(condition);
    }

    /** Moves a server's data away, as if its disk had been replaced. */
    void wipe(int sid) throws IOException {
        for (Path parent : List.of(dataDir(sid), logDir(sid))) {
            Files.move(parent.resolve("version-2"), parent.resolve("lost"));
        }
    }

    ZooKeeper connect(int sid) throws IOException, InterruptedException {
        CountDownLatch connected = new CountDownLatch(1);
        ZooKeeper client = new ZooKeeper(address(sid), 40_000, event -> connected.countDown());
        connected.await();
        return client;
    }

    /** Creates a znode, waits until all running servers have it, and returns its zxid. */
    long create(int sid, String path) throws Exception {
        Stat stat = call(sid, client -> {
            try {
                client.create(path, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            } catch (KeeperException.NodeExistsException e) {
                // An earlier attempt lost its reply.
            }
            return client.exists(path, false);
        });
        long last = status(sid).lastLogged().value();
        await(() -> running.values().stream()
                .map(MatriarchServer::status)
                .allMatch(status -> !status.isServing()
                        || !status.integrity()
                                .ensemble()
                                .equals(status(sid).integrity().ensemble())
                        || status.lastCommitted().value() >= last));
        return stat.getCzxid();
    }

    List<String> children(int sid) throws Exception {
        return call(sid, client -> {
            client.sync("/");
            return client.getChildren("/", false).stream()
                    .filter(name -> !name.equals("zookeeper"))
                    .sorted()
                    .toList();
        });
    }

    private interface Request<T> {
        T send(ZooKeeper client) throws KeeperException, InterruptedException;
    }

    /** Sends a request through the elections that a starved CPU causes. */
    private <T> T call(int sid, Request<T> request) throws Exception {
        ZooKeeper client = connect(sid);
        try {
            while (true) {
                try {
                    return request.send(client);
                } catch (KeeperException.ConnectionLossException e) {
                    await(() -> client.getState().isConnected());
                }
            }
        } finally {
            client.close();
        }
    }

    Run recover(int sid, Object... arguments) {
        return run(
                new RecoverCommand(),
                Stream.concat(Stream.of(zooCfg(sid)), Arrays.stream(arguments)).toArray());
    }

    static Run shell(Object... arguments) {
        return run(new ShellCommand(), arguments);
    }

    static Run run(Object command, Object... arguments) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output);
        CommandLine commandLine = new CommandLine(command);
        commandLine.getCommandSpec().versionProvider(() -> new String[] {"test"});
        int exit = commandLine
                .setOut(writer)
                .setErr(writer)
                .execute(Arrays.stream(arguments).map(Object::toString).toArray(String[]::new));
        return new Run(
                exit,
                output.toString().replaceAll("\\s+", " "),
                output.toString().lines().map(String::strip).toList());
    }

    /** Returns the content of every file, to detect changes. */
    Map<Path, String> files(int sid) throws IOException {
        Map<Path, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(zooCfg(sid).getParent())) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                files.put(file, Files.size(file) + " " + Arrays.hashCode(Files.readAllBytes(file)));
            }
        }
        return files;
    }

    @Override
    public void close() {
        running.values().forEach(MatriarchServer::kill);
    }
}
