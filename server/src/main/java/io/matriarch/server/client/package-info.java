/**
 * The client port: connection limits and framing. The core interprets the frames.
 *
 * <p>Source: CLIENT-2 and CLIENT-17, SURFACE-3. May use: wire, core.port, server.link, server.config, server.metrics,
 * server.internal.inspection, server.internal.words, Netty.
 */
@NullMarked
package io.matriarch.server.client;

import org.jspecify.annotations.NullMarked;
