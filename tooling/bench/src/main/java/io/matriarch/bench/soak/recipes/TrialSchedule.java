package io.matriarch.bench.soak.recipes;

import io.matriarch.bench.soak.framework.Fault;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Orders the trials so that a run that ends early has met as many different faults as possible. */
final class TrialSchedule {
    /** The trials of one fault. */
    interface Series {
        /** Runs the next trial, and repeats its inconclusive cases. */
        void runNext() throws IOException, InterruptedException;

        /** Returns the number of further trials that are known to be needed. */
        int remaining();
    }

    private enum Group {
        OUTAGE,
        DATA_LOSS,
        DELETION,
        FOLLOWER,
        LEADER;

        static Group of(Fault fault) {
            return switch (fault.target()) {
                case ZNODES -> DELETION;
                case FOLLOWERS -> FOLLOWER;
                case LEADER -> LEADER;
                default -> fault.losesData() ? DATA_LOSS : OUTAGE;
            };
        }
    }

    private TrialSchedule() {}

    /** Returns the faults in a random order in which the groups of similar faults take turns. */
    static List<Fault> shuffle(List<Fault> faults, Random random) {
        List<Fault> order = new ArrayList<>(faults);
        Collections.shuffle(order, random);
        Map<Group, Integer> counts = new EnumMap<>(Group.class);
        Map<Fault, Integer> turns = new EnumMap<>(Fault.class);
        order.forEach(fault -> turns.put(fault, counts.merge(Group.of(fault), 1, Integer::sum)));
        order.sort(Comparator.comparingInt(fault -> turns.getOrDefault(fault, 0)));
        return order;
    }

    /** Runs one trial of each series in turn, and starts none after the budget is used up. */
    static void run(List<? extends Series> all, Duration budget, StallClock clock)
            throws IOException, InterruptedException {
        StallClock.Reading start = clock.read();
        Deque<Series> queue = new ArrayDeque<>(all);
        while (!queue.isEmpty() && clock.read().wallSince(start).compareTo(budget) < 0) {
            Series series = queue.remove();
            series.runNext();
            if (series.remaining() > 0) {
                queue.add(series);
            }
        }
    }
}
