package io.matriarch.provision.check;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.context.Context;
import io.matriarch.admin.context.ScriptContexts;
import io.matriarch.admin.report.SuggestedCommands;
import io.matriarch.server.config.ClientTlsSettings;
import io.matriarch.server.config.MemberConfig;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.tls.HostnameForecast;
import io.matriarch.wire.election.HostPort;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Builds the {@code matriarch ensemble} commands that {@code adopt} and {@code server --check} print, with the options to run them. */
public final class EnsembleCommandLines {
    private static final String PLACEHOLDER = "HOST:PORT,...";

    private final ServerConfig config;
    private final Path zooCfg;
    private final boolean isFileUsable;
    private final List<String> clientOptions;
    private final @Nullable String servers;
    private final @Nullable Context context;
    private final boolean usesTls;

    /**
     * Uses the options of the running command. If it has no client options, it uses the context next to {@code zooCfg}.
     *
     * @param isFileUsable false if {@code zooCfg} and its addresses exist only in a container
     * @throws IllegalArgumentException if an option is invalid
     */
    public EnsembleCommandLines(ServerConfig config, Path zooCfg, boolean isFileUsable, ConnectionSettings connection) {
        this.config = config;
        this.zooCfg = zooCfg;
        this.isFileUsable = isFileUsable;
        this.servers = connection.ownConnectString();
        this.clientOptions = new ArrayList<>(connection.clientArguments());
        Context local = clientOptions.isEmpty() && servers == null ? localContext(zooCfg) : null;
        this.context = local != null ? local : connection.context();
        this.usesTls = config.clientAddress().isEmpty() || (!clientOptions.isEmpty() && isSecure(connection));
        if (local != null) {
            clientOptions.addAll(List.of("--context", local.file().toString()));
        }
    }

    private static @Nullable Context localContext(Path zooCfg) {
        Path file = ScriptContexts.fileNextTo(zooCfg);
        try {
            return file == null ? null : Context.read(file);
        } catch (IllegalArgumentException e) {
            // The server does not depend on this file.
            return null;
        }
    }

    private static boolean isSecure(ConnectionSettings connection) {
        try {
            return connection.access().isSecure();
        } catch (IllegalArgumentException e) {
            // Another user may run the printed commands, and be able to read the keys.
            return true;
        }
    }

    /** Returns whether the server accepts only TLS clients, and the commands have no settings for that. */
    public boolean lacksTlsSettings() {
        return usesTls && clientOptions.isEmpty();
    }

    /** Returns the command line for a subcommand that uses only client ports. */
    public String of(String subcommand) {
        String listed = contextNamesServers() || fileNamesServers() ? null : listedServers();
        return line(subcommand, listed, listed == null && !contextNamesServers());
    }

    /** Returns whether {@link #verify} takes the TLS or SASL settings for the quorum port from the server's files. */
    public boolean verifiesAsServer() {
        return (config.quorumTls().isPresent() || config.quorumSasl().isPresent()) && !hasQuorumIdentity();
    }

    /** Returns the command line that compares the data of all servers. */
    public String verify() {
        return verify("--full");
    }

    /** Returns the command line of {@code ensemble verify} with these options. */
    public String verify(String options) {
        String subcommand = "verify " + options;
        // With --config, the addresses in the file replace those of the context.
        return verifiesAsServer()
                ? line(subcommand, fileNamesServers() && !contextNamesServers() ? null : listedServers(), true)
                : of(subcommand);
    }

    private boolean hasQuorumIdentity() {
        try {
            return context != null && !context.quorumSettings().isEmpty();
        } catch (IllegalArgumentException unreadable) {
            return false;
        }
    }

    private String line(String subcommand, @Nullable String listed, boolean hasConfig) {
        return new SuggestedCommands(listed, clientOptions, hasConfig ? zooCfg : null)
                .line(List.of(("ensemble " + subcommand).split(" ", -1)));
    }

    private boolean contextNamesServers() {
        return servers == null && context != null && context.servers() != null;
    }

    private boolean fileNamesServers() {
        return !config.isStandalone() && isFileUsable && namesAllClientPorts();
    }

    private String listedServers() {
        if (servers != null) {
            return servers;
        } else if (context != null && contextNamesServers()) {
            return context.addresses().stream().map(Address::toString).collect(Collectors.joining(","));
        }
        HostPort own = ownAddress().orElse(null);
        if (own == null || (!config.isStandalone() && !isFileUsable)) {
            return PLACEHOLDER;
        } else if (!config.isStandalone()) {
            return config.members().stream()
                    .map(member -> addressOf(member, own))
                    .collect(Collectors.joining(","));
        }
        // A server's certificate rarely names localhost.
        String anyHost = usesTls ? HostnameForecast.clientHost(config).orElse("HOST") : "localhost";
        return new HostPort(own.host().equals("0.0.0.0") ? anyHost : own.host(), own.port()).toString();
    }

    /** Several servers share a host, so a port that a server line omits is known only to that server. */
    private String addressOf(MemberConfig member, HostPort own) {
        HostPort listed = secureAddress().isPresent() ? config.securePartOf(member.sid()) : member.client();
        HostPort client = member.sid().equals(config.self()) ? own : listed;
        String address = new HostPort(member.host(), client == null ? 0 : client.port()).toString();
        return address.replaceFirst(":0$", ":PORT" + member.sid());
    }

    private Optional<HostPort> secureAddress() {
        return usesTls ? config.clientTls().map(ClientTlsSettings::address) : Optional.empty();
    }

    private Optional<HostPort> ownAddress() {
        return secureAddress().or(config::clientAddress);
    }

    /** Assumes that a server line without a client port uses this server's port. That fails if several servers share a host. */
    private boolean namesAllClientPorts() {
        int ownPort = ownAddress().map(HostPort::port).orElse(0);
        Set<HostPort> addresses = new HashSet<>();
        for (MemberConfig member : config.members()) {
            HostPort client = secureAddress().isPresent() ? config.securePartOf(member.sid()) : member.client();
            addresses.add(new HostPort(member.host(), client == null ? ownPort : client.port()));
        }
        return addresses.size() == config.members().size() && ownPort != 0;
    }
}
