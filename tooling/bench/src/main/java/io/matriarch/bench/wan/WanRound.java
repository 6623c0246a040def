package io.matriarch.bench.wan;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** Runs the workloads once against the servers of one implementation. */
final class WanRound {
    private static final Duration MAX_WARM_UP = Duration.ofSeconds(5);

    private final WanBenchmark.Settings settings;
    private final EmulatedHosts hosts;
    private final Floors floors;
    private final String system;
    private final Cluster cluster;
    private final Consumer<WanResult> results;
    private final Topology topology;
    private final List<Integer> all;

    WanRound(
            WanBenchmark.Settings settings,
            EmulatedHosts hosts,
            Floors floors,
            String system,
            Cluster cluster,
            Consumer<WanResult> results) {
        this.settings = settings;
        this.hosts = hosts;
        this.floors = floors;
        this.system = system;
        this.cluster = cluster;
        this.results = results;
        topology = hosts.topology();
        all = topology.sids();
    }

    void run(List<WanWorkload> workloads) throws IOException {
        cluster.startAll();
        warmUp(settings.duration().multipliedBy(2));
        for (WanWorkload workload : workloads) {
            int leader = cluster.leader();
            int follower = topology.remoteFollower(leader);
            double forwardMillis = floors.rttMillis(follower, leader);
            switch (workload) {
                case WRITE_LEADER -> add(workload, writeMillis(leader), floors.writeMillis(leader, all));
                case WRITE_FOLLOWER ->
                    add(workload, writeMillis(follower), forwardMillis + floors.writeMillis(leader, all));
                case WRITE_PIPELINED -> pipelinedWrites(leader);
                case READ_LEADER ->
                    add(workload, cluster.readMillis(leader, settings.duration()), floors.quorumRttMillis(leader, all));
                case READ_FOLLOWER -> add(workload, cluster.readMillis(follower, settings.duration()), forwardMillis);
                case STABILITY -> stability();
                case FAILOVER -> failovers();
                case SITE_LOSS -> siteLoss(leader);
                case SITE_LOSS_WRITE -> {} // measured by siteLoss
            }
        }
    }

    private void warmUp(Duration time) throws IOException {
        cluster.write(all, all.size(), settings.window(), time.compareTo(MAX_WARM_UP) < 0 ? time : MAX_WARM_UP);
    }

    private double writeMillis(int sid) throws IOException {
        return cluster.write(List.of(sid), 1, 1, settings.duration()).latencyMillis(50);
    }

    /** The floor is the time per write if every request in flight has the lowest possible latency. */
    private void pipelinedWrites(int leader) throws IOException {
        double perSecond = cluster.write(List.of(leader), settings.clients(), settings.window(), settings.duration())
                .perSecond();
        double ceiling = settings.clients() * settings.window() * 1000 / floors.writeMillis(leader, all);
        report(WanWorkload.WRITE_PIPELINED, perSecond, ceiling / perSecond);
    }

    private void stability() throws IOException {
        long epoch = cluster.epoch();
        long endNanos = System.nanoTime() + settings.duration().toNanos();
        for (long seen = epoch; System.nanoTime() - endNanos < 0; ) {
            try {
                cluster.write(all, all.size(), 1, Duration.ofNanos(endNanos - System.nanoTime()));
            } catch (IOException e) {
                // An election makes the writes of etcd's clients fail. Any other error ends the measurement.
                long before = seen;
                seen = cluster.epoch();
                if (seen == before) {
                    throw e;
                }
            }
        }
        report(WanWorkload.STABILITY, (double) (cluster.epoch() - epoch), Double.NaN);
    }

    private void failovers() throws IOException {
        for (int i = 0; i < settings.kills(); i++) {
            int leader = cluster.leader();
            List<Integer> survivors = without(List.of(leader));
            Duration outage = cluster.outage(survivors, () -> cluster.signalKill(leader));
            cluster.kill(leader);
            add(WanWorkload.FAILOVER, outage.toNanos() / 1e6, floors.failoverMillis(cluster.leader(), survivors));
            cluster.startAll();
            warmUp(settings.duration().dividedBy(2));
        }
    }

    /** Runs last, because the site does not return. */
    private void siteLoss(int leader) throws IOException {
        List<Integer> lost = topology.siteOf(leader);
        List<Integer> survivors = without(lost);
        Duration outage = cluster.outage(survivors, () -> hosts.isolate(lost));
        lost.forEach(cluster::kill);
        report(WanWorkload.SITE_LOSS, outage.toNanos() / 1e6, Double.NaN);
        int successor = cluster.leader();
        add(WanWorkload.SITE_LOSS_WRITE, writeMillis(successor), floors.writeMillis(successor, survivors));
    }

    private List<Integer> without(List<Integer> lost) {
        return all.stream().filter(sid -> !lost.contains(sid)).toList();
    }

    private void add(WanWorkload workload, double millis, double floorMillis) throws IOException {
        report(workload, millis, millis / floorMillis);
    }

    private void report(WanWorkload workload, double value, double multiple) throws IOException {
        results.accept(new WanResult(system, workload, value, multiple, topology.site(cluster.leader()) + 1));
    }
}
