/** Distributes parts of some work across instances. Built on {@code election}, {@code group} and {@code cache}. */
@NullMarked
package io.matriarch.candidate.internal.share;

import org.jspecify.annotations.NullMarked;
