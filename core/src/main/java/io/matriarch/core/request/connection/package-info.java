/**
 * Client connections and their sessions from handshake to close: authentication, the queue of requests, timeouts and eviction.
 *
 * <p>Source: CLIENT-3 and CLIENT-11. May use the siblings {@code acl}, {@code flow}, {@code read} and {@code keeper}.
 */
@NullMarked
package io.matriarch.core.request.connection;

import org.jspecify.annotations.NullMarked;
