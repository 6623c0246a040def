/** Summarizes results: the statistics and the text table of every benchmark and soak test. Uses only the JDK and Commons Statistics. */
@NullMarked
package io.matriarch.bench.summary;

import org.jspecify.annotations.NullMarked;
