/** The options of {@code matriarch console}, which runs the console module on a port of its own. */
@NullMarked
package io.matriarch.cli.console;

import org.jspecify.annotations.NullMarked;
