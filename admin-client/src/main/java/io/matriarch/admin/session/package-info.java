/**
 * Lists the sessions of an ensemble and closes one, for {@code ensemble sessions} and {@code ensemble close-session}.
 *
 * <p>Source: docs/guide/monitoring.md.
 */
@NullMarked
package io.matriarch.admin.session;

import org.jspecify.annotations.NullMarked;
