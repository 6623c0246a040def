/**
 * Records client histories and checks them against the guarantees of CLIENT-13 and CLIENT-16. This package knows nothing about servers, so
 * the same rules apply to simulated and real runs, and to Matriarch and ZooKeeper.
 */
@NullMarked
package io.matriarch.sim.history;

import org.jspecify.annotations.NullMarked;
