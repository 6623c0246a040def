/**
 * The metric types, their registry and the export formats: Prometheus text and {@code mntr} (SURFACE-5). The server's
 * metrics are declared in {@code server.internal.monitoring}.
 *
 * <p>May use: the JDK.
 */
@NullMarked
package io.matriarch.server.metrics;

import org.jspecify.annotations.NullMarked;
