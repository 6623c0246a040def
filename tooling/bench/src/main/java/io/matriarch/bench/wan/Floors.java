package io.matriarch.bench.wan;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Computes the time that the network and the disk alone take for an operation, from the measured delays.
 * @param links the calibration of one link for each configured RTT
 */
record Floors(Topology topology, Map<Double, Calibration> links) {
    /** Half a round trip until the followers see the connections close, and five for the election and the first write. */
    private static final double FAILOVER_ROUND_TRIPS = 5.5;

    private static final int FAILOVER_FSYNCS = 3;

    static Floors calibrate(EmulatedHosts hosts, Path directory) throws IOException {
        Topology topology = hosts.topology();
        Map<Double, Calibration> links = new TreeMap<>();
        for (int from : topology.sids()) {
            for (int to = 1; to < from; to++) {
                if (!links.containsKey(topology.rttMillis(from, to))) {
                    links.put(topology.rttMillis(from, to), Calibration.measure(hosts, from, to, directory));
                }
            }
        }
        return new Floors(topology, links);
    }

    /** Returns the floor of a write at the leader: one round trip to a quorum of the running servers, and one fsync. */
    double writeMillis(int leader, List<Integer> running) {
        return quorumRttMillis(leader, running) + fsyncMillis();
    }

    double failoverMillis(int newLeader, List<Integer> running) {
        return FAILOVER_ROUND_TRIPS * quorumRttMillis(newLeader, running) + FAILOVER_FSYNCS * fsyncMillis();
    }

    double quorumRttMillis(int leader, List<Integer> running) {
        return rttMillis(leader, topology.decidingFollower(leader, running));
    }

    double rttMillis(int from, int to) {
        Calibration link = links.get(topology.rttMillis(from, to));
        if (link == null) {
            throw new IllegalStateException("the link from " + from + " to " + to + " is not calibrated");
        }
        return link.rttMillis();
    }

    private double fsyncMillis() {
        return links.values().stream()
                .mapToDouble(Calibration::fsyncMillis)
                .min()
                .orElseThrow();
    }
}
