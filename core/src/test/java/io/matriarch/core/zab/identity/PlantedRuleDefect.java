package io.matriarch.core.zab.identity;

import static io.matriarch.core.zab.identity.Bounds.Step.ALONE;
import static io.matriarch.core.zab.identity.Bounds.Step.CRASH;
import static io.matriarch.core.zab.identity.Bounds.Step.GROW;
import static io.matriarch.core.zab.identity.Bounds.Step.RECOVER;
import static io.matriarch.core.zab.identity.Bounds.Step.WIPE;

import io.matriarch.core.port.HistoryOrigin.StandaloneMark;
import io.matriarch.core.zab.identity.Bounds.Start;
import io.matriarch.core.zab.identity.GroundTruth.Property;
import io.matriarch.core.zab.identity.Holding.Content;
import io.matriarch.wire.Admissions;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Provenance;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Defects that the search must find. Each disables one rule, by changing the input or the result of the real code. */
enum PlantedRuleDefect implements ModelRules {
    // --- who may vote ---

    LOST_DISK_VOTES_AS_NEW(
            Property.LEADER_HAS_WRITES, Bounds.of(3, Start.FORMED, 0, 1).with(WIPE)) {
        @Override
        public Verdict verdict(Situation s) {
            return Verdict.of(new Situation(s.state(), s.own(), s.isServing(), true, s.membership(), s.peers()));
        }
    },
    LOSS_IS_FORGOTTEN_WITH_THE_WITNESS(
            Property.LEADER_HAS_WRITES, Bounds.of(3, Start.QUORUM, 0, 0).with(WIPE)) {
        @Override
        public Verdict verdict(Situation s) {
            return replacing(Verdict.of(s), HistoryState.LOST, s.state());
        }
    },
    ABSENT_WITNESS_IS_NOT_AWAITED(
            Property.LEADER_HAS_WRITES, Bounds.of(3, Start.FORMED, 0, 1).with(WIPE)) {
        @Override
        public Verdict verdict(Situation s) {
            return replacing(
                    Verdict.of(s),
                    Ballot.Withheld.class,
                    new Ballot.Restricted(s.own().end()));
        }
    },
    EMPTY_VOTER_WAITS_DESPITE_WITNESSES(
            Property.MAJORITY_ELECTS,
            Bounds.of(5, Start.FORMED, 0, 0).withVoters(3).with(GROW)) {
        @Override
        public Verdict verdict(Situation s) {
            return replacing(Verdict.of(s), Ballot.Restricted.class, new Ballot.Withheld(List.of()));
        }
    },
    FLOOR_IS_IGNORED(
            Property.LEADER_HAS_WRITES, Bounds.of(3, Start.QUORUM, 0, 0).with(WIPE)) {
        @Override
        public Verdict verdict(Situation s) {
            return replacing(Verdict.of(s), Ballot.Restricted.class, new Ballot.Free());
        }
    },
    NEW_VOTER_COUNTS_AS_ADMITTED(Property.MAJORITY_ELECTS, Bounds.of(3, Start.QUORUM, 0, 0)) {
        @Override
        public Admissions completed(Admissions known, SortedSet<ServerId> voters) {
            return known.incomplete();
        }
    },
    UPGRADE_FORGETS_ABSENT_VOTERS(
            Property.LEADER_HAS_WRITES, Bounds.of(3, Start.UPGRADED, 1, 1).with(WIPE)) {
        @Override
        public Admissions completed(Admissions known, SortedSet<ServerId> voters) {
            return known.completed(List.of());
        }
    },
    ADDED_VOTER_NEEDS_NO_WITNESS(
            Property.LEADER_HAS_WRITES,
            Bounds.of(5, Start.FORMED, 0, 1).withVoters(3).with(GROW)) {
        @Override
        public Admissions withVoters(Admissions known, SortedSet<ServerId> voters) {
            return known;
        }
    },
    ADDED_VOTER_IS_FILLED_BY_DIFF(
            Property.LEADER_HAS_WRITES,
            Bounds.of(5, Start.FORMED, 1, 1).withVoters(3).with(GROW, CRASH)) {
        @Override
        public boolean needsSnapshot(Admissions known, ServerId learner, long directory) {
            return !known.isNew(learner, directory);
        }
    },
    LOST_DISK_IS_FILLED_BY_DIFF(
            Property.LEADER_HAS_WRITES, Bounds.of(3, Start.FORMED, 0, 1).with(WIPE, CRASH)) {
        @Override
        public boolean needsSnapshot(Admissions known, ServerId learner, long directory) {
            return false;
        }
    },

    // --- whose data survives ---

    DIRECTORIES_ARE_NOT_RECORDED(
            Property.LAST_HOLDER_KEEPS_WRITES, Bounds.of(3, Start.QUORUM, 1, 1).with(WIPE)) {
        @Override
        public Admissions admit(Admissions known, ServerId voter, long directory) {
            return known.admit(voter, Admissions.UNKNOWN);
        }
    },
    SECOND_DIRECTORY_REPLACES_THE_FIRST(
            Property.MEMBER_JOINS, Bounds.of(3, Start.FORMED, 1, 0).with(WIPE)) {
        @Override
        public Admissions admit(Admissions known, ServerId voter, long directory) {
            SortedMap<ServerId, Long> all = new TreeMap<>(known.directories());
            all.put(voter, directory == Admissions.UNKNOWN ? 9 : directory);
            return new Admissions(all, known.voters(), known.isComplete());
        }
    },
    WRITING_ALONE_KEEPS_THE_ID(
            Property.HOLDER_STAYS_OUT, Bounds.of(3, Start.FORMED, 1, 1).with(ALONE)) {
        @Override
        public Provenance forked(Provenance own, EnsembleId id, Zxid shared, Zxid last) {
            return own;
        }
    },
    ANY_FORMER_PEER_IS_A_PREFIX(
            Property.HOLDER_STAYS_OUT, Bounds.of(3, Start.FORMED, 1, 1).with(ALONE)) {
        @Override
        public Provenance forked(Provenance own, EnsembleId id, Zxid shared, Zxid last) {
            return own.forked(id, last, last);
        }
    },
    FORK_FORGETS_ITS_PARENT(
            Property.MAJORITY_ELECTS, Bounds.of(3, Start.FORMED, 0, 1).with(ALONE)) {
        @Override
        public Provenance forked(Provenance own, EnsembleId id, Zxid shared, Zxid last) {
            return own.with(EnsembleId.NONE).forked(id, shared, last);
        }
    },
    IDLE_RUN_KEEPS_ITS_EPOCH(
            Property.LEADER_HAS_WRITES, Bounds.of(3, Start.FORMED, 0, 1).with(ALONE)) {
        @Override
        public long epochAfterIdleRun(StandaloneMark mark) {
            return mark.epoch();
        }
    },
    USED_HISTORY_IS_DISCARDED(
            Property.LAST_HOLDER_KEEPS_WRITES, Bounds.of(3, Start.QUORUM, 0, 0).with(ALONE)) {
        @Override
        public Verdict verdict(Situation s) {
            Holding own = s.own().isUnused()
                    ? s.own()
                    : new Holding(
                            Content.SESSIONS, s.own().provenance(), s.own().end());
            return Verdict.of(new Situation(s.state(), own, s.isServing(), false, s.membership(), s.peers()));
        }
    },
    UNUSED_HISTORY_IS_KEPT(
            Property.MAJORITY_ELECTS, Bounds.of(3, Start.EMPTY, 0, 0).with(ALONE, ALONE, ALONE)) {
        @Override
        public Verdict verdict(Situation s) {
            return replacing(Verdict.of(s), HistoryState.OBSOLETE, s.state());
        }
    },
    FOREIGN_VOTES_COUNT(
            Property.MAJORITY_ELECTS, Bounds.of(3, Start.FORMED, 0, 1).with(RECOVER)) {
        @Override
        public Verdict verdict(Situation s) {
            Verdict real = Verdict.of(s);
            return new Verdict(real.state(), real.ballot(), real.foreign(), new TreeSet<>(), new TreeSet<>());
        }
    },
    FOREIGN_LEADER_IS_NOT_REPORTED(
            Property.CONFLICT_IS_REPORTED, Bounds.of(3, Start.USED, 0, 0).with(ALONE)) {
        @Override
        public Verdict verdict(Situation s) {
            Verdict real = Verdict.of(s);
            return new Verdict(real.state(), real.ballot(), new TreeSet<>(), real.ignored(), real.barred());
        }
    },
    PREFIX_MAY_NOT_FOLLOW(
            Property.MAJORITY_ELECTS, Bounds.of(3, Start.FORMED, 0, 1).with(ALONE)) {
        @Override
        public boolean mayFollow(Holding own, Provenance leader) {
            return own.isBlank() || !own.provenance().conflictsWith(leader);
        }
    },
    BLANK_MEMBER_SUPPORTS_ANY_HISTORY(
            Property.LEADER_HAS_WRITES,
            Bounds.of(5, Start.FORMED, 1, 1).withVoters(3).with(GROW, WIPE)) {
        @Override
        public Verdict verdict(Situation s) {
            Verdict real = Verdict.of(s);
            return s.own().isBlank()
                    ? new Verdict(real.state(), real.ballot(), real.foreign(), new TreeSet<>(), new TreeSet<>())
                    : real;
        }
    },
    LEADER_IGNORES_ADMISSIONS_OF_FOLLOWERS(
            Property.MAJORITY_ELECTS, Bounds.of(3, Start.QUORUM, 1, 0).with(WIPE)) {
        @Override
        public Admissions including(Admissions known, Admissions follower) {
            return known;
        }
    },
    LEARNER_STORES_NO_ADMISSIONS(
            Property.LEADER_HAS_WRITES, Bounds.of(3, Start.FORMED, 0, 1).with(WIPE)) {
        @Override
        public Provenance following(Provenance own, Provenance leader) {
            return leader.with(own.admissions());
        }
    };

    final Property violates;

    @SuppressWarnings("ImmutableEnumChecker") // a record of numbers and an enum
    final Bounds bounds;

    PlantedRuleDefect(Property violates, Bounds bounds) {
        this.violates = violates;
        this.bounds = bounds;
    }

    private static Verdict replacing(Verdict real, HistoryState from, HistoryState to) {
        return real.state() == from
                ? new Verdict(to, real.ballot(), real.foreign(), real.ignored(), real.barred())
                : real;
    }

    private static Verdict replacing(Verdict real, Class<? extends Ballot> from, Ballot to) {
        return from.isInstance(real.ballot())
                ? new Verdict(real.state(), to, real.foreign(), real.ignored(), real.barred())
                : real;
    }
}
