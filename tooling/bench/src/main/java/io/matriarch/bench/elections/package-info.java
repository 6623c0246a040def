/** {@code matriarch bench elections}: counts the leaders that are declared per start and per failover. */
@NullMarked
package io.matriarch.bench.elections;

import org.jspecify.annotations.NullMarked;
