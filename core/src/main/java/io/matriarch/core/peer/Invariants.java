package io.matriarch.core.peer;

import io.matriarch.core.zab.log.Epochs;
import io.matriarch.core.zab.log.History;

/** Checks the invariants on epochs and the log that are cheap enough to check after every step (ZAB-18.12, ELECTION-8.9). */
final class Invariants {
    private Invariants() {}

    /** Throws IllegalStateException, which stops the server, if an invariant is violated. */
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
