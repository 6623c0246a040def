/**
 * Virtual time and randomness: one queue of pending events, and one seed that is forked by name. All of {@code sim} takes time and random
 * values from here, so that the same seed produces the same run.
 * <p>Source: docs/internals/testing.md. May use: the JDK.
 */
package io.matriarch.sim.time;
