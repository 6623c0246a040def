package io.matriarch.core.election;

import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.PeerState;

/**
 * The state that a following, observing or leading server reports to a looking one.
 *
 * @param decision the decision that names its leader
 * @param lastProposed the last zxid of a leader's history; 0 for other servers
 */
public record LeaderReport(PeerState state, Decision decision, Zxid lastProposed) {}
