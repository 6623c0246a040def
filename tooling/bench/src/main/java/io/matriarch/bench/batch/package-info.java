/** {@code matriarch bench batch}: Keeper's batch operations, compared with the standard requests that do the same. */
@NullMarked
package io.matriarch.bench.batch;

import org.jspecify.annotations.NullMarked;
