package io.matriarch.cli.contact;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.context.Context;
import io.matriarch.admin.report.SuggestedCommands;
import io.matriarch.cli.option.TimeSpan;
import io.matriarch.server.config.ToolConfig;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The {@link ConnectionOptions} and {@code --timeout}, for commands that query each server of an ensemble. */
public class ServersOption {
    private static final int DEFAULT_TIMEOUT_SECONDS = 5;
    private static final int MAX_TIMEOUT_MILLIS = 600_000;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Mixin
    private ConnectionOptions connection = new ConnectionOptions("Other members are discovered where possible.");

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = TimeSpan.OrSeconds.class,
            description = "Timeout for each connection and each response (default: ${DEFAULT-VALUE}ms)."
                    + " A bare number is in seconds.")
    private long timeoutMillis;

    private @Nullable Path zooCfg;
    private boolean isSecure;

    /** Called by picocli, which sets the options. */
    public ServersOption() {
        this(DEFAULT_TIMEOUT_SECONDS);
    }

    /** Uses a different default for {@code --timeout}. */
    public ServersOption(int defaultTimeoutSeconds) {
        timeoutMillis = defaultTimeoutSeconds * 1000L;
    }

    /** Returns the options of a command that uses the local server by default. */
    public static ServersOption orLocal() {
        ServersOption options = new ServersOption();
        options.connection.withDefault(ConnectionOptions.LOCAL);
        return options;
    }

    /** Takes note of the command's {@code --config}, if it has one. Call it before the other methods. */
    public final void setConfig(@Nullable Path file) {
        zooCfg = file;
        if (file != null) {
            connection.worksOnConfig(file);
        }
    }

    /** Returns the settings for quorum ports: those of {@code --config}, else those of the context, else null. */
    public final ToolConfig.@Nullable Observer observer() {
        if (zooCfg != null) {
            return new ToolConfig.Observer(zooCfg, null);
        }
        try {
            Context context = connection.context();
            return context == null ? null : context.observer();
        } catch (IllegalArgumentException e) {
            throw wrong(String.valueOf(e.getMessage()));
        }
    }

    /** Returns the builder of printed commands. Call it after {@link #network}. */
    public final SuggestedCommands suggestions() {
        SuggestedCommands commands = connection.suggestions();
        // Not every command has --config.
        List<Address> configured =
                zooCfg != null && named().isEmpty() ? ConnectionOptions.clientsIn(zooCfg, isSecure) : List.of();
        String servers = configured.stream().map(Address::toString).collect(Collectors.joining(","));
        return new SuggestedCommands(servers.isEmpty() ? commands.servers() : servers, commands.access(), zooCfg);
    }

    /** Returns whether the last {@link #network} uses TLS. */
    protected final boolean isSecure() {
        return isSecure;
    }

    /** Returns the underlying options. */
    public final ConnectionOptions connection() {
        return connection;
    }

    /** Returns whether {@code --servers}, the context or the default names servers. */
    public final boolean isGiven() {
        return connection.hasServers();
    }

    /**
     * Returns the addresses in the order specified.
     *
     * @throws ParameterException if an address is invalid
     */
    public final List<Address> named() {
        Context context = connection.context();
        if (context != null && zooCfg != null && connection.ownConnectString() == null) {
            List<Address> configured = ConnectionOptions.clientsIn(zooCfg, context.isSecure());
            // The servers of two ensembles must not be mixed.
            return context.lists(configured) ? context.addresses() : List.of();
        }
        return connection.addresses();
    }

    /** Creates a usage error with the message {@code what}. */
    protected final ParameterException wrong(String what) {
        return new ParameterException(spec.commandLine(), what);
    }

    /**
     * Returns the connection settings.
     *
     * @param bindAddress the local address to bind; null to let the operating system choose
     * @throws ParameterException if the timeout or a client option is invalid
     */
    public final Network network(@Nullable InetAddress bindAddress) {
        if (timeoutMillis < 1 || timeoutMillis > MAX_TIMEOUT_MILLIS) {
            throw wrong("--timeout must be between 1ms and " + TimeSpan.format(MAX_TIMEOUT_MILLIS) + ", not "
                    + TimeSpan.format(timeoutMillis));
        }
        try {
            ClientAccess access = connection.client().access();
            isSecure = access.isSecure();
            return new Network(bindAddress, (int) timeoutMillis, access);
        } catch (IllegalArgumentException e) {
            throw wrong(String.valueOf(e.getMessage()));
        }
    }
}
