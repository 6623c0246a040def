package io.matriarch.server;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.server.metrics.Counter;
import io.matriarch.server.metrics.Metrics;

/** Counts the results of the authentication scheme {@code ensemble}. */
final class EnsembleAuthMeter implements TraceListener {
    private final Counter matched;
    private final Counter skipped;
    private final Counter mismatched;

    EnsembleAuthMeter(Metrics metrics) {
        matched =
                metrics.counter("ensemble_auth_success", "clients that requested one of the names in ensembleAuthName");
        skipped = metrics.counter(
                "ensemble_auth_skip", "ensemble name checks skipped because the client or the server has no name");
        mismatched =
                metrics.counter("ensemble_auth_fail", "clients disconnected because they requested another ensemble");
    }

    @Override
    public void traced(TraceEvent event) {
        if (event instanceof TraceEvent.EnsembleNameChecked check) {
            Counter counter =
                    switch (check.result()) {
                        case MATCHED -> matched;
                        case SKIPPED -> skipped;
                        case MISMATCHED -> mismatched;
                    };
            counter.increment();
        }
    }
}
