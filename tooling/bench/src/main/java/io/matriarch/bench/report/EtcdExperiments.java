package io.matriarch.bench.report;

import io.matriarch.bench.etcd.EtcdEnsemble;
import io.matriarch.bench.etcd.EtcdLoad;
import io.matriarch.bench.report.result.ReportMetric;
import io.matriarch.bench.run.Implementation;
import io.matriarch.harness.load.LoadResult;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The benchmarks that etcd also supports. */
final class EtcdExperiments {
    private EtcdExperiments() {}

    /**
     * Returns the etcd experiments.
     * @param programs the directory of etcd, or null to use the PATH
     */
    static List<Experiment> all(@Nullable Path programs) {
        return List.of(new Experiment(
                "etcd", Experiment.Extent.HEADLINE, List.of(Implementation.ETCD), site -> warm(site, programs)));
    }

    private static void warm(ExperimentContext site, @Nullable Path programs) throws IOException {
        try (EtcdEnsemble servers = EtcdEnsemble.start(programs, site.directory(), 3)) {
            EtcdLoad load = new EtcdLoad(servers.addresses(), LoadExperiments.PAYLOAD_BYTES);
            load.awaitServing(ExperimentContext.BOUND);
            load.run(EtcdLoad.Kind.PUT, 16, 64, site.time(4));
            site.addRate(ReportMetric.WRITES, 0, rate(servers, load, EtcdLoad.Kind.PUT, 16, 64, site.time(3)));
            site.addRate(
                    ReportMetric.READS, 0, rate(servers, load, EtcdLoad.Kind.SERIALIZABLE_READ, 16, 64, site.time(3)));
            ExperimentContext.Rate eight = rate(servers, load, EtcdLoad.Kind.PUT, 8, 1, site.time(3));
            site.add(ReportMetric.ONE_WRITE_8_MEDIAN, 0, eight.result().latencyMillis(50), eight.cpuMicros());
            site.add(ReportMetric.ONE_WRITE_8_P99, eight.result().latencyMillis(99));
            ExperimentContext.Rate one = rate(servers, load, EtcdLoad.Kind.PUT, 1, 1, site.time(3));
            site.add(ReportMetric.ONE_WRITE_1_MEDIAN, 0, one.result().latencyMillis(50), one.cpuMicros());
            site.addRate(
                    ReportMetric.ORDINARY_READS,
                    0,
                    rate(servers, load, EtcdLoad.Kind.SERIALIZABLE_READ, 8, 1, site.time(2)));
            site.addRate(
                    ReportMetric.FRESH_READS,
                    0,
                    rate(servers, load, EtcdLoad.Kind.LINEARIZABLE_READ, 8, 1, site.time(2)));
        }
    }

    private static ExperimentContext.Rate rate(
            EtcdEnsemble servers, EtcdLoad load, EtcdLoad.Kind kind, int clients, int window, Duration time)
            throws IOException {
        load.run(kind, clients, window, time.dividedBy(3));
        double before = servers.cpuMicros();
        LoadResult result = load.run(kind, clients, window, time);
        return ExperimentContext.Rate.of(result, servers.cpuMicros() - before);
    }
}
