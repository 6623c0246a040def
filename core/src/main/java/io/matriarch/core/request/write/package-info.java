/**
 * Turns each write into one transaction on the leader. {@code TxnPreparation} checks it against the pending tree, quotas and memory
 * limits.
 *
 * <p>Source: CLIENT-6, ZAB-12 and ZAB-13. May use the siblings {@code acl} and {@code keeper}.
 */
@NullMarked
package io.matriarch.core.request.write;

import org.jspecify.annotations.NullMarked;
