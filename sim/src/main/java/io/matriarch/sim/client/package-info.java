/**
 * Simulated clients that use the real client protocol: sessions that survive reconnects, reads, writes, ephemeral znodes and watches. They
 * report what they observe to {@code sim.check}.
 * <p>Source: CLIENT-3, CLIENT-4, CLIENT-10, CLIENT-13. May use: {@code sim.time}, {@code sim.net}, {@code sim.check}, wire.
 */
package io.matriarch.sim.client;
