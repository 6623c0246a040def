/**
 * Checks the invariants of ZAB-18 and ELECTION-8 and the guarantees of CLIENT-16 during a simulation run. The checks observe what servers
 * send, store and deliver, and what clients receive.
 * <p>They do not trust the code under test. They use a reference tree, an independent model of the disk, and a linearizability checker that
 * sees only values and times. Source: ZAB-18, ELECTION-8, CLIENT-13 and CLIENT-16, docs/internals/testing.md. May use: core's port, wire.
 */
package io.matriarch.sim.check;
