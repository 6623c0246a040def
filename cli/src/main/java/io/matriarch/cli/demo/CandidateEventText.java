package io.matriarch.cli.demo;

import io.matriarch.candidate.CandidacyEvent;
import io.matriarch.wire.text.Hex;

/** Formats candidate events as text. The caller prefixes the candidate's name. */
final class CandidateEventText {
    /** The number of digits that the server appends to the name of a sequential znode. */
    private static final int SEQUENCE_DIGITS = 10;

    private CandidateEventText() {}

    static String of(CandidacyEvent event) {
        if (event instanceof CandidacyEvent.Connected e) {
            return "connected with session " + Hex.of(e.sessionId());
        } else if (event instanceof CandidacyEvent.Entered e) {
            return "created " + shortened(e.path());
        } else if (event instanceof CandidacyEvent.Waiting e) {
            return "watches only " + shortened(e.predecessor());
        } else if (event instanceof CandidacyEvent.Leading e) {
            return "LEADS; fencing token " + Hex.of(e.leadership().fencingToken());
        } else if (event instanceof CandidacyEvent.SteppedDown e) {
            return "stepped down: " + e.reason();
        } else if (event instanceof CandidacyEvent.Disconnected) {
            return "lost its connection; the session is still valid";
        } else if (event instanceof CandidacyEvent.SessionLost e) {
            return "lost its session " + Hex.of(e.sessionId());
        } else if (event instanceof CandidacyEvent.Warning e) {
            return "reports a problem: " + e.message();
        }
        return "left the election";
    }

    /** Returns whether the event is highlighted in the output. */
    static boolean isTurningPoint(CandidacyEvent event) {
        return event instanceof CandidacyEvent.Leading || event instanceof CandidacyEvent.SteppedDown;
    }

    /** Shortens {@code /candidates/_c_6e...-candidate-0000000002} to {@code /candidates/..-0000000002}. */
    static String shortened(String path) {
        int slash = path.lastIndexOf('/');
        int digits = path.length() - SEQUENCE_DIGITS;
        return digits - slash < 4 ? path : path.substring(0, slash + 1) + "..-" + path.substring(digits);
    }
}
