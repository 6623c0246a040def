package io.matriarch.cli.demo;

import io.matriarch.candidate.CandidacyEvent;
import io.matriarch.wire.text.Hex;

/** Formats candidate events as text. The caller prefixes the candidate's name. */
final class CandidateEventText {
    /** The number of digits that the server appends to the name of a sequential znode. */
    private static final int SEQUENCE_DIGITS = 10;

    private CandidateEventText() {}

    static String of(CandidacyEvent event) {
        return switch (event) {
            case CandidacyEvent.Connected e -> "connected with session " + Hex.of(e.sessionId());
            case CandidacyEvent.Entered e -> "created " + shortened(e.path());
            case CandidacyEvent.Waiting e -> "watches only " + shortened(e.predecessor());
            case CandidacyEvent.Leading e ->
                "LEADS; fencing token " + Hex.of(e.leadership().fencingToken());
            case CandidacyEvent.SteppedDown e -> "stepped down: " + e.reason();
            case CandidacyEvent.Disconnected _ -> "lost its connection; the session is still valid";
            case CandidacyEvent.SessionLost e -> "lost its session " + Hex.of(e.sessionId());
            case CandidacyEvent.Warning e -> "reports a problem: " + e.message();
            case CandidacyEvent.Closed _ -> "left the election";
        };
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
