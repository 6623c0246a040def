/**
 * Transactions, which are the payload of proposals and log records.
 *
 * <p>Source: ZAB-6. Uses {@code io.matriarch.wire} and the operation codes of {@code io.matriarch.wire.client}.
 */
@NullMarked
package io.matriarch.wire.txn;

import org.jspecify.annotations.NullMarked;
