package io.matriarch.candidate;

/** An event of a {@link Candidacy}. The listener receives events in the order in which they occurred. */
public sealed interface CandidacyEvent {
    /** The candidate's znode has been created. */
    record Entered(String path, long sequence, long sessionId) implements CandidacyEvent {}

    /** Another candidate is ahead. This candidate watches only the znode {@code predecessor}. */
    record Waiting(String path, String predecessor) implements CandidacyEvent {}

    /** This candidate has become the leader. */
    record Leading(Leadership leadership) implements CandidacyEvent {}

    /**
     * This candidate has lost the leadership. Its znode is deleted only after the listener has returned, unless the session expires first.
     */
    record SteppedDown(Leadership leadership, String reason) implements CandidacyEvent {}

    /** The connection was lost. The session may survive, and a leadership lasts until its lease expires. */
    record Disconnected() implements CandidacyEvent {}

    /** The session is connected, for the first time or again. */
    record Connected(long sessionId) implements CandidacyEvent {}

    /** The session has expired. The candidacy continues with a new session and a new znode. */
    record SessionLost(long sessionId) implements CandidacyEvent {}

    /** An operation failed and will be retried. */
    sealed interface Warning extends CandidacyEvent permits WarningEvent {
        /** Creates a warning, for example to test a listener. */
        static Warning of(String message) {
            return new WarningEvent(message);
        }

        /** Returns a description of the operation, the path and the cause. */
        String message();
    }

    /** The candidacy has ended, because it was closed or its single leadership is over. This is the last event. */
    record Closed() implements CandidacyEvent {}
}
