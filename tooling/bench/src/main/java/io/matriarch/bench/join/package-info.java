/**
 * {@code matriarch bench join}: measures how an empty server joins an ensemble with a large tree (docs/internals/benchmarks.md).
 * <p>Uses the harness, and {@code wire} to generate a snapshot.
 */
@NullMarked
package io.matriarch.bench.join;

import org.jspecify.annotations.NullMarked;
