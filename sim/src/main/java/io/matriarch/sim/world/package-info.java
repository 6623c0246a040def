/**
 * One simulation run, generated from one seed. It contains the servers with the real core and storage code, their disks, clocks and
 * network, the clients, the faults, and the checks.
 * <p>Source: docs/internals/testing.md. May use: all other packages of {@code sim} except the root, core, storage, wire.
 */
package io.matriarch.sim.world;
