package io.matriarch.cli.provision;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.context.Context;
import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.discovery.ServerReport;
import io.matriarch.admin.member.MemberChange;
import io.matriarch.admin.member.OperationException;
import io.matriarch.admin.member.StepRunner;
import io.matriarch.cli.provision.directory.Blueprint;
import io.matriarch.cli.provision.directory.Certificates;
import io.matriarch.cli.provision.directory.EnsembleDirectory;
import io.matriarch.cli.provision.directory.Inventory;
import io.matriarch.cli.provision.directory.Inventory.Server;
import io.matriarch.core.quorum.Configuration;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/** Brings the hosts and the running ensemble into line with an {@link EnsembleDirectory}. */
final class ManagedEnsemble {
    static final int TIMEOUT_MILLIS = 5_000;

    /** A restart that has begun is watched to its end, even after --wait. */
    private static final int MIN_TIMEOUT_MILLIS = 2_000;

    private final EnsembleDirectory directory;
    private final Path adminContext;
    private final StepRunner runner;
    private final HostSetup hosts;

    ManagedEnsemble(EnsembleDirectory directory, Path adminContext, StepRunner runner) {
        this.adminContext = adminContext;
        this.directory = directory;
        this.runner = runner;
        this.hosts = new HostSetup(directory, runner);
    }

    EnsembleDirectory directory() {
        return directory;
    }

    Inventory inventory() {
        return directory.inventory();
    }

    HostSetup hosts() {
        return hosts;
    }

    BackupDeployment backup() {
        return new BackupDeployment(directory, hosts, runner);
    }

    /** Connects as the administrator, with the current files. */
    Network network() {
        return new Network(
                null,
                (int) Math.max(MIN_TIMEOUT_MILLIS, Math.min(TIMEOUT_MILLIS, runner.leftMillis())),
                Context.read(adminContext).access());
    }

    EnsembleReport query() {
        Map<Address, @Nullable Long> addresses = new LinkedHashMap<>();
        inventory().addresses().forEach(address -> addresses.put(address, null));
        return EnsembleReport.of(network(), addresses);
    }

    static boolean isServing(EnsembleReport report, Server server) {
        ServerReport own = report.server(server.id());
        return own != null && own.isServing();
    }

    /** Whether the ensemble has a quorum without one voter. */
    boolean survivesARestart() {
        return inventory().members().stream()
                        .filter(server -> server.role() == Inventory.Role.VOTER)
                        .count()
                > 2;
    }

    void refresh() throws OperationException, IOException, InterruptedException {
        refresh(false);
    }

    /**
     * Refuses a directory that is behind the hosts, and learns the membership if the ensemble is serving. Otherwise the stored one stays,
     * as when all certificates have expired. Returns the state of each member whose host responds.
     *
     * @param onlyReads whether the isolation policy must stay as it is
     */
    Map<Server, HostState> refresh(boolean onlyReads) throws OperationException, IOException, InterruptedException {
        List<Server> listed = inventory().members();
        runner.report("Contacting " + hostsOf(listed) + ".");
        Map<Server, HostState> states = inspect(listed);
        if (query().leader() == null) {
            return states;
        } else if (onlyReads) {
            directory.save(inventory()
                    .with(new MemberChange(runner, network(), inventory().addresses()).current()));
        } else {
            try {
                administer(PolicyUpdate.Change.NONE);
            } catch (PolicyUpdate.RejectedException e) {
                // That must not keep a server from starting, or a certificate from being renewed.
                runner.report("Warning: " + e.getMessage());
            }
        }
        if (listed.equals(inventory().members())) {
            return states;
        }
        runner.report("The ensemble's members are " + hostsOf(inventory().members())
                + ", and ensemble.json follows them. To change them, use 'matriarch member'.");
        return inspect(inventory().members());
    }

    private Map<Server, HostState> inspect(List<Server> servers)
            throws OperationException, IOException, InterruptedException {
        Map<Server, HostState> states = hosts.isManual() ? Map.of() : hosts.inspect(servers);
        for (Map.Entry<Server, HostState> host : states.entrySet()) {
            new Certificates(directory)
                    .requireOwnKeys(host.getKey().host(), host.getValue().files());
        }
        List<Server> ahead = hostsAhead(states);
        if (!ahead.isEmpty()) {
            throw new OperationException(
                    "this directory is behind: another copy of it has changed " + hostsOf(ahead)
                            + ". No host was changed. Use that copy, or bring this one up to date with 'matriarch deploy --pull'.");
        }
        return states;
    }

    List<Server> hostsAhead(Map<Server, HostState> states) throws IOException {
        List<Server> ahead = new ArrayList<>();
        for (Map.Entry<Server, HostState> host : states.entrySet()) {
            if (host.getValue().isAheadOf(directory, host.getKey())) {
                ahead.add(host.getKey());
            }
        }
        return ahead;
    }

    static String hostsOf(List<Server> servers) {
        return servers.stream().map(Server::host).collect(Collectors.joining(", "));
    }

    /** Waits for a leader, learns the membership, and runs a {@link PolicyUpdate} with {@code change} as the administrator. */
    void administer(PolicyUpdate.Change change) throws OperationException, IOException, InterruptedException {
        try {
            runner.await("a leader", () -> {
                EnsembleReport report = query();
                ServerReport leader = report.leader();
                if (report.isUnreachable()) {
                    throw new OperationException("no server responds: " + MemberChange.whyNotServing(report)
                            + ". Start them with 'matriarch deploy'.");
                }
                return leader == null
                        ? MemberChange.whyNotServing(report)
                        : runner.inSession(leader.address(), network().access(), client -> {
                            administer(client, change);
                            return null;
                        });
            });
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
    }

    private void administer(ZooKeeper client, PolicyUpdate.Change change)
            throws KeeperException, OperationException, InterruptedException {
        Configuration live =
                Configuration.parse(new String(client.getConfig(false, new Stat()), StandardCharsets.UTF_8));
        // Only the superuser passes the ACL check of this znode. The version then fails, so nothing changes.
        try {
            if (!directory.isReadOnly()) {
                client.setACL(ZooDefs.CONFIG_NODE, ZooDefs.Ids.READ_ACL_UNSAFE, Integer.MIN_VALUE);
            }
        } catch (KeeperException.BadVersionException expected) {
            // This is the directory's own ensemble.
        }
        try {
            directory.save(inventory().with(live));
            directory.save(new PolicyUpdate(directory, client).run(change));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Asks the user to set up every member, and waits until all serve. */
    void deployManually() throws OperationException, IOException, InterruptedException {
        refresh();
        onEveryMember(HostSetup.Action.START);
        awaitServing();
        administer(PolicyUpdate.Change.NONE);
        awaitCertificates();
        backup().apply(backup().plan(false));
    }

    void awaitServing() throws OperationException, InterruptedException {
        Blueprint ports = inventory().blueprint();
        runner.await("the servers", () -> {
            EnsembleReport report = query();
            return report.leader() != null
                            && report.servers().stream()
                                    .filter(report::isMember)
                                    .allMatch(ServerReport::isServing)
                    ? null
                    : MemberChange.whyNotServing(report) + " (this machine needs port " + ports.clientPort()
                            + ", and the servers need each other's ports " + ports.quorumPort() + " and "
                            + ports.electionPort() + ")";
        });
    }

    /** Copies the certificates to every member, and waits until all use them. The backup then gets its own. */
    void distributeCertificates() throws OperationException, IOException, InterruptedException {
        if (!hosts.isManual() || whyOutdated() != null) {
            onEveryMember(HostSetup.Action.CERTIFICATES);
            awaitCertificates();
        }
        backup().updateContext();
    }

    void awaitCertificates() throws OperationException, InterruptedException {
        if (inventory().blueprint().tls()) {
            runner.await("the servers to load their certificates", this::whyOutdated);
        }
    }

    private @Nullable String whyOutdated() {
        LoadedCertificates loaded = new LoadedCertificates(directory, network());
        return inventory().members().stream()
                .map(loaded::whyOutdated)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** A host that fails does not keep the others from their files. */
    private void onEveryMember(HostSetup.Action action) throws OperationException, IOException, InterruptedException {
        List<Server> failed = new ArrayList<>();
        for (Server server : inventory().members()) {
            if (!hosts.run(server, action)) {
                failed.add(server);
            }
        }
        requireNone(failed);
    }

    void require(Server server, HostSetup.Action action) throws OperationException, IOException, InterruptedException {
        requireNone(hosts.run(server, action) ? List.of() : List.of(server));
    }

    void requireNone(List<Server> failed) throws OperationException {
        if (!failed.isEmpty()) {
            throw new OperationException("the setup failed on " + hostsOf(failed)
                    + ". Correct the cause, and run the command again."
                    + (inventory().founded() ? " If a host is lost, use 'matriarch member replace'." : ""));
        }
    }
}
