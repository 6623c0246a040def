/**
 * Reads and replays the past states of a database, in a backup or in a server's data directory. Start at {@code Archive}.
 *
 * <p>Source: DISK-2, DISK-3, DISK-5, DISK-7, DISK-9.
 */
@NullMarked
package io.matriarch.backup.archive;

import org.jspecify.annotations.NullMarked;
