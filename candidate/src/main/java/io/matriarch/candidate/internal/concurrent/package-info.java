/** Executors for user code, and deadline arithmetic. Depends only on the JDK. */
@NullMarked
package io.matriarch.candidate.internal.concurrent;

import org.jspecify.annotations.NullMarked;
