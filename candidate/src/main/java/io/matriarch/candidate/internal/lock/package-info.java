/** Locks and semaphores. Each holder is a candidate of {@code election} that leads once. */
@NullMarked
package io.matriarch.candidate.internal.lock;

import org.jspecify.annotations.NullMarked;
