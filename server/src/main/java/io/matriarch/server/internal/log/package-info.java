/**
 * The server's log of trace events, and the audit log. Both are written by one background thread.
 *
 * <p>May use: wire, core, SLF4J.
 */
@NullMarked
package io.matriarch.server.internal.log;

import org.jspecify.annotations.NullMarked;
