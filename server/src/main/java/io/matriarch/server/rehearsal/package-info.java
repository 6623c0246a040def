/**
 * An in-memory warm-up of elections, so that the first real one runs code that is already loaded and linked.
 *
 * <p>May use: wire, core.
 */
@NullMarked
package io.matriarch.server.rehearsal;

import org.jspecify.annotations.NullMarked;
