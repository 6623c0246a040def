/**
 * The embedding API. {@link io.matriarch.server.MatriarchServer} embeds a server in an application, and {@link
 * io.matriarch.server.ServerProcess} runs one from a zoo.cfg.
 *
 * <p>The configuration API is in {@code server.config}. The other subpackages are implementation details and may change.
 *
 * <p>Source: docs/internals/architecture.md, SURFACE-1. May use: its subpackages, wire, core, storage, Netty, SLF4J.
 */
@NullMarked
package io.matriarch.server;

import org.jspecify.annotations.NullMarked;
