/**
 * A test network with fault injection. Connections between servers, and from clients to servers, pass through relays on the loopback
 * address. A {@link io.matriarch.testkit.network.Link} controls whether their traffic is delivered, delayed or lost.
 *
 * <p>May use: server.link, to route connections between servers; Netty.
 */
@NullMarked
package io.matriarch.testkit.network;

import org.jspecify.annotations.NullMarked;
