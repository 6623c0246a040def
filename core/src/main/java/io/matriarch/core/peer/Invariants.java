package io.matriarch.core.peer;

import io.matriarch.core.zab.log.Epochs;
import io.matriarch.core.zab.log.History;

/** What holds for the epochs and the log after every step, and is cheap enough to be checked there (ZAB-18.12, ELECTION-8.9). */
final class Invariants {
    private Invariants() {}

    /** Throws IllegalStateException, which stops the server. */
    static void check(Epochs epochs, History history) {
        if (epochs.current() > epochs.accepted()) {
            throw new IllegalStateException(
                    "currentEpoch " + epochs.current() + " is above acceptedEpoch " + epochs.accepted());
        }
        if (history.lastLogged().epoch() > epochs.accepted()) {
            throw new IllegalStateException(
                    "logged " + history.lastLogged() + ", but acceptedEpoch is only " + epochs.accepted());
        }
        if (history.lastCommitted().isAfter(history.lastLogged())) {
            throw new IllegalStateException(
                    "committed " + history.lastCommitted() + ", but the log ends at " + history.lastLogged());
        }
    }
}
