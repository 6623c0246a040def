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

/** Builds the {@code matriarch} commands that {@code adopt} and {@code server --check} print, with the options to run them. */
public final class EnsembleCommandLines {
    /** The bound of a wait for a server, which may have to load its database and receive a snapshot. */
    public static final int WAIT_MINUTES = 10;

    private final ServerConfig config;
    private final Path zooCfg;
    private final boolean isFileUsable;
    private final List<String> clientOptions;
    private final @Nullable String servers;
    private final @Nullable Context context;
    private final boolean usesTls;
    private final boolean cannotConnect;
    private final boolean cannotReadAll;

    /**
     * Uses the options of the running command. If it has no client options, it uses the context next to {@code zooCfg}.
     *
     * @param isFileUsable false if {@code zooCfg} and its addresses exist only in a container
     * @param check the source of what an anonymous client may do
     * @throws IllegalArgumentException if an option is invalid
     */
    public EnsembleCommandLines(
            ServerConfig config, Path zooCfg, boolean isFileUsable, ServerCheck check, ConnectionSettings connection) {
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
        this.cannotConnect = clientOptions.isEmpty() && (usesTls || check.enforcesAuthentication());
        this.cannotReadAll = cannotConnect || (clientOptions.isEmpty() && check.hidesZnodes());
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

    /** Returns the command line for a subcommand of {@code ensemble} that uses only client ports, and needs no permission. */
    public String of(String subcommand) {
        return clientLine(subcommand) + contextIf(cannotConnect);
    }

    private String clientLine(String subcommand) {
        boolean isListed = !contextNamesServers() && !fileNamesServers();
        return line(subcommand, isListed, !isListed && !contextNamesServers());
    }

    /** Returns the key in zoo.cfg of the client port that the commands use. */
    public String portKey() {
        return secureAddress().isPresent() ? "secureClientPort" : "clientPort";
    }

    /** Returns a command that waits until this server serves clients, and fails after {@link #WAIT_MINUTES}. */
    public String awaitServing() {
        return awaitServing(ownAddress().map(HostPort::port).orElse(0));
    }

    /**
     * Like {@link #awaitServing()}, for the server on this host that has {@code port}. A server grants a session only after it has
     * synchronized with the leader, and sync needs no permission. {@code status} would also fail for an unrelated warning.
     */
    public String awaitServing(int port) {
        String host = ownHost();
        String address = host == null || port == 0 ? null : new HostPort(host, port).toString();
        return new SuggestedCommands(address, clientOptions, null).line(List.of("shell"))
                + (address == null ? " --servers " + ShellVariable.SELF.word() : "")
                + contextIf(cannotConnect) + " --wait " + WAIT_MINUTES + "m sync /";
    }

    /** Returns the name by which a client on this host reaches this server, and no other; null if it is unknown. */
    private @Nullable String ownHost() {
        HostPort own = ownAddress().orElse(null);
        if (own == null || !isFileUsable) {
            return null;
        } else if (!own.isWildcard()) {
            return own.host();
        } else if (!usesTls) {
            return "localhost";
        }
        // A server's certificate rarely names localhost.
        return config.isStandalone()
                ? HostnameForecast.clientHost(config).orElse(null)
                : config.ownEntry()
                        .map(MemberConfig::host)
                        .filter(host -> !new HostPort(host, own.port()).isWildcard())
                        .orElse(null);
    }

    private static String contextIf(boolean isNeeded) {
        return isNeeded ? " --context " + ShellVariable.CONTEXT.word() : "";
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
        String line = verifiesAsServer()
                ? line(subcommand, !fileNamesServers() || contextNamesServers(), true)
                : clientLine(subcommand);
        return line + contextIf(cannotReadAll);
    }

    private boolean hasQuorumIdentity() {
        try {
            return context != null && !context.quorumSettings().isEmpty();
        } catch (IllegalArgumentException unreadable) {
            return false;
        }
    }

    private String line(String subcommand, boolean isListed, boolean hasConfig) {
        String listed = isListed ? listedServers() : null;
        return new SuggestedCommands(listed, clientOptions, hasConfig ? zooCfg : null)
                        .line(List.of(("ensemble " + subcommand).split(" ", -1)))
                + (isListed && listed == null ? " --servers " + ShellVariable.SERVERS.word() : "");
    }

    private boolean contextNamesServers() {
        return servers == null && context != null && context.servers() != null;
    }

    private boolean fileNamesServers() {
        return !config.isStandalone() && isFileUsable && namesAllClientPorts();
    }

    /** Returns null if an address is unknown. */
    private @Nullable String listedServers() {
        if (servers != null) {
            return servers;
        } else if (context != null && contextNamesServers()) {
            return context.addresses().stream().map(Address::toString).collect(Collectors.joining(","));
        }
        HostPort own = ownAddress().orElse(null);
        if (own == null || !isFileUsable) {
            return null;
        } else if (config.isStandalone()) {
            String host = ownHost();
            return host == null ? null : new HostPort(host, own.port()).toString();
        }
        List<String> addresses = new ArrayList<>();
        for (MemberConfig member : config.members()) {
            HostPort listed = secureAddress().isPresent() ? config.securePartOf(member.sid()) : member.client();
            HostPort client = member.sid().equals(config.self()) ? own : listed;
            if (client == null || client.port() == 0) {
                // Several servers share a host, so a port that a server line omits is known only to that server.
                return null;
            }
            addresses.add(new HostPort(member.host(), client.port()).toString());
        }
        return String.join(",", addresses);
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
