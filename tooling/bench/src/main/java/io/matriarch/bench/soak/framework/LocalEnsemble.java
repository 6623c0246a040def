package io.matriarch.bench.soak.framework;

import io.matriarch.harness.ensemble.ChildProcesses;
import io.matriarch.harness.ensemble.EnsembleOptions;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.FourLetterWord;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.ensemble.Installation;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.harness.ensemble.ServerStatus;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.wire.text.Hex;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;

/** Servers of either implementation, which run from this checkout without TLS. They can have every fault of a server. */
public final class LocalEnsemble extends FaultyEnsemble {
    private static final String ADMINISTRATOR = "admin:soak";
    private static final Pattern SESSION = Pattern.compile("sid=0x(\\p{XDigit}+)");

    private final Path directory;
    private final EnsembleProcess ensemble;
    private final Partition partition = new Partition();
    private final List<String> adminUrls = new ArrayList<>();
    private final boolean hasClientProxies;
    private long restorePoint;

    /** Configures servers with the proxies or the admin ports that these faults need, but starts none. */
    public LocalEnsemble(EnsembleOptions options, List<Fault> faults) throws IOException {
        List<Fault.Action> actions = faults.stream()
                .filter(fault -> fault.target() != Fault.Target.CLIENT)
                .map(Fault::action)
                .toList();
        boolean hasAdminPorts = actions.contains(Fault.Action.RESTORE);
        directory = options.directory();
        hasClientProxies = actions.contains(Fault.Action.ISOLATE);
        ensemble = EnsembleProcess.create(hasAdminPorts ? withAdministrator(options) : options);
        for (ServerProcess server : ensemble.servers()) {
            if (hasAdminPorts) {
                int port = FreePorts.next();
                adminUrls.add("http://127.0.0.1:" + port);
                Files.writeString(config(server), "admin.serverPort=" + port + "\n", StandardOpenOption.APPEND);
            }
            // Under other faults, a proxy would accept connections on behalf of a dead server.
            if (hasClientProxies || actions.contains(Fault.Action.PARTITION)) {
                partition.add(server, config(server));
            }
        }
    }

    private static EnsembleOptions withAdministrator(EnsembleOptions options) {
        try {
            return options.withSetting("admin.enableServer", "true")
                    .withSetting("admin.serverAddress", "127.0.0.1")
                    .withJvmFlag("-Dzookeeper.DigestAuthenticationProvider.superDigest="
                            + DigestAuthenticationProvider.generateDigest(ADMINISTRATOR));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Starts the servers that are not running, and waits until all serve. */
    public void startAll() {
        ensemble.startAll();
        ensemble.awaitServing(Checks.TIMEOUT);
    }

    public List<ServerProcess> servers() {
        return ensemble.servers();
    }

    @Override
    public String connectString() {
        return hasClientProxies ? partition.connectString() : ensemble.connectString();
    }

    /** Returns the victims in random order, except that a leader comes first. A minority is the largest one, and at least one server. */
    public List<Integer> chooseVictims(Fault fault, Random random) {
        List<Integer> order =
                new ArrayList<>(servers().stream().map(ServerProcess::sid).toList());
        Collections.shuffle(order, random);
        if (fault.strikesMinority()) {
            int place = fault.target() == Fault.Target.LEADER ? 0 : order.size() - 1;
            leader().ifPresent(leader -> Collections.swap(order, order.indexOf(leader), place));
            return order.subList(0, Math.max(1, (order.size() - 1) / 2));
        }
        return fault.target() == Fault.Target.MAJORITY ? order.subList(0, order.size() / 2 + 1) : order;
    }

    /** Returns the server that reports being the leader, which it does only with a quorum. */
    public Optional<Integer> leader() {
        return ensemble.running().stream()
                .filter(server -> server.status().filter(ServerStatus::isLeader).isPresent())
                .map(ServerProcess::sid)
                .findFirst();
    }

    /** Waits for a quorum, and returns the connect string of its leader. */
    public String awaitQuorum() {
        List<ServerProcess> leaders = new ArrayList<>();
        Checks.await("a quorum is serving; see the logs in " + directory, () -> {
            leader().map(ensemble::server).ifPresent(leaders::add);
            return !leaders.isEmpty();
        });
        return EnsembleProcess.connectString(leaders);
    }

    public boolean isServing(int server) {
        return ensemble.server(server).status().isPresent();
    }

    public boolean areAllServing() {
        return servers().stream().allMatch(server -> isServing(server.sid()));
    }

    /** Returns the sessions that these servers report as connected. Thread-safe. */
    public Set<Long> sessionsOn(List<Integer> servers) {
        Set<Long> sessions = new HashSet<>();
        for (int server : servers) {
            try {
                SESSION.matcher(FourLetterWord.send(ensemble.server(server).clientAddress(), "cons", Checks.TIMEOUT))
                        .results()
                        .forEach(found -> sessions.add(Long.parseUnsignedLong(found.group(1), 16)));
            } catch (IOException e) {
                throw new UncheckedIOException("cannot list the connections of server " + server, e);
            }
        }
        return sessions;
    }

    /** Chooses the present as the state that {@link Fault#RESTORE} brings back. */
    public void markRestorePoint() {
        restorePoint = ensemble.leader().awaitServing(Checks.TIMEOUT).zxid();
    }

    @Override
    public void inject(Fault fault, List<Integer> victims) throws IOException {
        switch (fault.action()) {
            case ISOLATE -> {
                partition.cutFromClients(victims);
                partition.cutFromPeers(victims);
            }
            case PARTITION -> partition.cutFromPeers(victims);
            case RESTORE ->
                matriarch(
                        "restore",
                        "--from=" + config(ensemble.leader()),
                        "--at=" + Hex.of(restorePoint),
                        "--servers=" + connectString(),
                        "--admin=" + String.join(",", adminUrls),
                        "--auth=digest:" + Files.writeString(directory.resolve("secret"), ADMINISTRATOR),
                        "--yes");
            case RECOVER -> {
                kill(victims);
                matriarch("recover", config(ensemble.server(victims.getFirst())).toString(), "--yes");
            }
            case WIPE -> {
                kill(victims);
                victims.forEach(server -> ChildProcesses.delete(ensemble.server(server)
                        .directory()
                        .resolve("data/version-2")
                        .toFile()));
            }
            default -> super.inject(fault, victims);
        }
    }

    @Override
    public void heal(Fault fault, List<Integer> victims) throws IOException {
        switch (fault.action()) {
            case ISOLATE, PARTITION -> partition.heal();
            case RECOVER -> start(victims.getFirst());
            case WIPE -> victims.forEach(this::start);
            default -> super.heal(fault, victims);
        }
    }

    @Override
    protected Optional<ProcessHandle> process(int server) {
        return Optional.of(ensemble.server(server))
                .filter(ServerProcess::isAlive)
                .flatMap(alive -> ProcessHandle.of(alive.pid()));
    }

    @Override
    protected void kill(List<Integer> servers) {
        servers.forEach(server -> ensemble.server(server).signalKill());
        servers.forEach(server -> ensemble.server(server).kill());
    }

    @Override
    protected void start(int server) {
        ensemble.server(server).start();
    }

    @Override
    protected void restartInTurn(List<Integer> servers) {
        for (int server : servers) {
            ensemble.server(server).stop();
            startAll();
        }
    }

    private void matriarch(String... arguments) {
        ProcessCommand.of(Installation.launcher().toString())
                .arguments(arguments)
                .in(directory)
                .withJavaHome()
                .withoutEnv("JVMFLAGS"::equals)
                .env("MATRIARCH_BUILD", "never")
                .outputTo(directory.resolve(arguments[0] + ".log"))
                .run(Checks.TIMEOUT)
                .checked();
    }

    private static Path config(ServerProcess server) {
        return server.directory().resolve("zoo.cfg");
    }

    @Override
    public void close() {
        try (partition) {
            ensemble.close();
        }
    }
}
