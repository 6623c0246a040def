/**
 * Finds the members of an ensemble and queries each server for its state. The {@code ensemble} commands, {@code explain} and the console
 * share this package.
 *
 * <p>Sources: SURFACE-3; CLIENT-3 to CLIENT-6. May use: no other package of cli.ensemble.
 */
@NullMarked
package io.matriarch.admin.discovery;

import org.jspecify.annotations.NullMarked;
