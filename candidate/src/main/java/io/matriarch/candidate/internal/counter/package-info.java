/** The shared counter, in the format of Curator's DistributedAtomicLong. */
@NullMarked
package io.matriarch.candidate.internal.counter;

import org.jspecify.annotations.NullMarked;
