/**
 * FastLeaderElection, by which looking servers agree on a leader.
 *
 * <p>Specification: ELECTION-2 and ELECTION-3, plus Matriarch's rules ELECTION-F1 to ELECTION-F15 in ELECTION-6.4. May depend on: wire,
 * {@code core.port}, {@code core.quorum}.
 */
package io.matriarch.core.election;
