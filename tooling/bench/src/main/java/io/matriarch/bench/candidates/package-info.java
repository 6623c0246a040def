/**
 * Benchmarks of failover in client elections, comparing Matriarch's candidate library with Curator's LeaderLatch on the same server. Start
 * reading at {@code CandidatesCommand}. May use: the candidate library, Curator, and {@code bench.ensemble}.
 */
@NullMarked
package io.matriarch.bench.candidates;

import org.jspecify.annotations.NullMarked;
