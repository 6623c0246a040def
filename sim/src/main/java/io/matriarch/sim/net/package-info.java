/**
 * The virtual network. It provides ordered streams that can be delayed, stalled, broken or refused, and a lossy channel for election
 * notifications. It does not interpret the messages.
 * <p>Source: docs/internals/testing.md. May use: {@code sim.time}, wire.
 */
package io.matriarch.sim.net;
