package io.matriarch.admin.restart;

import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.discovery.ServerReport;
import io.matriarch.admin.report.Outcome;
import io.matriarch.server.client.PeerAnswer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Restarts the servers one at a time. A server is stopped only if the others form a quorum and the previous server has caught up with the
 * leader. Any failure aborts the restart and leaves the remaining servers running.
 */
public final class RollingRestart {
    /** The prefixes of the responses to the four-letter word {@code lead}. */
    private static final String DONE = "done: ";

    private static final String REFUSED = "refused: ";

    /**
     * Compat: a server's first session ID is its start time in milliseconds, shifted left by 16 bits, and later IDs count up. This step
     * equals 64 ms, less than any restart takes, or four million sessions.
     */
    private static final long RESTART_SESSION_ID_STEP = 64L << 16;

    private final Operations operations;
    private final Consumer<String> steps;

    /** The external operations that a rolling restart needs. */
    public interface Operations {
        /** Queries the current state of the ensemble. */
        EnsembleReport query();

        /** Restarts a server and returns the exit status of the restart command. */
        int restart(ServerReport server) throws IOException, InterruptedException;

        /** Requests a leadership transfer from {@code leader} to {@code next}, and returns the response. */
        String handOver(ServerReport leader, ServerReport next) throws IOException;

        /**
         * Queries the ensemble until {@code isDone} or the deadline of this wait. Returns the last report; null if no query has completed.
         * An earlier report cannot replace it, because it may show a server that has since stopped.
         */
        @Nullable
        EnsembleReport poll(Predicate<EnsembleReport> isDone) throws InterruptedException;
    }

    /** {@code steps} receives a description of each step. */
    public RollingRestart(Operations operations, Consumer<String> steps) {
        this.operations = operations;
        this.steps = steps;
    }

    /** Executes the plan. The last step states the outcome, which is unknown if a restart could not be confirmed. */
    public Outcome run(RestartPlan plan) throws IOException, InterruptedException {
        List<Long> unconfirmed = new ArrayList<>();
        int count = 0;
        for (long sid : plan.order()) {
            Outcome step = attempt(sid);
            if (step == Outcome.UNKNOWN) {
                unconfirmed.add(sid);
            } else if (step != Outcome.DONE) {
                return finish(
                        count == 0 ? step : Outcome.PARTLY_DONE,
                        "aborted at server " + sid + ", after " + count + " of "
                                + plan.order().size() + " servers; no more servers will be restarted");
            }
            count++;
        }
        return unconfirmed.isEmpty()
                ? finish(Outcome.DONE, count + " servers were restarted")
                : finish(
                        Outcome.UNKNOWN,
                        "each restart command succeeded and all servers are serving, but the restart of the servers "
                                + unconfirmed
                                + " is not confirmed, because they opened no session or were not read before it");
    }

    private Outcome finish(Outcome outcome, String text) {
        steps.accept(outcome.words() + ": " + text);
        return outcome;
    }

    /** Restarts one server when that is safe, with a command whose success proves a restart. Returns whether the server has rejoined. */
    public boolean restart(long sid) throws IOException, InterruptedException {
        Outcome outcome = attempt(sid);
        return outcome == Outcome.DONE || outcome == Outcome.UNKNOWN;
    }

    /** Partly done means that the command has run, and unknown that the server is serving but may be the same process. */
    private Outcome attempt(long sid) throws IOException, InterruptedException {
        EnsembleReport before = awaitSafe(sid);
        if (before != null && Objects.requireNonNull(before.server(sid)).isLeading()) {
            handOver(before, Objects.requireNonNull(before.server(sid)));
            // A transfer takes time, and can leave the ensemble without a leader or a voter.
            before = awaitSafe(sid);
        }
        if (before == null) {
            return Outcome.NOT_DONE;
        }
        ServerReport server = Objects.requireNonNull(before.server(sid));
        steps.accept("restarting server " + sid + " at " + server.address());
        int exit = operations.restart(server);
        if (exit != 0) {
            steps.accept("the restart of server " + sid + " failed with exit status " + exit);
            return Outcome.PARTLY_DONE;
        }
        return awaitReturn(server);
    }

    /** Returns a current report in which the server is safe to stop, or null after the deadline. */
    private @Nullable EnsembleReport awaitSafe(long sid) throws InterruptedException {
        EnsembleReport now = operations.query();
        if (now.server(sid) != null && !isSafe(now, sid)) {
            steps.accept("waiting until server " + sid + " is safe to stop: " + reason(now, sid));
            now = Objects.requireNonNullElse(operations.poll(report -> isSafe(report, sid)), now);
        }
        if (isSafe(now, sid)) {
            return now;
        }
        steps.accept("server " + sid + " is not safe to stop: " + reason(now, sid));
        return null;
    }

    private static String reason(EnsembleReport report, long sid) {
        ServerReport server = report.server(sid);
        return server == null
                ? "it was not found"
                : SafeToStop.of(report, server).reason();
    }

    private static boolean isSafe(EnsembleReport report, long sid) {
        ServerReport server = report.server(sid);
        return server != null && SafeToStop.of(report, server).isSafe();
    }

    /**
     * Tries to transfer leadership, starting with the server that has the newest history. The leader may refuse a target, for example one
     * that it does not yet know as a member. It is safe to continue if all are refused, because a Matriarch leader transfers leadership
     * when it shuts down.
     */
    private void handOver(EnsembleReport before, ServerReport leader) throws IOException, InterruptedException {
        List<ServerReport> successors = before.servingVotersWithout(leader).stream()
                .filter(server -> server.standing() != null)
                .sorted(Comparator.comparing(ServerReport::zxid)
                        .thenComparing(ServerReport.BY_VOTE)
                        .reversed())
                .toList();
        if (successors.isEmpty() || leader.standing() == null) {
            steps.accept(leader.name()
                    + " cannot transfer leadership, which requires two Matriarch servers: clients will wait"
                    + " for an election");
            return;
        }
        for (ServerReport next : successors) {
            String answer = operations.handOver(leader, next);
            steps.accept(leader.name() + " was asked to transfer leadership: " + answer);
            if (answer.startsWith(DONE)) {
                awaitTransfer(leader);
                return;
            } else if (!answer.startsWith(REFUSED)) {
                return;
            }
        }
    }

    private void awaitTransfer(ServerReport leader) throws InterruptedException {
        EnsembleReport _ = operations.poll(report -> report.leader() != null
                && !Objects.equals(report.leader().sid(), leader.sid())
                && isSafe(report, Objects.requireNonNull(leader.sid())));
    }

    private Outcome awaitReturn(ServerReport before) throws InterruptedException {
        long sid = Objects.requireNonNull(before.sid());
        EnsembleReport after = operations.poll(report -> isBackIn(report, before));
        if (after == null) {
            steps.accept("server " + sid + " did not rejoin: it or another server does not respond");
            return Outcome.PARTLY_DONE;
        } else if (isBackIn(after, before)) {
            ServerReport server = Objects.requireNonNull(after.server(sid));
            steps.accept(
                    "server " + sid + " is serving again in epoch " + server.epoch() + " at zxid " + server.zxid());
            String disagreement = after.disagreement(server);
            if (disagreement != null) {
                steps.accept(disagreement);
            }
            return restartOf(before, server);
        }
        steps.accept("server " + sid + " did not rejoin: " + whyNotBack(after, before));
        return Outcome.PARTLY_DONE;
    }

    private static String whyNotBack(EnsembleReport report, ServerReport before) {
        ServerReport server = report.server(Objects.requireNonNull(before.sid()));
        if (server == null || server.failure() != null) {
            return "it does not respond";
        } else if (server.isStandalone()) {
            return "it runs standalone";
        } else if (restartOf(before, server) == Outcome.NOT_DONE) {
            return "it was not restarted: the same process is still running";
        }
        return server.isServing()
                ? Objects.requireNonNullElse(report.describeRivalLeader(), "it lags behind the leader")
                : "it is not serving clients";
    }

    private static boolean isBackIn(EnsembleReport report, ServerReport before) {
        ServerReport server = report.server(Objects.requireNonNull(before.sid()));
        ServerReport leader = report.soleLeader();
        return server != null
                && leader != null
                && server.isServing()
                && !server.isStandalone()
                && restartOf(before, server) != Outcome.NOT_DONE
                && SafeToStop.lag(leader, server) <= SafeToStop.MAX_LAG;
    }

    /** Checks that {@code server} is another process than {@code before}. ZooKeeper shows its start time only in session IDs. */
    private static Outcome restartOf(ServerReport before, ServerReport server) {
        PeerAnswer now = server.standing();
        PeerAnswer then = before.standing();
        if (now != null && then != null) {
            return Outcome.of(now.startedMicros() != then.startedMicros());
        } else if (!before.isServing()) {
            // Only a refused connection shows that the process was gone.
            return before.failure() != null && !before.isUnreadable() ? Outcome.DONE : Outcome.UNKNOWN;
        } else if (!before.version().equals(server.version())) {
            return Outcome.DONE;
        }
        long earlier = before.view().sessionId();
        long later = server.view().sessionId();
        if (earlier == 0 || later == 0) {
            // Only a restart changes the whitelist.
            return now != null || then != null ? Outcome.DONE : Outcome.UNKNOWN;
        }
        return Outcome.of(later < earlier || later - earlier >= RESTART_SESSION_ID_STEP);
    }
}
