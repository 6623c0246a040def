/**
 * {@code matriarch bench batch}: Keeper's batch operations, compared with the standard requests that do the same.
 *
 * <p>May use: {@code harness}, {@code wire}, picocli.
 */
@NullMarked
package io.matriarch.bench.batch;

import org.jspecify.annotations.NullMarked;
