package io.matriarch.sim.apache;

import io.matriarch.wire.Zxid;
import io.matriarch.wire.quorum.QuorumPacket;

/** A server that serves learners: a leader, or a follower that acts as observer master (ZAB-8, ZAB-15). */
interface LearnerMaster {
    /** Handles a packet from a learner in any state. */
    void received(LearnerHandler handler, QuorumPacket packet);

    /** Handles the close of a learner's connection. */
    void gone(LearnerHandler handler, String why);

    /** Returns the highest zxid that is known to be committed. */
    Zxid lastCommitted();

    /** Returns whether this server has stopped serving learners. */
    boolean isOver();

    /** Sends NEWLEADER and everything after {@code sent} to a learner that has, or will have, the history up to {@code sent}. */
    void forward(LearnerHandler handler, Zxid sent);
}
