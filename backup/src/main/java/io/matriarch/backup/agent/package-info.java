/**
 * Copies a running ensemble's tree and transactions into a directory, and lists and verifies such directories. Start at {@code BackupJob}
 * and {@code BackupInspection}.
 *
 * <p>Sources: ZAB-8, ZAB-15, ZAB-20; DISK-2, DISK-5.
 */
@NullMarked
package io.matriarch.backup.agent;

import org.jspecify.annotations.NullMarked;
