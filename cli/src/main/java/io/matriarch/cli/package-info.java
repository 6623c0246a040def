/**
 * The entry points and the root command of {@code bin/matriarch}. Start at {@code Start} and {@code Main}.
 *
 * <p>The subpackages hold the commands with their options and terminal output.
 */
@NullMarked
package io.matriarch.cli;

import org.jspecify.annotations.NullMarked;
