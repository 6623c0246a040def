/**
 * The deprecated entry point to the election warm-up.
 *
 * <p>May use: server.internal.warmup.
 */
@NullMarked
package io.matriarch.server.rehearsal;

import org.jspecify.annotations.NullMarked;
