/**
 * Session id generation, and the tracking of session expiry and ownership on the leader.
 *
 * <p>Source: CLIENT-3.3 and CLIENT-10, ZAB-12. May use: wire, {@code core.port}, {@code core.table}. The tree stores which sessions exist.
 */
@NullMarked
package io.matriarch.core.session;

import org.jspecify.annotations.NullMarked;
