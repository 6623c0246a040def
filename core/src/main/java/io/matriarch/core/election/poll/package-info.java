/**
 * LeaderElection: each server polls all others for their votes, {@code electionAlg} 0 in ZooKeeper 3.5 and earlier.
 *
 * <p>Specification: ELECTION-9.1 and ELECTION-9.3. May depend on: wire, {@code core.port}, {@code core.quorum}, {@code core.election}.
 */
package io.matriarch.core.election.poll;
