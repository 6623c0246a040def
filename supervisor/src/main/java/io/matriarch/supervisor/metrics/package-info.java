/** The metrics and probes of {@code elect} and the sidecar. May use: the candidate library, Micrometer and the admin client. */
@NullMarked
package io.matriarch.supervisor.metrics;

import org.jspecify.annotations.NullMarked;
