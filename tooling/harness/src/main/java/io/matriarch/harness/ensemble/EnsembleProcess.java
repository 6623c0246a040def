package io.matriarch.harness.ensemble;

import io.matriarch.harness.await.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The server processes of one ensemble, or one standalone server, on free loopback ports. They are killed by {@link #close()} or when this
 * JVM exits. Not thread-safe.
 */
public final class EnsembleProcess implements AutoCloseable {
    /** Each poll takes CPU time from servers that are starting. */
    private static final Duration STARTUP_POLL_INTERVAL = Duration.ofMillis(50);

    private final List<ServerProcess> servers;

    private EnsembleProcess(List<ServerProcess> servers) {
        this.servers = List.copyOf(servers);
    }

    /** Creates the directories, configuration files and myid files, but starts no server. */
    public static EnsembleProcess create(EnsembleOptions options) {
        return create(options, Collections.nCopies(options.flavors().size(), InetAddress.getLoopbackAddress()));
    }

    /** Like {@link #create(EnsembleOptions)}, but servers 1, 2, 3… listen on these IPv4 addresses. */
    public static EnsembleProcess create(EnsembleOptions options, List<InetAddress> hosts) {
        int count = options.flavors().size();
        Map<String, String> shared = new LinkedHashMap<>();
        shared.put("tickTime", "2000");
        shared.put("initLimit", "10");
        shared.put("syncLimit", "5");
        shared.put("maxClientCnxns", "0");
        shared.put("treeHeapPercent", "0"); // ZooKeeper, which gets the same heap, has no such limit
        shared.put("admin.enableServer", "false");
        shared.put("4lw.commands.whitelist", "*");
        if (count > 1) {
            for (int sid = 1; sid <= count; sid++) {
                String role = options.observers().contains(sid) ? ":observer" : ":participant";
                shared.put(
                        "server." + sid,
                        hosts.get(sid - 1).getHostAddress() + ":" + FreePorts.next() + ":" + FreePorts.next() + role);
            }
        }
        shared.putAll(options.settings());
        List<String> jvmFlags = new ArrayList<>();
        if (options.heapMegabytes() > 0) {
            jvmFlags.add("-Xms" + options.heapMegabytes() + "m");
            jvmFlags.add("-Xmx" + options.heapMegabytes() + "m");
        }
        jvmFlags.addAll(options.jvmFlags());
        List<ServerProcess> servers = new ArrayList<>();
        try {
            for (int sid = 1; sid <= count; sid++) {
                Path directory = options.directory().toAbsolutePath().resolve("server" + sid);
                Files.createDirectories(directory);
                InetSocketAddress address = new InetSocketAddress(hosts.get(sid - 1), FreePorts.next());
                ServerProcess server = new ServerProcess(sid, directory, address, options, List.copyOf(jvmFlags));
                Map<String, String> own = new LinkedHashMap<>();
                own.put("clientPortAddress", address.getAddress().getHostAddress());
                own.putAll(shared);
                List<String> lines = own.entrySet().stream()
                        .map(e -> e.getKey() + "=" + e.getValue())
                        .toList();
                server.writeFiles(lines, options.apacheLogLevel());
                servers.add(server);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot create the server directories under " + options.directory(), e);
        }
        return new EnsembleProcess(servers);
    }

    /** Creates and starts all servers, and waits until all are serving. */
    public static EnsembleProcess start(EnsembleOptions options) {
        return start(options, Duration.ofSeconds(30));
    }

    /** Like {@link #start(EnsembleOptions)}, with another timeout. */
    public static EnsembleProcess start(EnsembleOptions options, Duration timeout) {
        EnsembleProcess ensemble = create(options);
        try {
            ensemble.startAll();
            ensemble.awaitServing(timeout);
            return ensemble;
        } catch (RuntimeException e) {
            ensemble.close();
            throw e;
        }
    }

    /** Starts every server that is not running, without waiting. */
    public void startAll() {
        for (ServerProcess server : servers) {
            if (!server.isAlive()) {
                server.start();
            }
        }
    }

    /** Starts every server that is not running, and waits as {@link #awaitServing} does. */
    public void startAll(Duration bound) {
        startAll();
        awaitServing(bound);
    }

    /**
     * Waits until all running servers are serving and, in an ensemble, one is the leader.
     * @throws IllegalStateException on timeout or if a process exited unexpectedly; the message includes the log tails
     */
    public void awaitServing(Duration bound) {
        boolean isDecided = Await.isTrueWithin(bound, STARTUP_POLL_INTERVAL, () -> hasFailed() || isServing());
        if (hasFailed()) {
            throw new IllegalStateException("a server exited unexpectedly\n" + logTails());
        }
        if (!isDecided) {
            throw new IllegalStateException("not all servers are serving after " + bound + "\n" + logTails());
        }
    }

    private boolean hasFailed() {
        return servers.stream().anyMatch(ServerProcess::hasExitedUnexpectedly);
    }

    private boolean isServing() {
        boolean isLed = servers.size() == 1;
        for (ServerProcess server : running()) {
            Optional<ServerStatus> status = server.status();
            if (status.isEmpty()) {
                return false;
            }
            isLed |= status.get().isLeader();
        }
        return isLed;
    }

    /** Returns all servers, ordered by id. */
    public List<ServerProcess> servers() {
        return servers;
    }

    /** Returns the server with this id. */
    public ServerProcess server(int sid) {
        return servers.get(sid - 1);
    }

    /** Returns the servers whose process is running. */
    public List<ServerProcess> running() {
        return servers.stream().filter(ServerProcess::isAlive).toList();
    }

    /** Returns the server that reports being the leader, waiting up to ten seconds. */
    public ServerProcess leader() {
        return withStatus(ServerStatus::isLeader, "no server is the leader");
    }

    /** Returns the first server that reports being a follower, waiting up to ten seconds. */
    public ServerProcess follower() {
        return withStatus(ServerStatus::isFollower, "no server is a follower");
    }

    /** Returns the client addresses of all servers. */
    public List<InetSocketAddress> clientAddresses() {
        return servers.stream().map(ServerProcess::clientAddress).toList();
    }

    /** Returns the client addresses of all other servers. */
    public List<InetSocketAddress> clientAddressesExcept(ServerProcess excluded) {
        return servers.stream()
                .filter(server -> server != excluded)
                .map(ServerProcess::clientAddress)
                .toList();
    }

    /** Returns the total CPU time of the running servers, which other load on the machine barely affects. */
    public Duration cpuTime() {
        return running().stream().map(ServerProcess::cpuTime).reduce(Duration.ZERO, Duration::plus);
    }

    /** Returns the ZooKeeper connect string for all servers. */
    public String connectString() {
        return connectString(servers);
    }

    /** Returns the ZooKeeper connect string for the given servers. */
    public static String connectString(List<ServerProcess> some) {
        return some.stream().map(ServerProcess::connectString).collect(Collectors.joining(","));
    }

    /** Returns the last lines of each server's log. */
    public String logTails() {
        return servers.stream().map(server -> server + ", " + server.logTail()).collect(Collectors.joining("\n"));
    }

    /** Wraps a client's error in one whose message includes the log tails. */
    public IOException withLogTails(IOException cause) {
        return new IOException(cause.getMessage() + "\n" + logTails(), cause);
    }

    /** Kills every process that still runs. */
    @Override
    public void close() {
        servers.forEach(ServerProcess::signalKill);
        servers.forEach(ServerProcess::close);
    }

    private ServerProcess withStatus(Predicate<ServerStatus> wanted, String failure) {
        List<ServerProcess> found = new ArrayList<>();
        boolean isFound = Await.isTrueWithin(Duration.ofSeconds(10), () -> {
            for (ServerProcess server : running()) {
                if (server.status().filter(wanted).isPresent()) {
                    found.add(server);
                    return true;
                }
            }
            return false;
        });
        if (!isFound) {
            throw new IllegalStateException(failure + "\n" + logTails());
        }
        return found.get(0);
    }
}
