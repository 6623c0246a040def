/**
 * The view of a running server that four-letter words, admin commands and JMX share: its connections, ephemeral znodes and directories.
 * {@link CallerAccess} decides what each of their callers may see.
 *
 * <p>Source: SURFACE-3, SURFACE-4, SURFACE-6. May use: wire, core, server.config, server.metrics.
 */
@NullMarked
package io.matriarch.server.internal.inspection;

import org.jspecify.annotations.NullMarked;
