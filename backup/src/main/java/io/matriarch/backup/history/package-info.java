/**
 * Finds the changes to a subtree in a backup or a data directory, and the clients that made them. Start at {@code HistoryListing}.
 *
 * <p>It holds one tree and the session records in memory, and reads the log twice: for the summary, and to report each change.
 *
 * <p>Source: docs/guide/backup.md.
 */
@NullMarked
package io.matriarch.backup.history;

import org.jspecify.annotations.NullMarked;
