/**
 * Warm-ups, so that real elections and requests run code that is already loaded and compiled.
 */
@NullMarked
package io.matriarch.server.rehearsal;

import org.jspecify.annotations.NullMarked;
