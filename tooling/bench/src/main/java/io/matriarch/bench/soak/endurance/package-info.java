/**
 * Runs a year's events on a deployed ensemble, and checks that nothing has grown after equal cycles. Start reading at {@code
 * EnduranceRun}; {@code Growth} states the invariant, and {@code Measure} has the tolerances. May use: the public API of the candidate
 * library, ZooKeeper's client, {@code wire}, {@code harness}, {@code soak.framework} and {@code bench.summary}.
 */
@NullMarked
package io.matriarch.bench.soak.endurance;

import org.jspecify.annotations.NullMarked;
