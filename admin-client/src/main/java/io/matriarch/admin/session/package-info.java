/**
 * Lists the sessions of an ensemble and closes one, for {@code ensemble sessions} and {@code ensemble close-session}. The console shares
 * the parser of the four-letter words.
 *
 * <p>Source: docs/guide/monitoring.md.
 */
@NullMarked
package io.matriarch.admin.session;

import org.jspecify.annotations.NullMarked;
