/**
 * The replicated tree of znodes: transaction application, reads, digests, and consistent views for taking snapshots during writes.
 *
 * <p>Source: CLIENT-9, DISK-5, DISK-7, DISK-8 and DISK-9, ZAB-6. May use: wire, {@code core.table}. Start at {@link
 * io.matriarch.core.tree.DataTree}.
 */
@NullMarked
package io.matriarch.core.tree;

import org.jspecify.annotations.NullMarked;
