/** Runs the simulations of the playground view. */
@NullMarked
package io.matriarch.console.playground;

import org.jspecify.annotations.NullMarked;
