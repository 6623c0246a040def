package io.matriarch.compat;

import static io.matriarch.harness.await.Await.await;

import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.harness.ensemble.ServerStatus;
import io.matriarch.harness.proxy.ClientProxy;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * An ensemble of which each server has a host of its own, all with the same ports, as {@code electionAlg=2} needs it (ELECTION-9.2). Clients
 * find the servers where they always do. Votes pass through {@link #votes}.
 */
final class HostedEnsemble implements AutoCloseable {
    private static final int QUORUM_PORT = 2888;
    private static final int ELECTION_PORT = 3888;

    private final EnsembleProcess ensemble;
    private final NetworkHosts hosts;
    private final VoteRelay votes = new VoteRelay();
    private final List<ClientProxy> cables = new ArrayList<>();

    /** Gives the servers of {@code ensemble}, none of which runs, their hosts. */
    HostedEnsemble(EnsembleProcess ensemble) throws IOException {
        this.ensemble = ensemble;
        this.hosts = NetworkHosts.make(ensemble.servers().size());
        try {
            for (ServerProcess server : ensemble.servers()) {
                join(server);
            }
            votes.start();
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private void join(ServerProcess server) throws IOException {
        int sid = server.sid();
        String host = hosts.address(sid);
        int clientPort = server.clientAddress().getPort();
        cables.add(ClientProxy.raw(server.clientAddress(), new InetSocketAddress(host, clientPort)));
        ConfigLines config = new ConfigLines(server);
        config.remove("server.");
        config.remove("clientPortAddress=");
        List<String> lines = new ArrayList<>(config.lines());
        for (int other : hosts.ids()) {
            String seenAt = other == sid ? host : seenAt(other, sid);
            lines.add("server." + other + "=" + seenAt + ":" + QUORUM_PORT + ":" + ELECTION_PORT);
        }
        lines.add("quorumListenOnAllIPs=true"); // as each is known by several addresses
        config.write(lines);
    }

    /** Where {@code by} finds {@code sid}. */
    private String seenAt(int sid, int by) throws IOException {
        String address = hosts.addressWithEar(sid, by);
        votes.add(new VoteRelay.Way(by, sid), address, hosts.address(sid), ELECTION_PORT);
        return address;
    }

    EnsembleProcess processes() {
        return ensemble;
    }

    VoteRelay votes() {
        return votes;
    }

    void start(int... sids) {
        for (int sid : sids) {
            ensemble.server(sid).startWithWrapper(hosts.behind(sid));
        }
    }

    /** Waits until {@code sid} serves, and somebody leads: servers of 3.4 may stay outside for long with {@code electionAlg=2}. */
    void awaitServing(int sid, Duration bound) {
        await("server " + sid + " serves")
                .atMost(bound)
                .until(() -> ensemble.server(sid).status().isPresent()
                        && ensemble.running().stream()
                                .anyMatch(server -> server.status()
                                        .filter(ServerStatus::isLeader)
                                        .isPresent()));
    }

    @Override
    public void close() throws IOException {
        ensemble.close();
        votes.close();
        cables.forEach(ClientProxy::close);
        hosts.close();
    }
}
