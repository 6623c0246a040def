package io.matriarch.core.zab.identity;

import io.matriarch.wire.ServerId;
import java.util.List;

/** The part that a voter may take in an election. */
public sealed interface Ballot {
    /** It votes as in ZooKeeper, starting with its own history. */
    record Free() implements Ballot {}

    /** It is not a candidate, and supports no history that is older than {@code floor}. */
    record Restricted(HistoryEnd floor) implements Ballot {}

    /**
     * It does not vote, and joins only a leader that has a quorum without it.
     *
     * @param awaited the absent voters that may have the only copy of a write
     */
    record Withheld(List<ServerId> awaited) implements Ballot {}
}
