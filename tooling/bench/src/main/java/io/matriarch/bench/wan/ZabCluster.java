package io.matriarch.bench.wan;

import io.matriarch.harness.ensemble.EnsembleOptions;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.harness.load.LoadResult;
import io.matriarch.harness.load.OutageProbe;
import io.matriarch.harness.load.RequestGenerator;
import io.matriarch.harness.load.Swarm;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;

/** Matriarch or ZooKeeper servers on emulated hosts. */
final class ZabCluster implements Cluster {
    private static final String PATH = "/wan";
    private static final int BUFFER_BYTES = 512 * 1024;

    private final EmulatedHosts hosts;
    private final EnsembleProcess ensemble;

    ZabCluster(EmulatedHosts hosts, EnsembleOptions options) {
        this.hosts = hosts;
        ensemble = EnsembleProcess.create(options, hosts.addresses());
    }

    @Override
    public void startAll() throws IOException {
        // The highest ids start first, so that the first site leads.
        for (int sid = ensemble.servers().size(); sid >= 1; sid--) {
            if (!ensemble.server(sid).isAlive()) {
                ensemble.server(sid).startWithWrapper(hosts.wrapper(sid));
            }
        }
        ensemble.awaitServing(TIMEOUT);
        try (Swarm client = new Swarm(addresses(List.of(leader())), 1)) {
            client.serve(RequestGenerator.create(PATH, PAYLOAD_BYTES), 1, TIMEOUT);
        }
    }

    @Override
    public int leader() {
        return ensemble.leader().sid();
    }

    @Override
    public long epoch() {
        return ensemble.leader().awaitServing(TIMEOUT).zxid() >>> 32;
    }

    @Override
    public LoadResult write(List<Integer> sids, int clients, int window, Duration time) throws IOException {
        try (Swarm swarm = new Swarm(addresses(sids), clients, BUFFER_BYTES)) {
            RequestGenerator write = RequestGenerator.write(PATH, PAYLOAD_BYTES);
            swarm.serve(write, 1, TIMEOUT);
            return swarm.load(write, window, Duration.ZERO, time);
        }
    }

    @Override
    public double readMillis(int sid, Duration time) throws IOException {
        try (Swarm client = new Swarm(addresses(List.of(sid)), 1)) {
            RequestGenerator read = RequestGenerator.read(PATH);
            if (ensemble.server(sid).flavor() == Flavor.MATRIARCH) {
                client.serve(RequestGenerator.linearizableReads(), 1, TIMEOUT);
            } else {
                // The sync and the read are sent together, and their responses arrive together.
                read = RequestGenerator.syncAndRead(PATH);
            }
            return client.load(read, 1, time.dividedBy(4), time).latencyMillis(50);
        }
    }

    @Override
    public Duration outage(List<Integer> survivors, Runnable fault) throws IOException {
        try (OutageProbe probe = new OutageProbe(null, addresses(survivors), 2)) {
            probe.connect(TIMEOUT);
            return probe.measure(fault, TIMEOUT).ofServing();
        }
    }

    @Override
    public void signalKill(int sid) {
        ensemble.server(sid).signalKill();
    }

    @Override
    public void kill(int sid) {
        ensemble.server(sid).kill();
    }

    @Override
    public void close() {
        ensemble.close();
    }

    private List<InetSocketAddress> addresses(List<Integer> sids) {
        return sids.stream()
                .map(ensemble::server)
                .map(ServerProcess::clientAddress)
                .toList();
    }
}
