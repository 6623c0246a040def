/**
 * Blocking calls on a session for the application's threads, with retries, timeouts, exactly-once writes and a limit on concurrent
 * callers.
 */
@NullMarked
package io.matriarch.candidate.internal.blocking;

import org.jspecify.annotations.NullMarked;
