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
                "etcd", Experiment.Extent.HEADLINE, List.of(Implementation.ETCD), context -> warm(context, programs)));
    }

    private static void warm(ExperimentContext context, @Nullable Path programs) throws IOException {
        try (EtcdEnsemble servers = EtcdEnsemble.start(programs, context.directory(), 3)) {
            EtcdLoad load = new EtcdLoad(servers.addresses(), LoadExperiments.PAYLOAD_BYTES);
            load.awaitServing(ExperimentContext.TIMEOUT);
            load.run(EtcdLoad.Kind.PUT, 16, 64, context.time(4));
            context.addRate(ReportMetric.WRITES, rate(servers, load, EtcdLoad.Kind.PUT, 16, 64, context.time(3)));
            context.addRate(
                    ReportMetric.READS, rate(servers, load, EtcdLoad.Kind.SERIALIZABLE_READ, 16, 64, context.time(3)));
            ExperimentContext.Rate eight = rate(servers, load, EtcdLoad.Kind.PUT, 8, 1, context.time(3));
            context.add(ReportMetric.ONE_WRITE_8_MEDIAN, eight.result().latencyMillis(50), eight.cpuMicros());
            context.add(ReportMetric.ONE_WRITE_8_P99, eight.result().latencyMillis(99));
            ExperimentContext.Rate one = rate(servers, load, EtcdLoad.Kind.PUT, 1, 1, context.time(3));
            context.add(ReportMetric.ONE_WRITE_1_MEDIAN, one.result().latencyMillis(50), one.cpuMicros());
            context.addRate(
                    ReportMetric.ORDINARY_READS,
                    rate(servers, load, EtcdLoad.Kind.SERIALIZABLE_READ, 8, 1, context.time(2)));
            context.addRate(
                    ReportMetric.FRESH_READS,
                    rate(servers, load, EtcdLoad.Kind.LINEARIZABLE_READ, 8, 1, context.time(2)));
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
