package io.matriarch.compat.guide;

import io.matriarch.harness.ensemble.EnsembleOptions;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.harness.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/** An ensemble of one server from the tested checkout, with the commands for a backup and a restore. */
final class SoakEnsemble implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final TestedCheckout checkout;
    private final Path directory;
    private final List<String> wrapper;
    private final int adminPort = FreePorts.next();
    private final EnsembleProcess ensemble;
    private final ServerProcess server;

    /** The wrapper precedes every command. */
    SoakEnsemble(TestedCheckout checkout, Path directory, List<String> wrapper) {
        this.checkout = checkout;
        this.directory = directory;
        this.wrapper = wrapper;
        ensemble = EnsembleProcess.create(EnsembleOptions.of(directory, Flavor.MATRIARCH, 1)
                .withLauncher(checkout.launcher())
                .withHeapMegabytes(96)
                .withJvmFlag("-XX:TieredStopAtLevel=1")
                .withSetting("forceSync", "no")
                .withSetting("standaloneEnabled", "false")
                .withSetting("server.1", "127.0.0.1:" + FreePorts.next() + ":" + FreePorts.next())
                .withSetting("admin.enableServer", "true")
                .withSetting("admin.serverAddress", "127.0.0.1")
                .withSetting("admin.serverPort", String.valueOf(adminPort)));
        server = ensemble.server(1);
    }

    int port() {
        return server.clientAddress().getPort();
    }

    void start() {
        server.startWithWrapper(wrapper);
        server.awaitServing(TIMEOUT);
    }

    void kill() {
        server.kill();
    }

    void backUp() {
        run("backup", "--to", "backup");
    }

    void restore() {
        run("restore", "--from", "backup", "--at", "latest", "--yes", "--admin", "http://127.0.0.1:" + adminPort);
    }

    private void run(String... arguments) {
        ProcessCommand.of(checkout.launcher().toString())
                .arguments(arguments)
                .arguments("--servers", ensemble.connectString())
                .wrappedIn(wrapper)
                .withJavaHome()
                .in(directory)
                .run(TIMEOUT)
                .checked();
    }

    /** Returns the number of sessions that have ephemeral znodes, or 0 if the server does not respond. This only paces the faults. */
    long participants() throws IOException, InterruptedException {
        ZooKeeper client = new ZooKeeper(ensemble.connectString(), 10_000, event -> {});
        try {
            List<Long> owners = new ArrayList<>();
            addOwners(client, "/", owners);
            return owners.stream().filter(owner -> owner != 0).distinct().count();
        } catch (KeeperException e) {
            return 0;
        } finally {
            client.close();
        }
    }

    boolean exists(String path) throws IOException, InterruptedException, KeeperException {
        ZooKeeper client = new ZooKeeper(ensemble.connectString(), 10_000, event -> {});
        try {
            return client.exists(path, false) != null;
        } finally {
            client.close();
        }
    }

    private static void addOwners(ZooKeeper client, String path, List<Long> owners)
            throws KeeperException, InterruptedException {
        Stat stat = new Stat();
        for (String child : client.getChildren(path, false, stat)) {
            if (!child.equals("zookeeper")) {
                addOwners(client, (path.equals("/") ? "" : path) + "/" + child, owners);
            }
        }
        owners.add(stat.getEphemeralOwner());
    }

    @Override
    public void close() {
        ensemble.close();
    }
}
