/**
 * AuthFastLeaderElection: votes over UDP, {@code electionAlg} 1 and 2 in ZooKeeper 3.5 and earlier.
 *
 * <p>Specification: ELECTION-9.2 and ELECTION-9.3. May depend on: wire, {@code core.port}, {@code core.quorum}, {@code core.election}.
 */
package io.matriarch.core.election.auth;
