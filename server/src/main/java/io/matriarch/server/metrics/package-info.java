/**
 * The server's metrics and their export formats: Prometheus text and {@code mntr} (SURFACE-5). Metrics that also exist in ZooKeeper have
 * the same names and types.
 *
 * <p>May use: the JDK.
 */
@NullMarked
package io.matriarch.server.metrics;

import org.jspecify.annotations.NullMarked;
