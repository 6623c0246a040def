package io.matriarch.cli.contact;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.context.Context;
import io.matriarch.admin.context.Contexts;
import io.matriarch.admin.discovery.CannotVerifyException;
import io.matriarch.admin.discovery.EnsembleMembers;
import io.matriarch.admin.report.SuggestedCommands;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options of every command that connects to servers: {@code --servers}, TLS and credentials. */
public final class ConnectionOptions {
    /** The server of a command that has a default. */
    public static final String LOCAL = "127.0.0.1:2181";

    /** Not an annotated field, because each command adds its own text to the description. */
    private OptionSpec servers;

    private @Nullable String defaultServers;

    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private ClientOption client;

    /** Tests whether a context is for the ensemble whose files the command works on; null if it works on none. */
    private @Nullable Predicate<Context> ofFiles;

    /**
     * Creates the options for one command.
     *
     * @param details sentences for the help of {@code --servers}, such as its default
     * @param aliases other names of {@code --servers}
     */
    public ConnectionOptions(String details, String... aliases) {
        this(new Contexts(System.getenv()), details, aliases);
    }

    ConnectionOptions(Contexts contexts, String details, String... aliases) {
        client = new ClientOption(contexts, this::target);
        servers = OptionSpec.builder("--servers", aliases)
                .paramLabel("HOSTS")
                .type(List.class)
                .auxiliaryTypes(String.class)
                .description("Client addresses as HOST[:PORT], separated by commas. " + details)
                .build();
    }

    /** Sets the servers to use if no option, context or file names any. Call it before picocli reads the command. Returns this. */
    public ConnectionOptions withDefault(String connectString) {
        defaultServers = connectString;
        servers = servers.toBuilder()
                .description(servers.description()[0] + " Default: " + connectString + ".")
                .build();
        return this;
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

    /**
     * Declares that the command works on a configuration or on data, which may belong to any ensemble. The default context then applies
     * only if it lists the servers of {@code --servers}, or else {@code members}.
     *
     * @param members the client addresses that the files name; empty if they are unknown
     */
    public void worksOnFiles(Collection<Address> members) {
        limitDefault(context -> context.lists(members));
    }

    /** Like {@link #worksOnFiles}, for the servers in a zoo.cfg. */
    public void worksOnConfig(Path zooCfg) {
        limitDefault(context -> context.lists(clientsIn(zooCfg, context.isSecure())));
    }

    /** Like {@link #worksOnFiles}, for data whose {@code /zookeeper/config} contains {@code members}. */
    public void worksOnData(String members) {
        limitDefault(context -> {
            try {
                return context.lists(EnsembleMembers.parse(members, "the stored membership"));
            } catch (CannotVerifyException standalone) {
                return false;
            }
        });
    }

    /** Like {@link #worksOnFiles}, with a test of whether the files belong to the ensemble of a context. */
    public void limitDefault(Predicate<Context> isOwn) {
        ofFiles = isOwn;
        client.targetChanged();
    }

    /** Returns the client addresses in a zoo.cfg; none if it is invalid, which the command reports. */
    static List<Address> clientsIn(Path zooCfg, boolean isSecure) {
        try {
            // A pipe can be read only once.
            return Files.isRegularFile(zooCfg) ? EnsembleMembers.readOwnClients(zooCfg, isSecure) : List.of();
        } catch (CannotVerifyException e) {
            return List.of();
        }
    }

    private @Nullable Predicate<Context> target() {
        String text = ownConnectString();
        if (text == null) {
            return ofFiles;
        }
        return context -> context.lists(Address.parseAll(text));
    }

    /** Returns the builder of printed commands. They have no chroot, so their paths are absolute. */
    public SuggestedCommands suggestions() {
        String text = connectString();
        String named = text != null && (text.contains("/") || ownConnectString() != null || contextServers() == null)
                ? text.replaceFirst("/.*", "")
                : null;
        return new SuggestedCommands(named, client.arguments(), null);
    }

    /** Returns the admin ports that the context names; none if {@code --servers} names other servers than the context. */
    public List<URI> adminUrls() {
        Context context = context();
        String own = ownConnectString();
        return context != null && (own == null || context.lists(Address.parseAll(own)))
                ? context.adminUrls()
                : List.of();
    }

    /** Like {@link ClientOption#context()}, but throws ParameterException. */
    public @Nullable Context context() {
        try {
            return client.context();
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
        }
    }

    /** Returns the options as arguments for another command. They contain no secret. */
    public List<String> arguments() {
        String own = ownConnectString();
        List<String> arguments = new ArrayList<>(own == null ? List.of() : List.of("--servers", own));
        arguments.addAll(client.arguments());
        return arguments;
    }

    /** Returns whether {@code --servers}, the context or the default names servers. */
    public boolean hasServers() {
        return connectString() != null;
    }

    /** Returns the value of {@code --servers}, else the servers of the context, else the default or null. A chroot may follow. */
    public @Nullable String connectString() {
        String own = ownConnectString();
        String ofContext = contextServers();
        return own != null ? own : ofContext != null ? ofContext : applicableDefault();
    }

    private @Nullable String contextServers() {
        Context context = context();
        return context == null ? null : context.servers();
    }

    private @Nullable String applicableDefault() {
        return ofFiles == null ? defaultServers : null;
    }

    /**
     * Returns the value of {@code --servers}, which may end with a chroot; null if it is absent. Repeated options add up, unless the command
     * lets the last value of an option win.
     */
    public @Nullable String ownConnectString() {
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

    /** Like {@link #connectString()}, for a command that has a default. */
    public String connectStringOrDefault() {
        return Objects.requireNonNull(connectString());
    }

    /**
     * Returns the addresses in the order specified, for a command that works on whole servers.
     *
     * @throws ParameterException if an address is invalid or {@code --servers} has a chroot
     */
    public List<Address> addresses() {
        String text = ownConnectString();
        if (text == null) {
            String others = connectString();
            return others == null ? List.of() : Address.parseAll(others);
        } else if (text.contains("/")) {
            throw invalid("'" + text + "' has a path, but this command works on whole servers:"
                    + " expected host:port[,host:port...] without a chroot");
        }
        try {
            return Address.parseAll(text);
        } catch (IllegalArgumentException e) {
            throw invalid(String.valueOf(e.getMessage()));
        }
    }

    private ParameterException invalid(String problem) {
        return new ParameterException(spec.commandLine(), "--servers: " + problem);
    }
}
