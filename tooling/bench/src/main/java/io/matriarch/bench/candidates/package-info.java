/**
 * {@code matriarch bench candidates} and {@code kills}: failover in client elections, with Matriarch's candidate library and with other
 * libraries.
 */
@NullMarked
package io.matriarch.bench.candidates;

import org.jspecify.annotations.NullMarked;
