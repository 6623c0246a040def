package io.matriarch.storage;

import java.util.ArrayList;
import java.util.List;

/** A bounded list of non-fatal findings, mostly from recovery, to be logged for the operator. */
final class Notices {
    private static final int MAX_NOTICES = 100;

    private final List<String> lines = new ArrayList<>();
    private final List<String> routine = new ArrayList<>();
    private long dropped;

    void add(String line) {
        if (lines.size() < MAX_NOTICES) {
            lines.add(line);
        } else {
            dropped++;
        }
    }

    /** Adds a line that needs no action from the operator. */
    void addRoutine(String line) {
        if (routine.size() <= MAX_NOTICES) {
            routine.add(line);
        }
    }

    /** Returns the routine lines and clears them. */
    List<String> takeRoutine() {
        List<String> all = List.copyOf(routine);
        routine.clear();
        return all;
    }

    /** Returns all lines and clears the list. */
    List<String> take() {
        List<String> all = lines();
        lines.clear();
        dropped = 0;
        return all;
    }

    /** Returns all lines, followed by a count of any that were dropped. */
    List<String> lines() {
        if (dropped == 0) {
            return List.copyOf(lines);
        }
        List<String> all = new ArrayList<>(lines);
        all.add("and " + dropped + " more notices");
        return List.copyOf(all);
    }
}
