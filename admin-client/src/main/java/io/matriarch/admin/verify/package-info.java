/**
 * Joins the ensemble as an in-memory Zab observer, follows its leaders, and compares its tree with those of the servers.
 * Start at {@code Verification}.
 *
 * <p>Sources: ZAB-4, ZAB-7 to ZAB-9, ZAB-15; DISK-9.
 */
@NullMarked
package io.matriarch.admin.verify;

import org.jspecify.annotations.NullMarked;
