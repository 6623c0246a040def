/**
 * Explains why a server is not serving: which voters are missing, what is wrong with the connections to them, and how to fix it.
 *
 * <p>Source: docs/guide/troubleshooting.md. May use: wire, core, server.config, server.link.
 */
@NullMarked
package io.matriarch.server.waiting;

import org.jspecify.annotations.NullMarked;
