package io.matriarch.bench.wan;

import io.matriarch.bench.etcd.EtcdEnsemble;
import io.matriarch.bench.etcd.EtcdLoad;
import io.matriarch.bench.etcd.EtcdProbe;
import io.matriarch.harness.load.LoadResult;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An etcd cluster on emulated hosts. */
final class EtcdCluster implements Cluster {
    private final EmulatedHosts hosts;
    private final EtcdEnsemble ensemble;

    EtcdCluster(EmulatedHosts hosts, @Nullable Path programs, Path directory) {
        this.hosts = hosts;
        ensemble = EtcdEnsemble.create(programs, directory, hosts.addresses());
    }

    @Override
    public void startAll() throws IOException {
        for (int sid : hosts.topology().sids()) {
            ensemble.startIfStopped(sid - 1, hosts.wrapper(sid));
        }
        for (InetSocketAddress server : ensemble.addresses()) {
            new EtcdLoad(List.of(server), PAYLOAD_BYTES).awaitServing(TIMEOUT);
        }
    }

    @Override
    public int leader() throws IOException {
        return EtcdProbe.leader(ensemble.addresses(), TIMEOUT).index() + 1;
    }

    @Override
    public long epoch() throws IOException {
        return EtcdProbe.leader(ensemble.addresses(), TIMEOUT).term();
    }

    @Override
    public LoadResult write(List<Integer> sids, int clients, int window, Duration time) throws IOException {
        return new EtcdLoad(addresses(sids), PAYLOAD_BYTES).run(EtcdLoad.Kind.PUT, clients, window, time);
    }

    @Override
    public double readMillis(int sid, Duration time) throws IOException {
        return new EtcdLoad(addresses(List.of(sid)), PAYLOAD_BYTES)
                .run(EtcdLoad.Kind.LINEARIZABLE_READ, 1, 1, time)
                .latencyMillis(50);
    }

    @Override
    public Duration outage(List<Integer> survivors, Runnable fault) throws IOException {
        return EtcdProbe.outage(addresses(survivors), fault, TIMEOUT);
    }

    @Override
    public void signalKill(int sid) {
        ensemble.signalKill(sid - 1);
    }

    @Override
    public void kill(int sid) {
        ensemble.kill(sid - 1);
    }

    @Override
    public void close() {
        ensemble.close();
    }

    private List<InetSocketAddress> addresses(List<Integer> sids) {
        return sids.stream().map(sid -> ensemble.addresses().get(sid - 1)).toList();
    }
}
