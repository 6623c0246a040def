package io.matriarch.compat.parity;

import static io.matriarch.compat.parity.UserOutcome.LOST_SESSIONS;
import static io.matriarch.compat.parity.UserOutcome.LOST_WRITES;
import static io.matriarch.compat.parity.UserOutcome.NO_READS;
import static io.matriarch.compat.parity.UserOutcome.NO_READS_AT_LEADER;
import static io.matriarch.compat.parity.UserOutcome.NO_READS_AT_OTHERS;
import static io.matriarch.compat.parity.UserOutcome.NO_RECOVERY;
import static io.matriarch.compat.parity.UserOutcome.NO_WRITES;
import static io.matriarch.compat.parity.UserOutcome.NO_WRITES_AT_LEADER;
import static io.matriarch.compat.parity.UserOutcome.NO_WRITES_AT_OTHERS;
import static io.matriarch.compat.parity.UserOutcome.UNFINISHED;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The rows of docs/reference/compatibility.md in which Matriarch does not serve because ZooKeeper's behavior is unsafe.
 *
 * <p>A row is decided for each step, from the sequence and ZooKeeper's result. Nothing that Matriarch did or logged is an input, because a
 * guard that acts wrongly would then excuse itself. No row excuses lost writes, stale reads or resources.
 */
enum Exemption {
    /** A voter has lost its disk, and is a quorum together with missing voters. Excuses the time until those return. */
    EMPTY_VOTER("empty-voter"),
    /** ZooKeeper discarded acknowledged writes, and a disk from before that loss is in the ensemble. Excuses any loss of service. */
    DIFFERENT_DATA("different-data"),
    /** A reconfiguration meets a slow disk. Excuses the fsyncs that ZooKeeper omits, for the writes that need that disk. */
    MEMBERSHIP_FSYNCS("membership-fsyncs"),
    /** A server has no quorum. Excuses missing reads for as long as ZooKeeper answered reads there without accepting a write. */
    CUT_OFF_SERVER("cut-off-server"),
    /** A burst fills the links that the leader needs for a quorum. Excuses its missing reads until the burst has passed. */
    SATURATED_QUORUM("saturated-quorum");

    private static final double UNLIMITED = Double.POSITIVE_INFINITY;

    /** Three of the configuration's directory, and two of the admissions. */
    private static final int ADDITIONAL_FSYNCS = 5;

    private static final double START_SECONDS = ServerHost.STARTUP_ALLOWANCE.toSeconds();

    private static final Map<UserOutcome, UserOutcome> WRITES_AT_SAME_SERVERS = Map.of(
            NO_READS, NO_WRITES, NO_READS_AT_LEADER, NO_WRITES_AT_LEADER, NO_READS_AT_OTHERS, NO_WRITES_AT_OTHERS);

    private final String row;

    Exemption(String row) {
        this.row = row;
    }

    String row() {
        return row;
    }

    /** Returns how much of the outcome this row excuses in the step with this index, in the outcome's unit. */
    double allowance(UserOutcome outcome, TrialResult zooKeeper, int index) {
        StepConditions step =
                StepConditions.of(EventSequence.parse(zooKeeper.sequence())).get(index);
        return switch (this) {
            case EMPTY_VOTER -> emptyVoter(outcome, step, zooKeeper.value(outcome, index));
            case DIFFERENT_DATA ->
                (outcome.isDowntime()
                                        || Set.of(NO_RECOVERY, UNFINISHED, LOST_SESSIONS)
                                                .contains(outcome))
                                && zooKeeper.value(LOST_WRITES) > 0
                                && canLeaveTwoHistories(step)
                        ? UNLIMITED
                        : 0;
            case MEMBERSHIP_FSYNCS -> outcome.isDowntime() ? membershipFsyncs(outcome, step) : 0;
            case CUT_OFF_SERVER -> cutOffServer(outcome, step, zooKeeper, index);
            case SATURATED_QUORUM -> outcome == NO_READS_AT_LEADER ? step.saturatedSeconds() : 0;
        };
    }

    private static double emptyVoter(UserOutcome outcome, StepConditions step, double zooKeeperSeconds) {
        double outage = secondsWithoutWitness(step);
        if (outcome == LOST_SESSIONS) {
            return outage * 1000 >= ClientSession.TIMEOUT_MILLIS ? UNLIMITED : 0;
        }
        // From the restart that completes a quorum of empty servers, each restart takes a voter away.
        int restarts = step.outrunsSynchronization() ? step.voters() - step.quorum() + 1 : 0;
        return outcome.isDowntime() ? Math.max(0, outage - zooKeeperSeconds) + restarts * START_SECONDS : 0;
    }

    /** Returns the time for which the empty voters and at least one missing voter are a quorum. */
    private static double secondsWithoutWitness(StepConditions step) {
        int empty = step.outrunsSynchronization()
                ? step.voters()
                : step.replacedDisks().size() + (step.rollsOntoNewDisks() ? 1 : 0);
        List<OperatorEvent> missing = outagesWithData(step);
        int needed = Math.max(1, step.quorum() - empty);
        if (empty == 0 || missing.size() < needed) {
            return 0;
        }
        OperatorEvent firstToEnd = missing.get(needed - 1);
        boolean restarts = firstToEnd.kind() == EventKind.KILL || firstToEnd.kind() == EventKind.STOP;
        return firstToEnd.number(EventParameter.FOR) + (restarts ? START_SECONDS : 0);
    }

    private static List<OperatorEvent> outagesWithData(StepConditions step) {
        return step.outages().stream()
                .filter(outage -> !step.replacedDisks().contains(StepConditions.role(outage)))
                .toList();
    }

    /** A rollout replaces every member's disk, so only a server that was removed before it still has the former data. */
    private static boolean canLeaveTwoHistories(StepConditions step) {
        int empty = step.replacedDisks().size();
        boolean foundsAnother = empty >= step.quorum()
                && empty < step.voters()
                && empty + outagesWithData(step).size() == step.voters();
        return foundsAnother
                || (step.addsOldDisk()
                        && step.earlier().stream()
                                .dropWhile(earlier -> earlier.votersAfter() >= earlier.voters())
                                .anyMatch(StepConditions::outrunsSynchronization));
    }

    private static double membershipFsyncs(UserOutcome outcome, StepConditions step) {
        if (!step.topology().isDynamic() || step.votersAfter() == step.voters()) {
            return 0;
        }
        // The election after a leader's removal also interrupts reads.
        boolean elects = step.atVoters(EventKind.SHRINK).anyMatch(Exemption::isAtLeader);
        if (WRITES_AT_SAME_SERVERS.containsKey(outcome) && !elects) {
            return 0;
        }
        boolean needsEveryDisk = Math.min(step.voters(), step.votersAfter()) == 2;
        return step.atVoters(EventKind.SLOW_DISK)
                .filter(disk -> needsEveryDisk || elects || isAtLeader(disk) || outcome == NO_WRITES_AT_OTHERS)
                .mapToDouble(disk -> ADDITIONAL_FSYNCS * disk.number(EventParameter.MILLIS) / 1000.0)
                .max()
                .orElse(0);
    }

    private static double cutOffServer(UserOutcome outcome, StepConditions step, TrialResult zooKeeper, int index) {
        UserOutcome writes = WRITES_AT_SAME_SERVERS.get(outcome);
        boolean hasNoQuorum = step.losesQuorum() || (outcome == NO_READS_AT_LEADER && step.isLeaderCutOff());
        // ZooKeeper notices closed connections within a tick, and then stops serving too.
        if (writes == null || !hasNoQuorum || !step.hasSilentOutage()) {
            return 0;
        }
        double readOnlySeconds = zooKeeper.value(writes, index) - zooKeeper.value(outcome, index);
        double syncSeconds = Topology.SYNC_LIMIT * step.topology().tickMillis() / 1000.0;
        return Math.max(0, Math.min(syncSeconds, readOnlySeconds));
    }

    private static boolean isAtLeader(OperatorEvent event) {
        return StepConditions.role(event).equals("leader");
    }
}
