package io.matriarch.core.zab.learner;

import io.matriarch.wire.ServerId;

/**
 * The server that a learner is connected to.
 *
 * @param leader the leader
 * @param sid the server at the other end: the leader or an observer master
 */
record LearnerMaster(ServerId leader, ServerId sid) {
    boolean isObserverMaster() {
        return !sid.equals(leader);
    }

    /** The form used in log messages, such as "server 3 (leader)". */
    @Override
    public String toString() {
        return "server " + sid + (isObserverMaster() ? " (observer master)" : " (leader)");
    }
}
