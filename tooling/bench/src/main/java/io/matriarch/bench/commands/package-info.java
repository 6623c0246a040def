/** {@code matriarch bench commands}: measures the startup and the idle cost of the client commands. */
@NullMarked
package io.matriarch.bench.commands;

import org.jspecify.annotations.NullMarked;
