package io.matriarch.core.zab.identity;

import io.matriarch.core.zab.identity.Bounds.Start;
import io.matriarch.core.zab.identity.GroundTruth.Property;
import io.matriarch.wire.Provenance;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A breadth-first search of all states within some {@link Bounds}. It keeps the shortest counterexample to each property. */
final class ModelSearch {
    /** Receives the states that one step can reach. */
    interface Successors {
        void add(ModelState next, Supplier<String> step);
    }

    private record Trail(@Nullable Trail before, Supplier<String> step) {}

    private record Pending(ModelState state, Trail trail) {}

    private final Bounds bounds;
    private final ModelRules rules;
    private final StateKeys keys = new StateKeys();
    private final Set<String> visited = new HashSet<>();
    private final Queue<Pending> queue = new ArrayDeque<>();
    private final Map<Property, String> counterexamples = new EnumMap<>(Property.class);
    private final Map<Limit, String> limits = new EnumMap<>(Limit.class);
    private @Nullable Trail trail;

    ModelSearch(Bounds bounds, ModelRules rules) {
        this.bounds = bounds;
        this.rules = rules;
    }

    /** Searches until no state is left, or until one of {@code stopAt} is violated. No run continues after a violation or a limit. */
    Map<Property, String> run(Set<Property> stopAt) {
        search(() -> !Collections.disjoint(stopAt, counterexamples.keySet()));
        return counterexamples;
    }

    /** Searches until no state is left, or until a run reaches {@code limit}. */
    void runUntil(Limit limit) {
        search(() -> limits.containsKey(limit));
    }

    private void search(BooleanSupplier isDone) {
        ProtocolSteps protocol = new ProtocolSteps(rules, bounds, this::add);
        OperatorSteps operator = new OperatorSteps(rules, bounds, this::add);
        MembershipSteps membership = new MembershipSteps(rules, this::add);
        add(first(), bounds::toString);
        while (!queue.isEmpty() && !isDone.getAsBoolean()) {
            Pending pending = queue.remove();
            trail = pending.trail();
            try {
                protocol.from(pending.state());
                operator.from(pending.state());
                membership.from(pending.state());
            } catch (IllegalStateException e) {
                throw new AssertionError("Invalid transition after " + describe(pending.trail(), pending.state()), e);
            }
        }
    }

    int states() {
        return visited.size();
    }

    /** The shortest run to each limit that the search has reached. */
    Map<Limit, String> limits() {
        return limits;
    }

    private ModelState first() {
        int voters = (1 << bounds.voters()) - 1;
        ModelState state = new ModelState(bounds.servers(), voters);
        state.budget = bounds.budget();
        for (int i : ServerSets.members(state.all())) {
            state.edit(i).run(Software.of(bounds.software().charAt(i)));
            state.isMixed |= state.server(i).isZooKeeper();
        }
        if (bounds.start() != Start.EMPTY) {
            int quorum = bounds.start() == Start.QUORUM ? (2 << (bounds.voters() / 2)) - 1 : voters;
            ModelZab zab = new ModelZab(rules);
            int bySnapshot = zab.discover(state, 0, quorum);
            zab.admitQuorum(state, 0, quorum);
            zab.establish(state, 0, quorum, bySnapshot);
            zab.write(state, quorum, bounds.start() == Start.USED);
        }
        if (bounds.start() == Start.UPGRADED) {
            for (int i : ServerSets.members(voters)) {
                state.stop(i).provenance =
                        Provenance.unrecorded(state.server(i).provenance.ensemble());
            }
        }
        return state;
    }

    private void add(ModelState next, Supplier<String> step) {
        if (next.violated != null) {
            counterexamples.computeIfAbsent(next.violated, property -> describe(new Trail(trail, step), next));
        } else if (next.limit != null) {
            limits.computeIfAbsent(next.limit, limit -> describe(new Trail(trail, step), next));
        } else if (visited.add(keys.of(next))) {
            queue.add(new Pending(next, new Trail(trail, step)));
        }
    }

    private static String describe(Trail last, ModelState state) {
        Deque<String> steps = new ArrayDeque<>();
        for (Trail at = last; at != null; at = at.before()) {
            steps.addFirst(at.step().get());
        }
        return String.join("\n  - ", steps) + "\n" + state;
    }
}
