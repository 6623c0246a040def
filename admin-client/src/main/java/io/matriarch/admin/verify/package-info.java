/**
 * {@code matriarch ensemble verify}: joins the ensemble as an in-memory Zab observer, and compares its tree with those of the servers.
 *
 * <p>Sources: ZAB-4, ZAB-7 to ZAB-9, ZAB-15; DISK-9. May use: cli.ensemble.discovery and observer, wire, and core.tree.
 */
@NullMarked
package io.matriarch.admin.verify;

import org.jspecify.annotations.NullMarked;
