/**
 * A soak test of many candidates on real server processes, with faults injected into both. An independent checker that knows nothing about
 * leases looks for two leaders. Start reading at {@code SoakCommand}. May use: the candidate library, {@code bench.ensemble} and {@code
 * bench.candidates}.
 */
@NullMarked
package io.matriarch.bench.soak;

import org.jspecify.annotations.NullMarked;
