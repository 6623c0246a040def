package io.matriarch.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Texts as an Apache server prints the same figures (SURFACE-5). */
class ReadingsTest {
    private final Metrics metrics = new Metrics();

    @Test
    void thePageIsPrometheusText() {
        measure();
        assertThat(readings(false).prometheusPage()).isEqualTo("""
                # HELP ack_latency time until an ack
                # TYPE ack_latency summary
                ack_latency{key="1",quantile="0.5"} 2.0
                ack_latency{key="1",quantile="0.9"} 2.0
                ack_latency{key="1",quantile="0.99"} 2.0
                ack_latency_count{key="1"} 1.0
                ack_latency_sum{key="1"} 2.0
                # HELP diff_count learners brought up to date by DIFF
                # TYPE diff_count counter
                diff_count 3.0
                # HELP quorum_size voters
                # TYPE quorum_size gauge
                quorum_size 3.0
                # HELP snapshottime time to write a snapshot
                # TYPE snapshottime summary
                snapshottime{quantile="0.5"} NaN
                snapshottime_count 0.0
                snapshottime_sum 0.0
                # HELP jvm_threads_state threads
                # TYPE jvm_threads_state gauge
                jvm_threads_state{state="a \\"b\\" \\\\c"} 7.0
                """);
    }

    @Test
    void mntr_hasOneValidKeyForEachZnodeWhateverItsName() {
        Keyed<Counter> counters = metrics.counters("writes", "writes by znode");
        Random random = new Random(1);
        String alphabet = "ab_2-., :(){}\"\\\u00e9\u6f22";
        for (int i = 0; i < 2 * Keyed.MAX_KEYS; i++) {
            StringBuilder name = new StringBuilder();
            random.ints(1 + random.nextInt(3), 0, alphabet.length()).forEach(at -> name.append(alphabet.charAt(at)));
            counters.of(name.toString()).increment();
        }

        List<String> lines = readings(false)
                .mntr()
                .lines()
                .filter(line -> line.contains("_writes"))
                .toList();

        assertThat(lines).hasSize(Keyed.MAX_KEYS + 1).allMatch(line -> line.matches("[A-Za-z0-9_]+\t\\d+"));
    }

    @Test
    void mntr_keepsTheKeyOfAZnodeWithAValidName() {
        Keyed<Counter> counters = metrics.counters("writes", "writes by znode");
        List.of("a-b", "a-b", "a_b", "c.d").forEach(name -> counters.of(name).increment());

        assertThat(readings(false).mntr().lines())
                .contains("zk_a_b_writes\t1", "zk_a_b_2_writes\t2", "zk_c_d_writes\t1");
    }

    @Test
    void mntrHasTheNamesOfApachesDefaultProvider() {
        measure();
        assertThat(readings(false).mntr()).isEqualTo("""
                zk_version	3.9
                zk_server_state	leader
                zk_avg_1_ack_latency	2.0
                zk_min_1_ack_latency	2
                zk_max_1_ack_latency	2
                zk_cnt_1_ack_latency	1
                zk_sum_1_ack_latency	2
                zk_p50_1_ack_latency	2
                zk_p95_1_ack_latency	2
                zk_p99_1_ack_latency	2
                zk_p999_1_ack_latency	2
                zk_diff_count	3
                zk_quorum_size	3
                zk_avg_snapshottime	0.0
                zk_min_snapshottime	0
                zk_max_snapshottime	0
                zk_cnt_snapshottime	0
                zk_sum_snapshottime	0
                """);
    }

    @Test
    void withTheProviderForPrometheusMntrHasThatOnesNames() {
        measure();
        assertThat(readings(true).mntr().lines())
                .contains(
                        "zk_ack_latency{key=\"1\",quantile=\"0.99\"}\t2.0",
                        "zk_diff_count\t3.0",
                        "zk_snapshottime{quantile=\"0.5\"}\tNaN",
                        "zk_jvm_threads_state{state=\"a \\\"b\\\" \\\\c\"}\t7.0");
        assertThat(readings(true).monitorFields()).containsEntry("snapshottime{quantile=\"0.5\"}", "NaN");
    }

    @Test
    void aFigureWithoutAValueIsLeftOut() {
        metrics.gauge("leader_uptime", "ms", () -> null);
        assertThat(metrics.families()).isEmpty();
    }

    @Test
    void aResetIsForCountersAndSummaries() {
        measure();
        metrics.reset();
        assertThat(readings(false).monitorFields())
                .containsEntry("diff_count", 0L)
                .containsEntry("cnt_1_ack_latency", 0L)
                .containsEntry("quorum_size", 3);
    }

    @Test
    void nobodyMeasuresTheSameTwice() {
        metrics.counter("diff_count", "");
        assertThatThrownBy(() -> metrics.counter("diff_count", "")).hasMessageContaining("diff_count");
    }

    @Test
    void keysThatClientsChooseAreBounded() {
        Keyed<Counter> counters = metrics.counters("read_per_namespace", "");
        for (int i = 0; i < 10_000; i++) {
            counters.of("znode" + i).increment();
        }
        counters.of("znode0").increment();
        assertThat(counters.all()).hasSize(Keyed.MAX_KEYS + 1);
        assertThat(counters.of("znode0").value()).isEqualTo(2);
        assertThat(counters.of(Keyed.OTHERS).value()).isEqualTo(10_000 - Keyed.MAX_KEYS);
    }

    @Test
    void deletedNamespacesMakeRoomForNewOnes() {
        Keyed<Counter> counters = metrics.counters("errors_per_namespace", "");
        for (int i = 0; i <= Keyed.MAX_KEYS; i++) {
            counters.of("znode" + i).increment();
        }
        for (int i = 0; i < Metrics.NAMESPACE_CHECKS; i++) {
            metrics.removeObsoleteNamespaces(name -> !name.equals("znode7"));
        }
        counters.of("new").increment();
        counters.of("newer").increment();
        assertThat(counters.all()).containsKey("new").doesNotContainKeys("znode7", "newer");
        assertThat(counters.of("znode0").value()).isEqualTo(1);
        assertThat(counters.of(Keyed.OTHERS).value()).isEqualTo(2);
    }

    @Test
    void aNamespaceThatKeepsReturningKeepsItsCount() {
        Keyed<Counter> counters = metrics.counters("errors_per_namespace", "");
        counters.of("seen").increment();
        for (int round = 0; round < 3; round++) {
            counters.of("used").increment();
            for (int i = 2; i < Metrics.NAMESPACE_CHECKS; i++) {
                metrics.removeObsoleteNamespaces(name -> false);
            }
            metrics.removeObsoleteNamespaces("seen"::equals);
        }
        assertThat(counters.of("seen").value()).isEqualTo(1);
        assertThat(counters.of("used").value()).isEqualTo(3);
    }

    private void measure() {
        metrics.latencies("ack_latency", Detail.TAIL, "time until an ack")
                .of("1")
                .addMillis(2);
        metrics.counter("diff_count", "learners brought up to date by DIFF").add(3);
        metrics.gauge("quorum_size", "voters", () -> 3);
        metrics.latency("snapshottime", Detail.MEDIAN, "time to write a snapshot");
    }

    private Readings readings(boolean isLabelled) {
        Map<String, Object> facts = new LinkedHashMap<>();
        facts.put("version", "3.9");
        facts.put("server_state", "leader");
        Family threads = new Family(
                "jvm_threads_state",
                Family.Type.GAUGE,
                "threads",
                List.of(new Family.Sample(Map.of("state", "a \"b\" \\c"), new Family.Amount(7))));
        return new Readings(facts, metrics.families(), List.of(threads), isLabelled);
    }
}
