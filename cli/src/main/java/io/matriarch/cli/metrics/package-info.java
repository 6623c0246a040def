/**
 * The metrics and probes of {@code elect} and the sidecar. Start at {@code MetricsOption}. May use: the candidate library, Micrometer and
 * the admin client's HTTP endpoint.
 */
@NullMarked
package io.matriarch.cli.metrics;

import org.jspecify.annotations.NullMarked;
