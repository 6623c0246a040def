/**
 * Makes one survivor a working ensemble after the permanent loss of a majority. Start at {@code QuorumRecovery}.
 * {@code SetAside} empties a member whose history differs from the ensemble's.
 *
 * <p>Source: docs/guide/disaster-recovery.md, ZAB-20.
 */
@NullMarked
package io.matriarch.backup.recover;

import org.jspecify.annotations.NullMarked;
