package io.matriarch.cli.elect;

import io.matriarch.admin.leader.LeaderClient;
import io.matriarch.cli.contact.ConnectionOptions;
import io.matriarch.cli.terminal.ShutdownHooks;
import io.matriarch.wire.text.Escapes;
import java.io.IOException;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.common.PathUtils;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** The ZooKeeper session of {@code matriarch leader} and its subcommands. A signal closes it, which withdraws a waiting request. */
final class LeaderSession implements AutoCloseable {

    private final CommandSpec spec;
    private final LeaderClient client;
    private final Thread hook;

    /** Validates the options. Does not connect yet. */
    LeaderSession(CommandSpec spec, ConnectionOptions connection, long timeoutMillis) {
        this.spec = spec;
        try {
            client = new LeaderClient(
                    connection.connectStringOrDefault(), connection.client().access(), timeoutMillis);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()));
        }
        hook = new Thread(client::close, "leader-session-close");
        ShutdownHooks.add(hook);
    }

    static void validate(CommandSpec spec, String path, long timeoutMillis) {
        try {
            PathUtils.validatePath(path);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), "invalid path '" + path + "': " + e.getMessage());
        }
        if (timeoutMillis < 1) {
            throw new ParameterException(spec.commandLine(), "--timeout must be 1ms or more");
        }
    }

    /** Returns the client, and opens a new session if there is none or it has expired. */
    ZooKeeper client() throws IOException, KeeperException, InterruptedException {
        return client.get();
    }

    void complain(String problem) {
        spec.commandLine().getErr().println("matriarch leader: " + Escapes.printable(problem));
        spec.commandLine().getErr().flush();
    }

    @Override
    public void close() {
        client.close();
        ShutdownHooks.remove(hook);
    }
}
