package io.matriarch.bench.workload;

import io.matriarch.harness.ensemble.Flavor;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * The settings of a benchmark run.
 * @param workloads the workloads to measure
 * @param flavors the implementations to measure; both for a comparison
 * @param rounds how often each ensemble is set up again; results are medians over the rounds
 * @param duration measurement time per throughput workload and round
 * @param warmUp warm-up time before each workload; five times as long before the first of a round
 * @param servers the ensemble size
 * @param connectionsPerServer client sessions per server
 * @param window requests in flight per session in pipelined workloads
 * @param payloadBytes data size of each znode
 * @param kills leader kills per round
 * @param transfers leadership transfers per round
 * @param heapMegabytes heap size per server
 * @param directory the parent directory for server data
 * @param isDataKept whether server data and logs are kept after the run
 */
public record WorkloadSettings(
        Set<Workload> workloads,
        List<Flavor> flavors,
        int rounds,
        Duration duration,
        Duration warmUp,
        int servers,
        int connectionsPerServer,
        int window,
        int payloadBytes,
        int kills,
        int transfers,
        int heapMegabytes,
        Path directory,
        boolean isDataKept) {}
