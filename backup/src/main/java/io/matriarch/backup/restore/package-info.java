/**
 * Restores a past state: one subtree through client requests, or the whole database through the leader's admin port or into a new data
 * directory. Start at {@code Restore}.
 *
 * <p>Source: CLIENT-6, CLIENT-9, DISK-1, DISK-5, ZAB-20.
 */
@NullMarked
package io.matriarch.backup.restore;

import org.jspecify.annotations.NullMarked;
