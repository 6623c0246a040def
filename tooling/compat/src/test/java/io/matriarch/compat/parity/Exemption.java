package io.matriarch.compat.parity;

import io.matriarch.compat.parity.ParityComparison.Attempt;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rows of docs/reference/compatibility.md in which Matriarch does not serve because ZooKeeper's behavior would lose data. A row applies
 * only if a server logged its message in that trial, and it never excuses lost writes, stale reads or resources.
 */
enum Exemption {
    /** Excuses no more downtime than the row's condition lasted, and the sessions that expire in such a time. */
    EMPTY_VOTER("empty-voter", "does not vote (until it has heard from|while a voter)|An empty server counts only"),
    /** Applies only if ZooKeeper did discard acknowledged writes. */
    DIFFERENT_DATA("different-data", "belongs to another ensemble"),
    /** Applies only to a reconfiguration during a slow disk, and excuses no more than the fsyncs that ZooKeeper omits. */
    MEMBERSHIP_FSYNCS("membership-fsyncs", "configuration 0x\\p{XDigit}+ (adds|removes|changes)"),
    /** Excuses only missing reads, for no longer than a ZooKeeper leader answered them without accepting a write. */
    CUT_OFF_SERVER("cut-off-server", "no quorum of servers has answered heartbeats|support another server or are down");

    /** Three of the configuration's directory, and two of the admissions. */
    private static final int ADDITIONAL_FSYNCS = 5;

    /** A client that hears nothing for two thirds of its 10 s session timeout gives up its connection. */
    private static final double SESSION_AT_RISK_SECONDS = 6;

    private final String row;
    private final Pattern message;

    Exemption(String row, String message) {
        this.row = row;
        this.message = Pattern.compile(message);
    }

    String row() {
        return row;
    }

    static Set<Exemption> loggedIn(String log) {
        return Stream.of(values())
                .filter(row -> row.message.matcher(log).find())
                .collect(Collectors.toSet());
    }

    /** Returns the row that explains why the outcome is worse in this attempt, if any. */
    static Optional<Exemption> find(UserOutcome outcome, Attempt attempt) {
        return Stream.of(values())
                .filter(row -> attempt.candidate().evidence().logged().contains(row) && row.excuses(outcome, attempt))
                .findFirst();
    }

    private boolean excuses(UserOutcome outcome, Attempt attempt) {
        double seconds = attempt.candidate().evidence().emptyVoterSeconds();
        return switch (this) {
            case EMPTY_VOTER ->
                outcome.isDowntime()
                        ? attempt.worstPair(outcome).excess(outcome) <= seconds
                        : outcome == UserOutcome.LOST_SESSIONS && seconds >= SESSION_AT_RISK_SECONDS;
            case DIFFERENT_DATA ->
                attempt.reference().value(UserOutcome.LOST_WRITES) > 0
                        && (outcome.isDowntime()
                                || Set.of(UserOutcome.NO_RECOVERY, UserOutcome.UNFINISHED, UserOutcome.LOST_SESSIONS)
                                        .contains(outcome));
            case MEMBERSHIP_FSYNCS ->
                outcome.isDowntime()
                        && attempt.worstPair(outcome).excess(outcome)
                                <= ADDITIONAL_FSYNCS * fsyncSecondsInReconfigurations(attempt.candidate());
            case CUT_OFF_SERVER ->
                (outcome == UserOutcome.NO_READS || outcome == UserOutcome.NO_READS_AT_LEADER)
                        && attempt.worstPair(outcome).excess(outcome) <= readSecondsWithoutQuorum(attempt.reference());
        };
    }

    /** Returns the time without writes between the closing of Matriarch's connections and the end of ZooKeeper's syncLimit. */
    private static double readSecondsWithoutQuorum(TrialResult trial) {
        int syncMillis = Topology.SYNC_LIMIT
                * EventSequence.parse(trial.sequence()).topology().tickMillis();
        double seconds = Math.min(syncMillis / 1000.0, trial.value(UserOutcome.NO_WRITES));
        return seconds - ClientSession.TIMEOUT_MILLIS / 3000.0;
    }

    /** Returns the sum of the disk delays that overlap with a reconfiguration. */
    private static double fsyncSecondsInReconfigurations(TrialResult trial) {
        EventSequence sequence = EventSequence.parse(trial.sequence());
        Set<EventKind> changes = sequence.topology().isDynamic() ? Set.of(EventKind.GROW, EventKind.SHRINK) : Set.of();
        return sequence.steps().stream()
                .filter(step -> step.stream().anyMatch(event -> changes.contains(event.kind())))
                .flatMap(List::stream)
                .filter(event -> event.kind() == EventKind.SLOW_DISK)
                .mapToDouble(event -> event.number(EventParameter.MILLIS) / 1000.0)
                .sum();
    }
}
