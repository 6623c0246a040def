package io.matriarch.server.metrics;

import io.matriarch.server.internal.Internal;

/**
 * The names that monitoring data may show to one caller. Totals need no permission.
 *
 * @param ofClients the addresses and certificate subjects of other clients
 * @param ofZnodes the top-level znodes in the labels of metrics
 */
@Internal
public record VisibleNames(boolean ofClients, boolean ofZnodes) {
    /** Returns all names or none. */
    public static VisibleNames allIf(boolean mayMonitor) {
        return new VisibleNames(mayMonitor, mayMonitor);
    }
}
