/** Measures how much one client's large operations delay another client. Depends on {@code harness} and {@code wire}. */
@NullMarked
package io.matriarch.bench.fairness;

import org.jspecify.annotations.NullMarked;
