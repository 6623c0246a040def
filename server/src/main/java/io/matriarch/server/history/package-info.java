/**
 * The history of changes to znodes, for the console and {@code matriarch history}. {@link ChangeHistory} reads it from the transaction log
 * and filters it by ACL.
 *
 * <p>The log holds only session ids, so {@link SessionRecorder} keeps each writer's address and users in a bounded file in {@code dataDir}.
 * No guarantee depends on that file, so it is never fsynced and its failures are only logged.
 *
 * <p>Source: docs/guide/backup.md, docs/guide/console.md, docs/reference/security.md. May use: wire, core.port, core.tree, storage.
 */
@NullMarked
package io.matriarch.server.history;

import org.jspecify.annotations.NullMarked;
