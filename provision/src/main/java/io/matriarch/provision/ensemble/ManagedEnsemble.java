package io.matriarch.provision.ensemble;

import io.matriarch.admin.connection.Network;
import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.discovery.ServerReport;
import io.matriarch.admin.member.MemberChange;
import io.matriarch.admin.member.OperationException;
import io.matriarch.admin.member.StepRunner;
import io.matriarch.provision.directory.Blueprint;
import io.matriarch.provision.directory.Certificates;
import io.matriarch.provision.directory.EnsembleDirectory;
import io.matriarch.provision.directory.Inventory;
import io.matriarch.provision.directory.Inventory.Server;
import io.matriarch.provision.host.HostAccess;
import io.matriarch.provision.host.HostSetup;
import io.matriarch.provision.host.HostState;
import io.matriarch.provision.host.SshHostAccess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Brings the hosts and the running ensemble into line with an {@link EnsembleDirectory}. */
public final class ManagedEnsemble {
    public static final int TIMEOUT_MILLIS = 5_000;

    private final EnsembleDirectory directory;
    private final Path adminContext;
    private final StepRunner runner;
    private final HostSetup hosts;
    private final ServerAccess servers;

    /** Works on the real hosts and servers. {@code adminContext} is the context of the acting administrator. */
    public ManagedEnsemble(EnsembleDirectory directory, Path adminContext, StepRunner runner) {
        this(
                directory,
                adminContext,
                runner,
                new SshHostAccess(directory, runner),
                new NetworkServerAccess(directory, adminContext, runner));
    }

    ManagedEnsemble(
            EnsembleDirectory directory, Path adminContext, StepRunner runner, HostAccess hosts, ServerAccess servers) {
        this.directory = directory;
        this.adminContext = adminContext;
        this.runner = runner;
        this.hosts = new HostSetup(directory, hosts, runner);
        this.servers = servers;
    }

    public EnsembleDirectory directory() {
        return directory;
    }

    public Inventory inventory() {
        return directory.inventory();
    }

    public HostSetup hosts() {
        return hosts;
    }

    BackupDeployment backup() {
        return new BackupDeployment(directory, hosts, runner);
    }

    Path adminContext() {
        return adminContext;
    }

    /** Connects as the administrator, with the current files. */
    Network network() {
        return NetworkServerAccess.network(adminContext, runner);
    }

    EnsembleReport query() {
        return servers.query();
    }

    static boolean isServing(EnsembleReport report, Server server) {
        ServerReport own = report.server(server.id());
        return own != null && own.isServing();
    }

    /** Whether the ensemble has a quorum without one voter. */
    public boolean survivesARestart() {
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
            directory.save(inventory().with(servers.membership()));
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

    private Map<Server, HostState> inspect(List<Server> members)
            throws OperationException, IOException, InterruptedException {
        Map<Server, HostState> states = hosts.isManual() ? Map.of() : hosts.inspect(members);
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
            if (host.getValue().isAheadOf(directory)) {
                ahead.add(host.getKey());
            }
        }
        return ahead;
    }

    public static String hostsOf(List<Server> servers) {
        return servers.stream().map(Server::host).collect(Collectors.joining(", "));
    }

    /** Waits for a leader, learns the membership, and runs a {@link PolicyUpdate} with {@code change} as the administrator. */
    void administer(PolicyUpdate.Change change) throws OperationException, IOException, InterruptedException {
        servers.administer(change);
    }

    String transferLeadership(ServerReport leader, long next) throws IOException {
        return servers.transferLeadership(leader, next);
    }

    /** Asks the user to set up every member, and waits until all serve. */
    public void deployManually() throws OperationException, IOException, InterruptedException {
        refresh();
        onEveryMember(HostAccess.Action.START);
        awaitServing();
        administer(PolicyUpdate.Change.NONE);
        awaitCertificates();
        backup().apply(backup().plan(false));
    }

    void awaitServing() throws OperationException, InterruptedException {
        Blueprint ports = inventory().blueprint();
        runner.await("the servers", () -> {
            EnsembleReport report = query();
            return report.soleLeader() != null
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
            onEveryMember(HostAccess.Action.CERTIFICATES);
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
    private void onEveryMember(HostAccess.Action action) throws OperationException, IOException, InterruptedException {
        List<Server> failed = new ArrayList<>();
        for (Server server : inventory().members()) {
            if (!hosts.run(server, action)) {
                failed.add(server);
            }
        }
        requireNone(failed);
    }

    void require(Server server, HostAccess.Action action) throws OperationException, IOException, InterruptedException {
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
