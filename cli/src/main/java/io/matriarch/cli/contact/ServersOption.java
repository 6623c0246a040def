package io.matriarch.cli.contact;

import java.net.InetAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The {@code --servers} and {@code --timeout} options. */
public class ServersOption {
    private static final int DEFAULT_TIMEOUT_SECONDS = 5;
    private static final int MAX_TIMEOUT_SECONDS = 600;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--servers",
            paramLabel = "HOST:PORT",
            split = ",",
            description = "Client addresses of the servers. Other members are discovered where possible.")
    private List<String> servers = List.of();

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "Timeout for each connection and each response (default: ${DEFAULT-VALUE}).")
    private int timeoutSeconds;

    @Mixin
    private ClientOption client = new ClientOption();

    /** Called by picocli, which sets the options. */
    public ServersOption() {
        this(DEFAULT_TIMEOUT_SECONDS);
    }

    /** Uses a different default for {@code --timeout}. */
    public ServersOption(int defaultTimeoutSeconds) {
        timeoutSeconds = defaultTimeoutSeconds;
    }

    /** Returns whether {@code --servers} was specified. */
    public final boolean isGiven() {
        return !servers.isEmpty();
    }

    /**
     * Returns the addresses in the order specified.
     *
     * @throws ParameterException if an address is invalid
     */
    public final List<Address> named() {
        try {
            return servers.stream().map(Address::parse).toList();
        } catch (IllegalArgumentException e) {
            throw wrong("--servers: " + e.getMessage());
        }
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
        if (timeoutSeconds < 1 || timeoutSeconds > MAX_TIMEOUT_SECONDS) {
            throw wrong("--timeout must be between 1 and " + MAX_TIMEOUT_SECONDS + " seconds, not " + timeoutSeconds);
        }
        try {
            return new Network(bindAddress, timeoutSeconds * 1000, access(client));
        } catch (IllegalArgumentException e) {
            throw wrong(String.valueOf(e.getMessage()));
        }
    }

    /** Returns the client settings and credentials. Throws IllegalArgumentException if they are invalid. */
    protected ClientAccess access(ClientOption options) {
        return options.access();
    }
}
