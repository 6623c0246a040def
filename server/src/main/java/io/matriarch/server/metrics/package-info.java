/**
 * The server's metrics: their types, their declarations, and the export as Prometheus text and {@code mntr}.
 *
 * <p>The {@code *Metrics} classes declare the metrics of one component each. {@link MetricsCollector} reads them, together with the {@link
 * StatusSnapshot} from the event loop. The {@code *Monitor} classes watch a value and add to the {@link ServerWarnings}.
 *
 * <p>Source: SURFACE-5. May use: wire, core, storage, server.config, server.http, server.link.
 */
@NullMarked
package io.matriarch.server.metrics;

import org.jspecify.annotations.NullMarked;
