/**
 * The election port: which server connects to which, which of two connections is kept, and what is sent on it. Start with {@link
 * io.matriarch.server.election.ElectionLinks}, which makes the decisions without I/O. {@link io.matriarch.server.election.ElectionPort}
 * executes them.
 *
 * <p>{@link io.matriarch.server.election.DatagramPort} replaces both for elections over UDP.
 *
 * <p>Source: ELECTION-1, ELECTION-9. May use: wire, core.port, core.election, server.link, Netty.
 */
@NullMarked
package io.matriarch.server.election;

import org.jspecify.annotations.NullMarked;
