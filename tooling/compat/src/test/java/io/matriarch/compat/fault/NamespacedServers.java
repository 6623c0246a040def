package io.matriarch.compat.fault;

import static io.matriarch.harness.await.Await.await;

import io.matriarch.compat.NetworkHosts;
import io.matriarch.harness.ensemble.Installation;
import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Servers of ours, each on a host of its own ({@link NetworkHosts}). All of it is gone after {@link #close}. */
final class NamespacedServers implements AutoCloseable {
    private static final int CLIENT_PORT = 2181;
    private static final int ANSWER_MILLIS = 2_000;

    private final Path directory;
    private final NetworkHosts hosts;
    private final List<ChildProcess> processes = new ArrayList<>();

    private NamespacedServers(Path directory, int count) {
        this.directory = directory.toAbsolutePath();
        this.hosts = NetworkHosts.make(count);
    }

    /** Makes the network and starts servers 1 to {@code count}. */
    static NamespacedServers start(Path directory, int count) throws IOException {
        NamespacedServers made = new NamespacedServers(directory, count);
        try {
            for (int sid : made.sids()) {
                made.startServer(sid);
            }
            await("all serve")
                    .atMost(Addresses.START_BOUND)
                    .until(() ->
                            made.sids().stream().allMatch(sid -> made.mode(sid).isPresent()));
            return made;
        } catch (IOException | RuntimeException e) {
            made.close();
            throw e;
        }
    }

    private void startServer(int sid) throws IOException {
        Path own = directory.resolve("server" + sid);
        Path data = own.resolve("data");
        Files.createDirectories(data);
        Files.writeString(data.resolve("myid"), sid + "\n");
        List<String> lines = new ArrayList<>(List.of(
                "dataDir=" + data,
                "clientPort=" + CLIENT_PORT,
                "tickTime=2000",
                "initLimit=10",
                "syncLimit=5",
                "maxClientCnxns=0"));
        sids().forEach(other -> lines.add("server." + other + "=" + hosts.address(other) + ":2888:3888"));
        Path config = Files.write(own.resolve("zoo.cfg"), lines);
        processes.add(ProcessCommand.of(Installation.launcher().toString(), "server", config.toString())
                .wrappedIn(hosts.behind(sid))
                .env("JVMFLAGS", "-Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1")
                .withJavaHome()
                .withoutEnv("JAVA_TOOL_OPTIONS"::equals)
                .outputTo(own.resolve("server.log"))
                .start());
    }

    /** The ids of all. */
    List<Integer> sids() {
        return hosts.ids();
    }

    /** Where clients find them. */
    List<InetSocketAddress> addresses() {
        return sids().stream().map(this::address).toList();
    }

    private InetSocketAddress address(int sid) {
        return new InetSocketAddress(hosts.address(sid), CLIENT_PORT);
    }

    /** What it says it is; empty while it does not serve or cannot be asked. */
    Optional<String> mode(int sid) {
        try (Socket socket = new Socket()) {
            socket.setSoTimeout(ANSWER_MILLIS);
            socket.connect(address(sid), ANSWER_MILLIS);
            socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
            String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            return answer.lines()
                    .filter(line -> line.startsWith("Mode: "))
                    .map(line -> line.substring("Mode: ".length()))
                    .findFirst();
        } catch (IOException silent) {
            return Optional.empty();
        }
    }

    /** Waits for one of these that says it leads. */
    int awaitLeader(List<Integer> among) {
        return await("a leader")
                .atMost(Addresses.START_BOUND)
                .until(
                        () -> among.stream()
                                .filter(sid ->
                                        mode(sid).filter("leader"::equals).isPresent())
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    /** See {@link NetworkHosts#cut}, and the others beside it. */
    NetworkHosts hosts() {
        return hosts;
    }

    @Override
    public void close() {
        processes.forEach(ChildProcess::close);
        hosts.close();
    }
}
