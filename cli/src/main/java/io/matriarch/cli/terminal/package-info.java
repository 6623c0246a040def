/** Terminal output that the commands share: colors, tables, the line width, progress and the notice after an interrupt. */
@NullMarked
package io.matriarch.cli.terminal;

import org.jspecify.annotations.NullMarked;
