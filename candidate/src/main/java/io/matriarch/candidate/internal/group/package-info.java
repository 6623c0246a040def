/** Group membership, and the barrier that waits for a full group. Built on {@code election} and {@code cache}. */
@NullMarked
package io.matriarch.candidate.internal.group;

import org.jspecify.annotations.NullMarked;
