package io.matriarch.core.zab.log;

import io.matriarch.wire.ServerId;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Tracks the voters that have never held this server's history, so that an empty disk there has lost nothing (ZAB-21).
 *
 * <p>Only a process that started empty or with a standalone history can know that. After any other start, a voter may have joined while
 * this server was down. That is why nothing here is stored.
 */
public final class Newcomers {
    /** Unlisted servers are tracked too, so the configuration does not limit the number of entries. */
    private static final int MAX_ENTRIES = 4096;

    /** The incarnation in which each empty voter was first heard. */
    private final Map<ServerId, Long> firstIncarnations = new TreeMap<>();

    /** The voters that were heard and do not report an incarnation: ZooKeeper and older releases. */
    private final Set<ServerId> anonymous = new TreeSet<>();

    private final Set<ServerId> members = new TreeSet<>();
    private boolean isWitness;

    /** Starts over, because no other server has this server's history now. */
    public void beginHistory() {
        isWitness = true;
        clear();
    }

    private void clear() {
        firstIncarnations.clear();
        anonymous.clear();
        members.clear();
    }

    /** Stops confirming any voter, because this server's history has turned out to be that of a running ensemble. */
    public void forget() {
        isWitness = false;
    }

    /** Records a notification from a voter. {@code incarnation} is 0 if that voter is not empty. */
    public void heard(ServerId voter, long incarnation) {
        // A voter that has restarted may have joined and lost its disk in between.
        if (incarnation == 0 || firstIncarnations.computeIfAbsent(voter, first -> incarnation) != incarnation) {
            members.add(voter);
        }
        forgetIfFull();
    }

    /** Records a notification from a voter that does not report an incarnation. */
    public void heardAnonymous(ServerId voter) {
        anonymous.add(voter);
        forgetIfFull();
    }

    /** Dropping single entries would make former members look new. */
    private void forgetIfFull() {
        if (firstIncarnations.size() + anonymous.size() + members.size() > MAX_ENTRIES) {
            clear();
            forget();
        }
    }

    /** Records that this server has a leader, which any running voter may have joined. */
    public void serving() {
        if (!anonymous.isEmpty()) {
            members.addAll(anonymous);
            anonymous.clear();
        }
    }

    /** Whether {@code voter} is known never to have acknowledged anything. */
    public boolean contains(ServerId voter) {
        return isWitness && !members.contains(voter);
    }
}
