/**
 * Reads past changes from the transaction log for clients that missed them, and filters them by ACL.
 *
 * <p>Source: docs/console.md. May use: wire, core.port, core.tree, storage.
 */
@NullMarked
package io.matriarch.server.history;

import org.jspecify.annotations.NullMarked;
