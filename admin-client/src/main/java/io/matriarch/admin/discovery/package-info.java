/**
 * Finds the members of an ensemble and queries each server for its state.
 *
 * <p>Sources: SURFACE-3; CLIENT-3 to CLIENT-6.
 */
@NullMarked
package io.matriarch.admin.discovery;

import org.jspecify.annotations.NullMarked;
