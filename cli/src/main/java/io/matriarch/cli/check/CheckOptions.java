package io.matriarch.cli.check;

import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.context.Context;
import io.matriarch.admin.report.Progress;
import io.matriarch.cli.contact.ConnectionOptions;
import io.matriarch.cli.terminal.AnsiStyle;
import io.matriarch.cli.terminal.ProgressLine;
import io.matriarch.provision.check.ClientLoad;
import io.matriarch.provision.check.ConnectionSettings;
import io.matriarch.provision.check.ServerHeap;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options that {@code adopt} and {@code server --check} share. */
public final class CheckOptions {
    private static final int TIMEOUT_MILLIS = 5000;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = ServerHeap.OPTION,
            paramLabel = "SIZE",
            description = "Test the limits for this server heap, such as 2g (default: the server's -Xmx).")
    private @Nullable String heap;

    @Option(names = "--full", description = "Also list everything that passed the check.")
    private boolean isFull;

    /** Returns whether {@code --full} is given. */
    public boolean isFull() {
        return isFull;
    }

    /** Returns the value of {@code --heap}; null if it is absent. */
    public @Nullable ServerHeap heap() {
        if (heap == null) {
            return null;
        }
        long bytes = ServerHeap.parse(heap);
        if (bytes == 0) {
            throw new ParameterException(
                    spec.commandLine(),
                    "Invalid size '" + heap
                            + "' for --heap: expected at least 8m, written as for -Xmx, such as 512m or 2g.");
        }
        return new ServerHeap(bytes, ServerHeap.OPTION);
    }

    /** Creates the connection options, which the command declares as another mixin. */
    public static ConnectionOptions connection() {
        ConnectionOptions connection = new ConnectionOptions(
                "Their connections and watches are compared with the limits. By default, no server is contacted.");
        connection.worksOnFiles(List.of());
        return connection;
    }

    /** Returns {@code connection} in the form that the checks use. */
    public static ConnectionSettings settings(ConnectionOptions connection) {
        return new ConnectionSettings() {
            @Override
            public @Nullable String ownConnectString() {
                return connection.ownConnectString();
            }

            @Override
            public List<String> clientArguments() {
                return connection.client().arguments();
            }

            @Override
            public @Nullable Context context() {
                return connection.context();
            }

            @Override
            public ClientAccess access() {
                return connection.client().access();
            }
        };
    }

    /** Queries the servers that {@code --servers} lists. */
    public ClientLoad load(ConnectionOptions connection) {
        if (!connection.hasServers()) {
            return ClientLoad.UNKNOWN;
        }
        try {
            ClientLoad load = ClientLoad.query(
                    new Network(null, TIMEOUT_MILLIS, connection.client().access()), connection.addresses());
            return connection.ownConnectString() == null ? load : load.requested();
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
        }
    }

    /** Returns a progress display on standard error. */
    public Progress progress() {
        return new ProgressLine(spec.commandLine().getErr(), AnsiStyle.isTerminal());
    }
}
