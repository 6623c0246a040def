/** Runs the rounds of a benchmark, and describes the implementations and the machine. Start reading at {@code Runner}. */
@NullMarked
package io.matriarch.bench.run;

import org.jspecify.annotations.NullMarked;
