/**
 * The deterministic simulator, which runs ensembles and their clients in virtual time, each from one seed. {@link
 * io.matriarch.sim.SimulationRunner} runs the seeds, {@code world} implements one run, and {@code check} contains the invariants.
 * <p>Source: docs/internals/testing.md. May use: all packages of {@code sim}.
 */
package io.matriarch.sim;
