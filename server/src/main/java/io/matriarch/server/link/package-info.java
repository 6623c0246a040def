/**
 * Networking code that all ports share: the event loop, socket buffers and asynchronous name resolution.
 *
 * <p>Source: docs/internals/architecture.md. May use: wire, core.port, server.config, Netty.
 */
@NullMarked
package io.matriarch.server.link;

import org.jspecify.annotations.NullMarked;
