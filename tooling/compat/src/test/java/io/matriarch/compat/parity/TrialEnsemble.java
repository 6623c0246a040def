package io.matriarch.compat.parity;

import io.matriarch.harness.ensemble.EnsembleOptions;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.harness.ensemble.ServerStatus;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;

/** The hosts of one trial, the membership that the operator intends, and the {@code zoo.cfg} that both products get. Thread-safe. */
final class TrialEnsemble implements AutoCloseable {
    static final String ADMINISTRATOR = "super:parity";

    private final SharedFixtures fixtures;
    private final Topology topology;
    private final HostNetwork network;
    private final NameServer nameServer;
    private final List<ServerHost> hosts = new ArrayList<>();
    private final Set<Integer> observers = new HashSet<>();
    private final Set<Integer> memberIds = new ConcurrentSkipListSet<>();

    TrialEnsemble(SharedFixtures fixtures, ServerBuild build, Topology topology, Path directory, Timeline timeline)
            throws IOException, GeneralSecurityException {
        this.fixtures = fixtures;
        this.topology = topology;
        network = new HostNetwork(fixtures.linkEmulator(), topology.latencyMillis());
        nameServer = new NameServer(network);
        EnsembleOptions options = build.options(directory, HostNetwork.MAX_HOSTS)
                .withJvmFlag("-Djava.security.properties=" + fixtures.dnsSettings())
                .withJvmFlag("-Dzookeeper.DigestAuthenticationProvider.superDigest="
                        + DigestAuthenticationProvider.generateDigest(ADMINISTRATOR));
        for (ServerProcess process : EnsembleProcess.create(options).servers()) {
            hosts.add(new ServerHost(process, network, fixtures.faultLibrary(), timeline));
        }
        for (int id = 1; id <= topology.voters() + topology.observers(); id++) {
            if (id > topology.voters()) {
                observers.add(id);
            }
            add(hosts.get(id - 1));
        }
        members().forEach(this::configure);
    }

    Topology topology() {
        return topology;
    }

    HostNetwork network() {
        return network;
    }

    NameServer nameServer() {
        return nameServer;
    }

    /** Returns all hosts, including those that are not members. */
    List<ServerHost> hosts() {
        return hosts;
    }

    List<ServerHost> members() {
        return memberIds.stream().map(id -> hosts.get(id - 1)).toList();
    }

    List<ServerHost> voters() {
        return members().stream().filter(host -> !isObserver(host)).toList();
    }

    boolean isObserver(ServerHost host) {
        return observers.contains(host.id());
    }

    /** Returns whether packets are dropped between the host and every other voter. */
    boolean isCutOff(ServerHost host) {
        return voters().stream().allMatch(other -> other.equals(host) || network.isCut(host.id(), other.id()));
    }

    Optional<ServerHost> leader() {
        return voters().stream()
                .filter(host -> host.status().filter(ServerStatus::isLeader).isPresent())
                .findFirst();
    }

    void add(ServerHost host) {
        network.addHost(host.id());
        memberIds.add(host.id());
    }

    void remove(ServerHost host) {
        memberIds.remove(host.id());
    }

    String serverLine(ServerHost host) {
        return "server." + host.id() + "=" + HostNetwork.name(host.id()) + ":2888:3888:"
                + (isObserver(host) ? "observer" : "participant") + ";" + ServerHost.CLIENT_PORT;
    }

    /** Writes the host's {@code zoo.cfg} with the current members. */
    void configure(ServerHost host) {
        List<String> lines = new ArrayList<>(List.of(
                "tickTime=" + topology.tickMillis(),
                "initLimit=10",
                "syncLimit=" + Topology.SYNC_LIMIT,
                "dataDir=" + host.directory().resolve("data"),
                "maxClientCnxns=0",
                "admin.enableServer=false",
                "4lw.commands.whitelist=*",
                "standaloneEnabled=false",
                "reconfigEnabled=" + topology.isDynamic()));
        EnsembleOptions tls = EnsembleOptions.of(host.directory(), List.of());
        Path key = fixtures.keyStore("server" + host.id());
        if (topology.tls() != Topology.Tls.NONE) {
            // ZooKeeper 3.9's default, without which the members refuse a new server until they list it.
            tls = fixtures.tls().withQuorumKey(tls, key).withSetting("ssl.quorum.allowReverseDnsLookup", "true");
        }
        if (topology.tls() == Topology.Tls.ALL) {
            tls = fixtures.tls()
                    .withKey(tls, key)
                    .withSetting("secureClientPort", String.valueOf(ServerHost.SECURE_PORT));
        }
        tls.settings().forEach((name, value) -> lines.add(name + "=" + value));
        members().forEach(member -> lines.add(serverLine(member)));
        host.write("zoo.cfg", String.join("\n", lines) + "\n");
    }

    InetSocketAddress clientAddress(ServerHost host) {
        return host.address(topology.tls() == Topology.Tls.ALL ? ServerHost.SECURE_PORT : ServerHost.CLIENT_PORT);
    }

    ZKClientConfig clientConfig(boolean isSecure) {
        ZKClientConfig config = isSecure ? fixtures.tls().client(fixtures.keyStore("client")) : new ZKClientConfig();
        config.setProperty(ZKClientConfig.ENABLE_CLIENT_SASL_KEY, "false");
        // Synchronous calls must end even if a server keeps the connection and never responds.
        config.setProperty(ZKClientConfig.ZOOKEEPER_REQUEST_TIMEOUT, "10000");
        return config;
    }

    @Override
    public void close() {
        hosts.forEach(ServerHost::kill);
        nameServer.close();
        network.close();
    }
}
