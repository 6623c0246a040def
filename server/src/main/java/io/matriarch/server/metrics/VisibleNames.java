package io.matriarch.server.metrics;

/**
 * The names that monitoring data may show to one caller. Totals need no permission.
 *
 * @param ofClients the addresses and certificate subjects of other clients
 * @param ofZnodes the top-level znodes in the labels of metrics
 */
public record VisibleNames(boolean ofClients, boolean ofZnodes) {
    /** Returns all names or none. */
    public static VisibleNames allIf(boolean mayMonitor) {
        return new VisibleNames(mayMonitor, mayMonitor);
    }
}
