/**
 * The host of the core: the event loop, the effects, and the wiring of ports, storage and monitoring. One thread ({@code CoreLoop}) owns
 * all sockets and the core.
 *
 * <p>Source: docs/internals/architecture.md, SURFACE-1. May use: every package of the server except the root, wire, core, storage, Netty.
 */
@NullMarked
package io.matriarch.server.internal.host;

import org.jspecify.annotations.NullMarked;
