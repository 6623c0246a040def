/**
 * {@code matriarch bench minority}: measures writes while members that the quorum does not need are slow (docs/internals/benchmarks.md).
 * <p>Uses the harness and {@code wire}. Start reading at {@code MinorityRun}.
 */
@NullMarked
package io.matriarch.bench.minority;

import org.jspecify.annotations.NullMarked;
