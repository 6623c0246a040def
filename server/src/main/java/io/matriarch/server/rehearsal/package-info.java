/**
 * The election warm-up, so that a real election runs code that is already loaded.
 */
@NullMarked
package io.matriarch.server.rehearsal;

import org.jspecify.annotations.NullMarked;
