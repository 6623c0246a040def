/** Shared code for commands that print to a terminal. May use: the JDK. */
@NullMarked
package io.matriarch.cli.terminal;

import org.jspecify.annotations.NullMarked;
