/**
 * Reconstructs elections from the election journals of all servers, for {@code explain} and the console.
 *
 * <p>{@code Journal} holds the entries of one server. {@code Elections} aligns the clocks of several journals and finds the elections.
 * The other classes describe one election as text, JSON or SVG.
 *
 * <p>Source: docs/guide/elections.md.
 */
@NullMarked
package io.matriarch.admin.journal;

import org.jspecify.annotations.NullMarked;
