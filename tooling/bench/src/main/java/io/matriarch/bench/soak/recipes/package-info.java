/**
 * Tests that every recipe works again within one session timeout after a fault of the whole ensemble, on real server processes. Start
 * reading at {@code Trial}; {@code ProgressChecker} states the invariant. {@code MinorityTrial} and {@code LossChecker} test that no lease
 * ends while a minority of the servers fails. May use: the public API of the candidate library, ZooKeeper's client, Curator, {@code wire},
 * {@code harness.ensemble}, {@code soak.framework} and {@code bench.summary}.
 */
@NullMarked
package io.matriarch.bench.soak.recipes;

import org.jspecify.annotations.NullMarked;
