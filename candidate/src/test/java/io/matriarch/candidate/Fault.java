package io.matriarch.candidate;

/**
 * One fault of a {@link FaultTrial}.
 *
 * @param step counted from 1: the number of the victim's request, or of its callback for {@link Kind#THROW} and {@link Kind#HANG}
 */
record Fault(Kind kind, int step) {
    enum Kind {
        LOSE_REQUEST,
        LOSE_REPLY,
        /** The request is lost and the session expires. */
        EXPIRE_BEFORE,
        /** The request is applied, its reply is lost and the session expires. */
        EXPIRE_AFTER,
        /** The calling thread is interrupted while the request is in flight. */
        INTERRUPT,
        THROW,
        HANG;

        boolean isInCallback() {
            return this == THROW || this == HANG;
        }
    }

    @Override
    public String toString() {
        return kind + "@" + step;
    }
}
