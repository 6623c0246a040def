package org.apache.zookeeper;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.BufferLimit;
import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.connection.SessionProbe;
import io.matriarch.admin.connection.TimeLimit;
import io.matriarch.admin.context.Context;
import io.matriarch.admin.context.ScriptContexts;
import io.matriarch.cli.shell.ZkCliExtensions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.apache.zookeeper.cli.CliException;
import org.apache.zookeeper.client.ConnectStringParser;
import org.jspecify.annotations.Nullable;

/** ZooKeeper's shell with contexts, and with the additional commands and command names of {@code matriarch shell}. */
final class ExtendedZooKeeperMain extends ZooKeeperMain {
    private static final int DIAGNOSIS_MILLIS = 5000;

    private final ScriptContexts contexts;
    private boolean isDiagnosed;

    /** Does what the superclass's constructor for arguments does. That one would connect before the context is known. */
    ExtendedZooKeeperMain(String[] arguments, ScriptContexts contexts, @Nullable Context context)
            throws IOException, InterruptedException {
        super(noClient());
        this.contexts = contexts;
        cl.parseOptions(arguments);
        System.out.println("Connecting to " + cl.getOption("server"));
        connect(cl.getOption("server"), context);
    }

    @SuppressWarnings("NullAway") // the superclass accepts null, although this package is marked otherwise
    private static ZooKeeper noClient() {
        return null;
    }

    /** The credentials of a default context do not follow the command {@code connect} to other servers. */
    @Override
    protected void connectToZK(String servers) throws IOException, InterruptedException {
        connect(servers, contexts.select(servers));
    }

    private void connect(String servers, @Nullable Context context) throws IOException, InterruptedException {
        isDiagnosed = false;
        try {
            String file = cl.getOption("client-configuration");
            open(
                    servers,
                    ZkCli.exitIfInvalid(
                            () -> ScriptContexts.sessionAccess(context, file == null ? null : Path.of(file))));
        } catch (IOException e) {
            reportTlsMismatch();
            throw e;
        }
    }

    /** Compat: connects with the options and the output of the superclass, which takes settings only from a file. */
    private void open(String servers, ClientAccess access) throws IOException, InterruptedException {
        if (zk != null) {
            zk.close();
        }
        host = servers;
        CountDownLatch connected = new CountDownLatch(1);
        Watcher watcher = event -> {
            if (getPrintWatches()) {
                printMessage("WATCHER::");
                printMessage(event.toString());
            }
            if (event.getState() == Watcher.Event.KeeperState.SyncConnected) {
                connected.countDown();
            }
        };
        int timeoutMillis = Integer.parseInt(cl.getOption("timeout"));
        zk = new ZooKeeperAdmin(
                servers,
                timeoutMillis,
                watcher,
                cl.getOption("readonly") != null,
                BufferLimit.forSession(access.settings()));
        access.authenticate(zk);
        if (cl.getOption("waitforconnection") != null && !probe(timeoutMillis).await(connected, true)) {
            zk.close();
            throw new IOException(new KeeperException.ConnectionLossException());
        } else if (hasSharedName(access)) {
            // Deviation: zkCli fails its first command if the address that it happens to draw is down.
            boolean _ = probe(timeoutMillis).await(connected, false);
        }
    }

    private boolean hasSharedName(ClientAccess access) {
        List<Address> named = new ConnectStringParser(host)
                .getServerAddresses().stream()
                        .map(server -> new Address(server.getHostString(), server.getPort()))
                        .toList();
        return new Network(null, DIAGNOSIS_MILLIS, access)
                .serversAt(named).stream().anyMatch(server -> server.selected() != null);
    }

    /** Deviation: zkCli reports a request or response above {@code jute.maxbuffer} only as a connection loss. */
    @Override
    protected boolean processZKCmd(MyCommandOptions command) throws CliException, IOException, InterruptedException {
        try {
            return super.processZKCmd(command);
        } catch (CliException e) {
            Optional<String> size = e.getCause() instanceof KeeperException cause && zk.getSessionId() != 0
                    ? ZkCliExtensions.explainSize(List.of(command.getArgArray()), cause, zk, host)
                    : Optional.empty();
            throw size.isEmpty() ? e : new CliException(e.getMessage() + "\n" + size.get(), e.getExitCode());
        }
    }

    private SessionProbe probe(int millis) {
        return SessionProbe.of(
                new ClientAccess(zk.getClientConfig(), List.of()),
                new ConnectStringParser(host).getServerAddresses(),
                TimeLimit.after(millis));
    }

    /** Deviation: zkCli reports wrong TLS settings only as a connection loss. */
    private void reportTlsMismatch() throws InterruptedException {
        if (isDiagnosed || zk == null || zk.getSessionId() != 0) {
            return;
        }
        isDiagnosed = true;
        SessionProbe probe = probe(DIAGNOSIS_MILLIS);
        probe.probeAll();
        if (probe.hasTlsMismatch()) {
            System.err.println(probe.summary() + ".");
        }
    }

    @Override
    protected boolean processCmd(MyCommandOptions command) throws IOException, InterruptedException {
        boolean hasFailed = true;
        try {
            boolean isWatching = dispatch(command);
            hasFailed = exitCode != 0;
            return isWatching;
        } finally {
            if (hasFailed) {
                reportTlsMismatch();
            }
        }
    }

    private boolean dispatch(MyCommandOptions command) throws IOException, InterruptedException {
        String typed = command.getCommand();
        if (typed == null || commandMap.containsKey(typed)) {
            return super.processCmd(command);
        }
        String name = ZkCliExtensions.commandName(typed).orElse(typed);
        List<String> words = new ArrayList<>(List.of(command.getArgArray()));
        if (name.equals("export") || name.equals("import") || name.equals("du")) {
            exitCode = ZkCliExtensions.transfer(words, zk, host);
            return false;
        }
        if (name.equals("ls2")) {
            name = "ls";
            words.add(1, "-s");
        }
        if (commandMap.containsKey(name)) {
            words.set(0, name);
            command.parseOptions(words.toArray(String[]::new));
        }
        return super.processCmd(command);
    }
}
