package io.matriarch.admin.leader;

import java.io.Serial;

/** Signals that an operator's request was not stored, so nothing has changed. The message consists of whole sentences. */
final class RequestRefusedException extends Exception {
    @Serial
    private static final long serialVersionUID = 1L;

    RequestRefusedException(String message) {
        super(message);
    }

    static RequestRefusedException leaderChanged() {
        return new RequestRefusedException("The leader has just changed. Check the election, and try again.");
    }

    /** Returns the leader, provided that it obeys requests. */
    static CandidateZnode requireOperableLeader(ElectionState state) throws RequestRefusedException {
        CandidateZnode leader = state.queue().leader();
        String obstacle = state.obstacle();
        if (leader == null) {
            throw new RequestRefusedException(
                    "There are no candidates under " + state.queue().path() + ".");
        } else if (obstacle != null) {
            throw new RequestRefusedException(obstacle);
        }
        return leader;
    }
}
