/**
 * The client protocol: handshake, requests, replies, watch events, operation codes and error codes.
 *
 * <p>Source: CLIENT-2 to CLIENT-7, CLIENT-12 and CLIENT-13. Uses {@code io.matriarch.wire} only.
 */
@NullMarked
package io.matriarch.wire.client;

import org.jspecify.annotations.NullMarked;
