/**
 * The entry point of {@code matriarch bench} (docs/internals/benchmarks.md). Each benchmark has its own package. They share {@code run} for
 * rounds, {@code summary} for statistics and tables, and {@code etcd}, and never use each other.
 */
@NullMarked
package io.matriarch.bench;

import org.jspecify.annotations.NullMarked;
