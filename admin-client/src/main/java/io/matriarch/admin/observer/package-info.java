/**
 * A passive Zab observer for tools. It joins the leader over the quorum port and receives the tree and the committed transactions.
 *
 * <p>Sources: ZAB-4, ZAB-7 to ZAB-9, ZAB-15, ZAB-20.
 */
@NullMarked
package io.matriarch.admin.observer;

import org.jspecify.annotations.NullMarked;
