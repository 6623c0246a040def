package io.matriarch.cli.contact;

import io.matriarch.admin.connection.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options of every command that connects to servers: {@code --servers}, TLS and credentials. */
public final class ConnectionOptions {
    private static final int DEFAULT_PORT = 2181;

    /** Not an annotated field, because each command adds its own text to the description. */
    private final OptionSpec servers;

    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private ClientOption client = new ClientOption();

    /**
     * Creates the options for one command.
     *
     * @param details sentences for the help of {@code --servers}, such as its default
     * @param aliases other names of {@code --servers}
     */
    public ConnectionOptions(String details, String... aliases) {
        servers = OptionSpec.builder("--servers", aliases)
                .paramLabel("HOSTS")
                .type(List.class)
                .auxiliaryTypes(String.class)
                .description("Client addresses as HOST[:PORT], separated by commas. " + details)
                .build();
    }

    @Spec(Spec.Target.MIXEE)
    void addTo(CommandSpec command) {
        spec = command;
        command.addOption(servers);
    }

    /** Returns the TLS and authentication options. */
    public ClientOption client() {
        return client;
    }

    /** Returns whether {@code --servers} was specified. */
    public boolean hasServers() {
        return connectString() != null;
    }

    /**
     * Returns the value of {@code --servers}, which may end with a chroot; null if it is absent. Repeated options add up, unless the command
     * lets the last value of an option win.
     */
    public @Nullable String connectString() {
        List<String> values = servers.getValue();
        if (values == null || values.isEmpty()) {
            return null;
        } else if (spec.parser().overwrittenOptionsAllowed()) {
            return values.get(values.size() - 1);
        }
        for (String value : values.subList(0, values.size() - 1)) {
            if (value.contains("/")) {
                throw invalid("'" + value + "' has a chroot, which may only follow the last server");
            }
        }
        return String.join(",", values);
    }

    /** Like {@link #connectString()}, with a default. */
    public String connectStringOr(String fallback) {
        return Objects.requireNonNullElse(connectString(), fallback);
    }

    /**
     * Returns the addresses in the order specified, for a command that works on whole servers.
     *
     * @throws ParameterException if an address is invalid or there is a chroot
     */
    public List<Address> addresses() {
        String text = connectString();
        if (text == null) {
            return List.of();
        } else if (text.contains("/")) {
            throw invalid("'" + text + "' has a path, but this command works on whole servers:"
                    + " expected host:port[,host:port...] without a chroot");
        }
        List<Address> addresses = new ArrayList<>();
        for (String server : text.replaceFirst(",+$", "").split(",", -1)) {
            // A number alone is a port without its host.
            boolean lacksPort = server.strip().matches("\\[.*]|(?![0-9]+$)[^:]+");
            try {
                addresses.add(Address.parse(lacksPort ? server + ":" + DEFAULT_PORT : server));
            } catch (IllegalArgumentException e) {
                throw invalid(String.valueOf(e.getMessage()));
            }
        }
        return List.copyOf(addresses);
    }

    private ParameterException invalid(String problem) {
        return new ParameterException(spec.commandLine(), "--servers: " + problem);
    }
}
