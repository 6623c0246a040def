/**
 * Everything that a server reports about itself.
 *
 * <ul>
 *   <li>{@code StatusSnapshot} is taken on the event loop. Four-letter words, admin commands, JMX and Prometheus all report from it.
 *   <li>The {@code *Metrics} classes declare the metrics, and {@code MetricsCollector} reads them for {@code mntr} and Prometheus.
 *   <li>The {@code *Reports} classes build the fields of admin commands, and {@code JmxBeans} registers ZooKeeper's JMX beans.
 *   <li>The {@code *Monitor} classes add to the {@code ServerWarnings}.
 * </ul>
 *
 * <p>Source: SURFACE-4 to SURFACE-6. May use: wire, core, storage, server.config, server.http, server.link, server.metrics.
 */
@NullMarked
package io.matriarch.server.internal.monitoring;

import org.jspecify.annotations.NullMarked;
