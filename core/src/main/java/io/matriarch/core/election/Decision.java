package io.matriarch.core.election;

import io.matriarch.core.port.TraceEvent.DecisionRule;
import io.matriarch.wire.ServerId;

/** The outcome of an election: the vote that names the leader (possibly this server), the round, and the rule that decided it. */
public record Decision(Vote vote, long round, DecisionRule rule) {
    public ServerId leader() {
        return vote.leader();
    }

    /**
     * The decision as a serving peer reports it, with the epoch that the leader established (ZOOKEEPER-1732, ZOOKEEPER-1805,
     * ZOOKEEPER-1818; ELECTION-2.3).
     */
    public Decision servingIn(long epoch) {
        return new Decision(new Vote(vote.leader(), vote.zxid(), epoch), round, rule);
    }
}
