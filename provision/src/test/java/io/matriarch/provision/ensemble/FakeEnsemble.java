package io.matriarch.provision.ensemble;

import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.discovery.ServerReport;
import io.matriarch.admin.member.OperationException;
import io.matriarch.admin.report.Outcome;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.provision.directory.EnsembleDirectory;
import io.matriarch.provision.directory.Inventory;
import io.matriarch.provision.directory.Inventory.Server;
import io.matriarch.provision.host.Build;
import io.matriarch.provision.host.HostAccess;
import io.matriarch.provision.host.HostAccess.Action;
import io.matriarch.provision.host.HostState;
import io.matriarch.server.client.PeerAnswer;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.PeerState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** The {@link FakeHost}s of a directory. Their servers are serving while a majority of the voters is running. */
final class FakeEnsemble implements HostAccess, ServerAccess {
    /** Each action and leadership transfer in its order, such as "UPDATE zk1". */
    final List<String> events = new ArrayList<>();

    String offered = "0.4.0";
    String offeredJar = "first";
    long leader = 1;

    /** The threads that have inspected a host. */
    final Set<Thread> inspectors = ConcurrentHashMap.newKeySet();

    /** The event before which the command is interrupted, once. */
    String interruptedAt = "";

    /** The event that fails. */
    String failsAt = "";

    private final EnsembleDirectory directory;
    private final Map<String, FakeHost> hosts = new LinkedHashMap<>();

    FakeEnsemble(EnsembleDirectory directory) {
        this.directory = directory;
        directory.inventory().members().forEach(server -> hosts.put(server.host(), new FakeHost()));
    }

    FakeHost host(String name) {
        return hosts.get(name);
    }

    List<FakeHost> hosts() {
        return List.copyOf(hosts.values());
    }

    @Override
    public Optional<HostState> inspect(String host, Path files) {
        inspectors.add(Thread.currentThread());
        return Optional.of(host(host)).filter(each -> each.isReachable).map(FakeHost::state);
    }

    @Override
    public Outcome run(String host, Path files, Action action, Extras extras) throws IOException, InterruptedException {
        String event = action + " " + host;
        if (event.equals(interruptedAt)) {
            interruptedAt = "";
            throw new InterruptedException(event);
        }
        events.add(event);
        if (!host(host).isReachable) {
            return Outcome.UNKNOWN;
        }
        return !event.equals(failsAt) && host(host).run(files, action, extras, offered, offeredJar)
                ? Outcome.DONE
                : Outcome.PARTLY_DONE;
    }

    @Override
    public Offer offer() {
        return new Offer(new Build(offered, "", "", offeredJar), false);
    }

    @Override
    public EnsembleReport query() {
        List<Server> members = directory.inventory().members();
        List<Long> voters = members.stream()
                .filter(server -> server.role() == Inventory.Role.VOTER && host(server.host()).isRunning)
                .map(Server::id)
                .toList();
        boolean hasQuorum = voters.size() > membership().participants().size() / 2;
        if (hasQuorum && !voters.contains(leader)) {
            leader = voters.getLast();
        }
        return new EnsembleReport(
                members.stream().map(server -> report(server, hasQuorum)).toList(), membership());
    }

    private ServerReport report(Server server, boolean hasQuorum) {
        var address = directory.inventory().blueprint().clientAddress(server.host());
        FakeHost host = host(server.host());
        if (!host.isRunning) {
            return new ServerReport(
                    address, server.id(), "Connection refused", "", null, false, -1, Zxid.NONE, 0, null, null, 0, 0);
        }
        PeerState role = !hasQuorum
                ? PeerState.LOOKING
                : server.id() == leader
                        ? PeerState.LEADING
                        : server.role() == Inventory.Role.VOTER ? PeerState.FOLLOWING : PeerState.OBSERVING;
        Zxid zxid = new Zxid(0x100000001L);
        PeerAnswer answer = new PeerAnswer(
                new ServerId(server.id()),
                host.version,
                host.starts,
                role,
                "broadcast",
                hasQuorum,
                new ServerId(leader),
                1,
                1,
                1,
                zxid,
                zxid,
                0,
                0,
                0,
                0,
                0,
                0,
                0,
                0,
                0,
                0,
                true,
                "");
        return new ServerReport(
                address, server.id(), null, host.version, role, hasQuorum, 1, zxid, 0, null, answer, 0, 0);
    }

    @Override
    public Configuration membership() {
        Inventory inventory = directory.inventory();
        return Configuration.parse(inventory.members().stream()
                .map(server -> "server." + server.id() + "="
                        + inventory
                                .line(server, server.role() == Inventory.Role.VOTER)
                                .text())
                .collect(Collectors.joining("\n")));
    }

    @Override
    public String transferLeadership(ServerReport from, long next) {
        events.add("TRANSFER to " + next);
        leader = next;
        return "done: server " + next + " leads";
    }

    @Override
    public void administer(PolicyUpdate.Change change) throws OperationException, IOException {
        if (query().leader() == null) {
            throw new OperationException("timed out waiting for a leader");
        }
        directory.save(directory.inventory().with(membership()));
    }
}
