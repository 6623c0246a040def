package io.matriarch.bench.minority;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** A fault and the members that get it. */
record MinorityCase(Target target, Kind kind) {
    /** All cases, in the order of a run. */
    static final List<MinorityCase> ALL = all();

    enum Target {
        /** The largest minority of the voters. */
        FOLLOWER,
        OBSERVER,
        BACKUP
    }

    enum Kind {
        NETWORK,
        DISK,
        CPU,
        SYNC,
        LEADER_LINK,
        NECESSARY
    }

    private static List<MinorityCase> all() {
        List<MinorityCase> cases = new ArrayList<>();
        for (Target target : Target.values()) {
            for (Kind kind : List.of(Kind.NETWORK, Kind.DISK, Kind.CPU, Kind.SYNC)) {
                cases.add(new MinorityCase(target, kind));
            }
        }
        cases.add(new MinorityCase(Target.FOLLOWER, Kind.LEADER_LINK));
        // This case is last, because it kills the leader.
        cases.add(new MinorityCase(Target.FOLLOWER, Kind.NECESSARY));
        return List.copyOf(cases);
    }

    String label() {
        String name = kind == Kind.LEADER_LINK || kind == Kind.NECESSARY ? kind.name() : target + "-" + kind;
        return name.toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns whether the name is this case's label or one of its words. */
    boolean matches(String name) {
        return ("-" + label() + "-").contains("-" + name + "-");
    }
}
