/**
 * {@code matriarch soak}: many candidates on real server processes, with faults injected into both. An independent checker that knows
 * nothing about leases looks for two leaders. Start reading at {@code SoakCommand}. The subpackages have two more scenarios, and the
 * {@code framework} of all three.
 */
@NullMarked
package io.matriarch.bench.soak;

import org.jspecify.annotations.NullMarked;
