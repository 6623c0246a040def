/**
 * The watches of one server's clients.
 *
 * <p>Source: CLIENT-13. May use: wire, {@code core.port}, {@code core.table}, {@code core.tree}.
 */
@NullMarked
package io.matriarch.core.watch;

import org.jspecify.annotations.NullMarked;
