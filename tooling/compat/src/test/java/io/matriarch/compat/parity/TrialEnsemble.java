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
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;

/** The hosts of one trial, the membership that the operator intends, and the {@code zoo.cfg} that both products get. Thread-safe. */
public final class TrialEnsemble implements AutoCloseable {
    public static final String ADMINISTRATOR = "super:parity";

    private final SharedFixtures fixtures;
    private final Topology topology;
    private final HostNetwork network;
    private final NameServer nameServer;
    private final List<ServerHost> hosts = new ArrayList<>();
    private final Set<Integer> observers = new HashSet<>();
    private final Set<Integer> memberIds = new ConcurrentSkipListSet<>();
    private final Map<ServerHost, Set<Mistake>> mistakes = new ConcurrentHashMap<>();

    public TrialEnsemble(
            SharedFixtures fixtures, ServerBuild build, Topology topology, Path directory, Timeline timeline)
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

    public Topology topology() {
        return topology;
    }

    public HostNetwork network() {
        return network;
    }

    NameServer nameServer() {
        return nameServer;
    }

    /** Returns all hosts, including those that are not members. */
    List<ServerHost> hosts() {
        return hosts;
    }

    public List<ServerHost> members() {
        return memberIds.stream().map(id -> hosts.get(id - 1)).toList();
    }

    public List<ServerHost> voters() {
        return members().stream().filter(host -> !isObserver(host)).toList();
    }

    public boolean isObserver(ServerHost host) {
        return observers.contains(host.id());
    }

    /** Returns whether packets are dropped between the host and every other voter. */
    public boolean isCutOff(ServerHost host) {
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

    public Set<Mistake> mistakes(ServerHost host) {
        return Set.copyOf(mistakes.getOrDefault(host, Set.of()));
    }

    void addMistake(ServerHost host, Mistake mistake) {
        mistakes.computeIfAbsent(host, _ -> ConcurrentHashMap.newKeySet()).add(mistake);
    }

    /** Writes the {@code zoo.cfg} of a stopped server with one more mistake. */
    void misconfigure(ServerHost host, Mistake mistake) {
        addMistake(host, mistake);
        configure(host);
    }

    String serverLine(ServerHost host) {
        return serverLine(host, isObserver(host));
    }

    private static String serverLine(ServerHost host, boolean isObserver) {
        return "server." + host.id() + "=" + HostNetwork.name(host.id()) + ":2888:3888:"
                + (isObserver ? "observer" : "participant") + ";" + ServerHost.CLIENT_PORT;
    }

    /** Returns the membership as the host's own file has it. */
    private List<String> memberLines(ServerHost host, Set<Mistake> wrong) {
        if (wrong.contains(Mistake.STANDALONE)) {
            return List.of("clientPort=" + ServerHost.CLIENT_PORT);
        }
        List<ServerHost> members = wrong.contains(Mistake.NO_PEERS) ? List.of(host) : members();
        Stream<ServerHost> strangers = hosts.stream()
                .filter(other -> !memberIds.contains(other.id()))
                .limit(wrong.contains(Mistake.MORE_MEMBERS) ? 2 : 0);
        return Stream.concat(members.stream(), strangers)
                .map(member -> serverLine(
                        member, isObserver(member) || (member.equals(host) && wrong.contains(Mistake.OBSERVER))))
                .toList();
    }

    /** Writes the host's {@code zoo.cfg} with the current members and its mistakes. */
    void configure(ServerHost host) {
        Set<Mistake> wrong = mistakes(host);
        List<String> lines = new ArrayList<>(List.of(
                "tickTime=" + topology.tickMillis(),
                "initLimit=10",
                "syncLimit=" + Topology.SYNC_LIMIT,
                "dataDir=" + host.directory().resolve("data"),
                "maxClientCnxns=" + (wrong.contains(Mistake.CONNECTION_LIMIT) ? ServerClients.CONNECTIONS : 0),
                "admin.enableServer=false",
                "4lw.commands.whitelist=" + (wrong.contains(Mistake.WHITELIST) ? "srvr" : "*"),
                "standaloneEnabled=" + wrong.contains(Mistake.STANDALONE),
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
        if (wrong.contains(Mistake.OBSERVER)) {
            lines.add("peerType=observer");
        }
        lines.addAll(memberLines(host, wrong));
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
