package io.matriarch.core.zab.identity;

import static io.matriarch.core.zab.identity.Bounds.Step.ALONE;
import static io.matriarch.core.zab.identity.Bounds.Step.CRASH;
import static io.matriarch.core.zab.identity.Bounds.Step.GROW;
import static io.matriarch.core.zab.identity.Bounds.Step.RECOVER;
import static io.matriarch.core.zab.identity.Bounds.Step.RESIZE;
import static io.matriarch.core.zab.identity.Bounds.Step.ROLL;
import static io.matriarch.core.zab.identity.Bounds.Step.SWITCH;
import static io.matriarch.core.zab.identity.Bounds.Step.WIPE;

import io.matriarch.core.port.HistoryOrigin.DirectoryRecord;
import io.matriarch.core.zab.identity.Bounds.Start;
import io.matriarch.core.zab.identity.GroundTruth.Property;
import io.matriarch.core.zab.identity.Holding.Content;
import io.matriarch.wire.Admissions;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Provenance;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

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
        public Provenance atEpochStart(Provenance own, Collection<ServerId> voters, Map<ServerId, Long> quorum) {
            Provenance real = AdmissionRules.atEpochStart(own, voters, quorum);
            return real.with(real.admissions().incomplete());
        }
    },
    UPGRADE_FORGETS_ABSENT_VOTERS(
            Property.LEADER_HAS_WRITES, Bounds.of(3, Start.UPGRADED, 1, 1).with(WIPE)) {
        @Override
        public Provenance atEpochStart(Provenance own, Collection<ServerId> voters, Map<ServerId, Long> quorum) {
            return AdmissionRules.atEpochStart(own, List.of(), quorum);
        }
    },
    ADDED_VOTER_NEEDS_NO_WITNESS(
            Property.LEADER_HAS_WRITES,
            Bounds.of(5, Start.FORMED, 0, 1).withVoters(3).with(GROW)) {
        @Override
        public Provenance recordVoters(Provenance own, SortedSet<ServerId> voters) {
            return own;
        }
    },
    ADDED_VOTER_IS_FILLED_BY_DIFF(
            Property.LEADER_HAS_WRITES,
            Bounds.of(5, Start.FORMED, 1, 1).withVoters(3).with(GROW, CRASH)) {
        @Override
        public Zxid oldestForDiff(
                Provenance own, boolean isLeaderEmpty, Zxid last, Applicant learner, boolean isUnknown) {
            Provenance withoutVoters = AdmissionRules.recordVoters(own, new TreeSet<>());
            return AdmissionRules.oldestForDiff(withoutVoters, isLeaderEmpty, last, learner, isUnknown);
        }
    },
    LOST_DISK_IS_FILLED_BY_DIFF(
            Property.LEADER_HAS_WRITES, Bounds.of(3, Start.FORMED, 0, 1).with(WIPE, CRASH)) {
        @Override
        public Zxid oldestForDiff(
                Provenance own, boolean isLeaderEmpty, Zxid last, Applicant learner, boolean isUnknown) {
            return AdmissionRules.oldestForDiff(own, true, last, learner, isUnknown);
        }
    },

    // --- whose data survives ---

    DIRECTORIES_ARE_NOT_RECORDED(
            Property.LAST_HOLDER_KEEPS_WRITES, Bounds.of(3, Start.QUORUM, 1, 1).with(WIPE)) {
        @Override
        public long firstDirectory(HistoryState state, Admissions known, ServerId self, long directory) {
            return Admissions.UNKNOWN;
        }
    },
    SECOND_DIRECTORY_REPLACES_THE_FIRST(
            Property.MEMBER_JOINS, Bounds.of(3, Start.FORMED, 1, 0).with(WIPE)) {
        @Override
        public Provenance admit(Provenance own, ServerId voter, long directory, Provenance theirs) {
            Admissions known =
                    AdmissionRules.admit(own, voter, directory, theirs).admissions();
            SortedMap<ServerId, Long> all = new TreeMap<>(known.directories());
            all.put(voter, directory == Admissions.UNKNOWN ? 9 : directory);
            return own.with(new Admissions(all, known.voters(), known.isComplete()));
        }
    },
    WRITING_ALONE_KEEPS_THE_ID(
            Property.HOLDER_STAYS_OUT, Bounds.of(3, Start.FORMED, 1, 1).with(ALONE)) {
        @Override
        public IdentityFiles asMember(IdentityFiles files, LongSupplier fingerprint) {
            return replacingFork(files, fingerprint, fork -> files.provenance());
        }
    },
    ANY_FORMER_PEER_IS_A_PREFIX(
            Property.HOLDER_STAYS_OUT, Bounds.of(3, Start.FORMED, 1, 1).with(ALONE)) {
        @Override
        public IdentityFiles asMember(IdentityFiles files, LongSupplier fingerprint) {
            return replacingFork(
                    files,
                    fingerprint,
                    fork -> new Provenance(
                            fork.ensemble(), fork.parent(), fork.start(), fork.start(), fork.admissions()));
        }
    },
    FORK_FORGETS_ITS_PARENT(
            Property.MAJORITY_ELECTS, Bounds.of(3, Start.FORMED, 0, 1).with(ALONE)) {
        @Override
        public IdentityFiles asMember(IdentityFiles files, LongSupplier fingerprint) {
            return replacingFork(
                    files,
                    fingerprint,
                    fork -> new Provenance(
                            fork.ensemble(), EnsembleId.NONE, fork.sharedUpTo(), fork.start(), fork.admissions()));
        }
    },
    IDLE_RUN_KEEPS_ITS_EPOCH(
            Property.LEADER_HAS_WRITES, Bounds.of(3, Start.FORMED, 0, 1).with(ALONE)) {
        @Override
        public IdentityFiles asMember(IdentityFiles files, LongSupplier fingerprint) {
            IdentityFiles real = StartRules.asMember(files, fingerprint);
            return new IdentityFiles(
                    real.provenance(), real.mark(), real.isCopy(), files.currentEpoch(), real.last(), real.isBlank());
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
        public Provenance admit(Provenance own, ServerId voter, long directory, Provenance theirs) {
            return AdmissionRules.admit(own, voter, directory, null);
        }
    },
    LEARNER_STORES_NO_ADMISSIONS(
            Property.LEADER_HAS_WRITES, Bounds.of(3, Start.FORMED, 0, 1).with(WIPE)) {
        @Override
        public Provenance provenanceUnder(Holding own, Provenance leader) {
            return JoinRules.provenanceUnder(own, false, leader)
                    .with(own.provenance().admissions());
        }
    },

    // --- provisional copies ---

    WAITING_VOTER_TAKES_NO_COPY(
            Property.WAITING_VOTER_HAS_DATA, Bounds.of(3, Start.USED, 0, 0).with(WIPE)) {
        @Override
        public @Nullable ServerId copySource(Situation s) {
            return null;
        }
    },
    COPY_IS_NOT_RENEWED(
            Property.WAITING_VOTER_HAS_DATA, Bounds.of(3, Start.USED, 0, 1).with(WIPE)) {
        @Override
        public @Nullable ServerId copySource(Situation s) {
            return s.own().isCopy() ? null : CopyRules.source(s, Set.of());
        }
    },
    COPY_IS_NOT_PASSED_ON(
            Property.WAITING_VOTER_HAS_DATA, Bounds.of(3, Start.USED, 0, 0).with(ROLL, ROLL)) {
        @Override
        public PeerClaim heard(PeerClaim claim) {
            return changed(
                    claim,
                    claim.holding().content(),
                    claim.givesCopies() && !claim.holding().isCopy());
        }
    },
    COPY_COUNTS_AS_A_WITNESS(
            Property.MAJORITY_ELECTS, Bounds.of(3, Start.USED, 0, 0).with(ROLL, ROLL, ROLL)) {
        @Override
        public PeerClaim heard(PeerClaim claim) {
            return claim.holding().isCopy() ? changed(claim, Content.ZNODES, claim.givesCopies()) : claim;
        }
    },
    COPY_LIFTS_THE_RESTRICTION(
            Property.LEADER_HAS_WRITES, Bounds.of(3, Start.USED, 0, 1).with(WIPE)) {
        @Override
        public Verdict verdict(Situation s) {
            return s.own().isCopy()
                    ? replacing(Verdict.of(s), Ballot.Withheld.class, new Ballot.Free())
                    : Verdict.of(s);
        }
    },
    COPY_MARK_IS_LOST_ON_RESTART(
            Property.LEADER_HAS_WRITES, Bounds.of(3, Start.USED, 0, 1).with(WIPE)) {
        @Override
        public boolean isStoredCopy(DirectoryRecord record, EnsembleId id) {
            return false;
        }
    },
    COPY_IS_NEVER_SUPERSEDED(
            Property.MEMBER_JOINS, Bounds.of(3, Start.QUORUM, 1, 1).with(WIPE, RECOVER)) {
        @Override
        public Verdict verdict(Situation s) {
            return s.own().isCopy() ? replacing(Verdict.of(s), HistoryState.OBSOLETE, s.state()) : Verdict.of(s);
        }
    },
    COPY_GIVES_WAY_TO_ANY_MEMBER(
            Property.ROLL_KEEPS_ZNODES, Bounds.of(3, Start.USED, 0, 1).with(ROLL, ROLL)) {
        @Override
        public Verdict verdict(Situation s) {
            Verdict real = Verdict.of(s);
            boolean lags = s.anyVoter(voter ->
                    voter.isWitness() && s.own().end().isAfter(voter.holding().end()));
            return s.own().isCopy() && lags ? replacing(real, real.state(), HistoryState.OBSOLETE) : real;
        }
    },
    COPY_IS_NOT_IN_THE_FLOOR(
            Property.LEADER_HAS_WRITES, Bounds.of(3, Start.USED, 0, 1).with(ROLL, ROLL)) {
        @Override
        public PeerClaim heard(PeerClaim claim) {
            return claim.holding().isCopy() ? changed(claim, Content.EMPTY, claim.givesCopies()) : claim;
        }
    },
    COPY_CANNOT_LEAD(Property.MAJORITY_ELECTS, Bounds.of(3, Start.USED, 0, 0).with(ROLL, ROLL, ROLL)) {
        @Override
        public Verdict verdict(Situation s) {
            Ballot restricted = new Ballot.Restricted(s.own().end());
            return s.own().isCopy() ? replacing(Verdict.of(s), Ballot.Free.class, restricted) : Verdict.of(s);
        }
    },

    // --- servers without an ID ---

    EMPTY_ZOOKEEPER_COUNTS_AT_ONCE(
            Property.LEADER_HAS_WRITES, Bounds.of("MMZ", Start.USED, 0, 1).with(WIPE)) {
        @Override
        public boolean mustAwaitVoters(
                Provenance own, boolean isLeaderEmpty, Applicant learner, boolean reportsNothing) {
            return false;
        }
    },
    ZOOKEEPER_CALLS_EVERY_VOTER_NEW(
            Property.LEADER_HAS_WRITES, Bounds.of("ZZM", Start.USED, 0, 1).with(WIPE)) {
        @Override
        public PeerClaim heard(PeerClaim c) {
            boolean callsUsNew = c.callsUsNew() || c.holding().content() == Content.UNKNOWN;
            return new PeerClaim(
                    c.holding(),
                    c.candidate(),
                    c.vote(),
                    c.isSettled(),
                    c.isCurrent(),
                    callsUsNew,
                    c.needsUs(),
                    c.givesCopies());
        }
    },
    RECORD_STAYS_COMPLETE_UNDER_ZOOKEEPER(
            Property.LEADER_HAS_WRITES, Bounds.of("ZMM", Start.USED, 0, 1).with(WIPE)) {
        @Override
        public Provenance provenanceUnder(Holding own, Provenance leader) {
            Provenance real = JoinRules.provenanceUnder(own, false, leader);
            return real.with(real.admissions().completed(List.of()));
        }
    },
    LEADER_ADOPTS_NO_ID(
            Property.MEMBER_JOINS, Bounds.of("ZZZ", Start.USED, 2, 0).with(SWITCH, SWITCH, SWITCH)) {
        @Override
        public boolean adoptsId(EnsembleId own, boolean isBlank, Applicant learner) {
            return false;
        }
    },
    ID_IS_CREATED_WITHOUT_A_VOTER(Property.MEMBER_JOINS, Bounds.of("ZMM", Start.USED, 2, 0)) {
        @Override
        public boolean createsId(EnsembleId own, Collection<ServerId> voters, Collection<ServerId> identified) {
            return AdmissionRules.createsId(own, identified, identified);
        }
    },
    VOTE_WITHOUT_AN_ID_IS_TRUSTED(
            Property.LAST_HOLDER_KEEPS_WRITES,
            Bounds.of("ZZM", Start.USED, 1, 0).with(ALONE)) {
        @Override
        public Verdict verdict(Situation s) {
            HistoryState state = s.state().isUnshared() ? HistoryState.MEMBER : s.state();
            return Verdict.of(new Situation(state, s.own(), s.isServing(), false, s.membership(), s.peers()));
        }
    },
    LEADER_WITHOUT_AN_ID_IS_NOT_COMPARED(
            Property.LOGS_MATCH, Bounds.of("ZZM", Start.QUORUM, 1, 1).with(ALONE)) {
        @Override
        public boolean mustCompare(HistoryState state, Zxid last, PeerClaim leader) {
            return false;
        }
    },
    UNRELATED_SNAPSHOT_IS_TAKEN(
            Property.LAST_HOLDER_KEEPS_WRITES,
            Bounds.of("ZZM", Start.QUORUM, 1, 1).with(ALONE)) {
        @Override
        public boolean refusesSnapshot(
                HistoryState state, Holding own, Provenance leader, BooleanSupplier isUnrelated) {
            return false;
        }
    },
    RELATED_SNAPSHOT_IS_REFUSED(
            Property.MEMBER_JOINS, Bounds.of("ZZZ", Start.USED, 1, 0).with(SWITCH, SWITCH, SWITCH)) {
        @Override
        public boolean refusesSnapshot(
                HistoryState state, Holding own, Provenance leader, BooleanSupplier isUnrelated) {
            return JoinRules.refusesSnapshot(state, own, leader, () -> true);
        }
    },

    // --- shrinking and growing ---

    ADMISSION_NEVER_ENDS(
            Property.MAJORITY_ELECTS, Bounds.of(3, Start.USED, 1, 0).with(RESIZE, RESIZE)) {
        @Override
        public Provenance recordVoters(Provenance own, SortedSet<ServerId> voters) {
            SortedSet<ServerId> all = new TreeSet<>(own.admissions().voters());
            all.addAll(voters);
            return AdmissionRules.recordVoters(own, all);
        }
    },
    ENSEMBLE_OF_ONE_FORGETS_ITS_PEERS(
            Property.MEMBER_JOINS, Bounds.of(3, Start.USED, 1, 0).with(RESIZE, RESIZE)) {
        @Override
        public IdentityFiles asMember(IdentityFiles files, LongSupplier fingerprint) {
            return replacingFork(files, fingerprint, fork -> fork.forked(fork.ensemble(), Zxid.ZERO, fork.start()));
        }
    };

    final Property violates;

    @SuppressWarnings("ImmutableEnumChecker") // a record of numbers and an enum
    final Bounds bounds;

    PlantedRuleDefect(Property violates, Bounds bounds) {
        this.violates = violates;
        this.bounds = bounds;
    }

    private static PeerClaim changed(PeerClaim c, Content content, boolean givesCopies) {
        Holding holding =
                new Holding(content, c.holding().provenance(), c.holding().end());
        return new PeerClaim(
                holding,
                c.candidate(),
                c.vote(),
                c.isSettled(),
                c.isCurrent(),
                c.callsUsNew(),
                c.needsUs(),
                givesCopies);
    }

    private static IdentityFiles replacingFork(
            IdentityFiles files, LongSupplier fingerprint, UnaryOperator<Provenance> change) {
        IdentityFiles real = StartRules.asMember(files, fingerprint);
        return real.isMarked() ? real.with(change.apply(real.provenance()), real.isCopy()) : real;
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
