/**
 * The parts that all soak scenarios share. A {@code Scenario} is a command with a seed, a directory and a verdict. It injects each {@code
 * Fault} into a {@code FaultyEnsemble} or a {@code SoakProcess}, and reports leases to a {@code LeaseChecker}. May use: ZooKeeper's client,
 * picocli, {@code wire} and {@code harness}, but neither a scenario nor the library under test.
 */
@NullMarked
package io.matriarch.bench.soak.framework;

import org.jspecify.annotations.NullMarked;
