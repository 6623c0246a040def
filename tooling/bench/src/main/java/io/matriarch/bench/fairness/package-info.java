/** {@code matriarch bench fairness}: measures how much one client's large operations delay another client. */
@NullMarked
package io.matriarch.bench.fairness;

import org.jspecify.annotations.NullMarked;
