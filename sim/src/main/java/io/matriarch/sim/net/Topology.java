package io.matriarch.sim.net;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Tracks network partitions between nodes. A server's node id is its server id, and client ids are above 1000. */
public final class Topology {
    private record Direction(int from, int to) {}

    private final Set<Direction> blocked = new HashSet<>();
    private final List<Runnable> healListeners = new ArrayList<>();

    /** Returns whether packets from {@code from} to {@code to} are dropped. */
    public boolean isBlocked(int from, int to) {
        return !blocked.isEmpty() && blocked.contains(new Direction(from, to));
    }

    /** Returns whether at least one direction between the two nodes is blocked. */
    public boolean isCut(int a, int b) {
        return isBlocked(a, b) || isBlocked(b, a);
    }

    public void block(int from, int to) {
        blocked.add(new Direction(from, to));
    }

    public void unblock(int from, int to) {
        if (blocked.remove(new Direction(from, to))) {
            List.copyOf(healListeners).forEach(Runnable::run);
        }
    }

    /** Removes every partition. */
    public void heal() {
        blocked.clear();
        List.copyOf(healListeners).forEach(Runnable::run);
    }

    void onHeal(Runnable listener) {
        healListeners.add(listener);
    }
}
