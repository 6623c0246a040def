/**
 * Keeps a session alive across outages and expiries, with its thread, watches and warnings. Recipes use it through {@code Session}. It
 * knows no recipe.
 */
@NullMarked
package io.matriarch.candidate.internal.session;

import org.jspecify.annotations.NullMarked;
