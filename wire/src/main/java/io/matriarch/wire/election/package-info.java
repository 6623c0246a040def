/**
 * The messages on the election port: the initial message of a connection, and notifications.
 *
 * <p>Source: ELECTION-1 and ELECTION-2. Uses {@code io.matriarch.wire} only.
 */
@NullMarked
package io.matriarch.wire.election;

import org.jspecify.annotations.NullMarked;
