package io.matriarch.server;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.tree.QuotaTotals;
import io.matriarch.core.tree.QuotaTotals.Total;
import io.matriarch.core.tree.Quotas;
import io.matriarch.server.metrics.Counter;
import io.matriarch.server.metrics.Family;
import io.matriarch.server.metrics.Keyed;
import io.matriarch.server.metrics.Metrics;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/** Exports ZooKeeper's {@code quota_*_per_namespace} metrics. A namespace is a top-level znode. Event loop only. */
final class QuotaMetrics implements TraceListener {
    /** Bounds the time that a scrape takes on the event loop, and the number of time series. */
    private static final int MAX_NAMESPACES = 1000;

    private final Keyed<Counter> rejections;

    QuotaMetrics(Metrics metrics) {
        rejections = metrics.counters(
                "quota_exceeded_error_per_namespace",
                "writes that this server rejected as leader because of a hard quota, by top-level znode");
    }

    @Override
    public void traced(TraceEvent event) {
        if (event instanceof TraceEvent.QuotaRejected rejected) {
            rejections.of(QuotaTotals.namespaceOf(rejected.path())).increment();
        }
    }

    /** Returns the gauges for limits and usage. */
    static List<Family> families(Quotas quotas) {
        Map<String, Total> limits = quotas.limits().byNamespace(MAX_NAMESPACES, Keyed.OTHERS);
        Map<String, Total> usage = quotas.usage().byNamespace(MAX_NAMESPACES, Keyed.OTHERS);
        return List.of(
                gauge("quota_count_limit_per_namespace", "sum of the znode count limits", limits, Total::count),
                gauge("quota_bytes_limit_per_namespace", "sum of the byte limits", limits, Total::bytes),
                gauge("quota_count_usage_per_namespace", "znodes that count toward quotas", usage, Total::count),
                gauge("quota_bytes_usage_per_namespace", "bytes that count toward quotas", usage, Total::bytes));
    }

    private static Family gauge(String name, String help, Map<String, Total> totals, ToLongFunction<Total> value) {
        List<Family.Sample> samples = new ArrayList<>(totals.size());
        totals.forEach((namespace, total) -> samples.add(
                new Family.Sample(Map.of(Metrics.LABEL, namespace), new Family.Amount(value.applyAsLong(total)))));
        return new Family(name, Family.Type.GAUGE, help + ", by top-level znode", samples);
    }
}
