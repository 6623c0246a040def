package io.matriarch.bench.light;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.matriarch.bench.run.Implementation;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LightReportTest {
    private final LightSubject etcd = new LightSubject(LightTransport.TLS, LightState.YOUNG, Implementation.ETCD, null);
    private final LightSubject matriarch = etcd.matriarch();
    private final LightSubject agedEtcd =
            new LightSubject(LightTransport.TLS, LightState.AGED, Implementation.ETCD, null);
    private final LightReport report =
            new LightReport(List.of(List.of(matriarch, etcd), List.of(agedEtcd.matriarch(), agedEtcd)));

    private void add(LightSubject subject, int round, double millis) {
        report.add(subject, round, Map.of(LightMetric.WRITE_P50, millis));
    }

    @Test
    void states_haveTheirOwnRatios_andKeepTheReleasedMetricNames() {
        add(matriarch, 1, 3);
        add(etcd, 1, 4);
        add(agedEtcd.matriarch(), 1, 1);
        add(agedEtcd, 1, 2);
        assertThat(report.json(LightState.YOUNG).at("/0/etcd/ratio").asDouble()).isCloseTo(0.75, within(1e-9));
        assertThat(report.json(LightState.AGED).at("/0/etcd/ratio").asDouble()).isCloseTo(0.5, within(1e-9));
        assertThat(report.json(LightState.AGED).findValuesAsString("metric"))
                .containsExactly(
                        "write-latency",
                        "write-latency-p99",
                        "read-latency",
                        "read-latency-p99",
                        "cpu",
                        "idle-cpu",
                        "resident-memory",
                        "failover");
    }

    @Test
    void ratios_pairByRound_andNeedTwoPairsForAnInterval() {
        add(matriarch, 1, 100);
        add(matriarch, 2, 1);
        add(etcd, 2, 2);
        assertThat(report.json(LightState.YOUNG).at("/0/etcd").propertyNames())
                .containsExactly("median", "values", "ratio");
        add(matriarch, 3, 4);
        add(etcd, 3, 8);
        assertThat(report.lines()).anyMatch(line -> line.matches("write p50 +4.00 ms +5.00 ms +0.50 .0.50..0.50."));
        assertThat(report.json(LightState.YOUNG).at("/0/etcd").has("high")).isTrue();
    }
}
