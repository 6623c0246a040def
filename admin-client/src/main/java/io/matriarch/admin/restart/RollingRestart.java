package io.matriarch.admin.restart;

import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.discovery.ServerReport;
import io.matriarch.server.client.PeerAnswer;
import java.io.IOException;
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

    /** Executes the plan. Returns false if the restart was aborted. */
    public boolean run(RestartPlan plan) throws IOException, InterruptedException {
        for (long sid : plan.order()) {
            if (!restart(sid)) {
                steps.accept("aborted: no more servers will be restarted");
                return false;
            }
        }
        steps.accept("done: " + plan.order().size() + " servers were restarted");
        return true;
    }

    /** Restarts one server when that is safe. Returns false if it was not restarted, or has not rejoined. */
    public boolean restart(long sid) throws IOException, InterruptedException {
        EnsembleReport before = operations.query();
        if (before.server(sid) != null && !isSafe(before, sid)) {
            steps.accept("waiting until server " + sid + " is safe to stop: "
                    + SafeToStop.of(before, Objects.requireNonNull(before.server(sid)))
                            .reason());
            before = Objects.requireNonNullElse(operations.poll(report -> isSafe(report, sid)), before);
        }
        ServerReport server = before.server(sid);
        if (server == null || !isSafe(before, sid)) {
            steps.accept("server " + sid + " is not safe to stop: "
                    + (server == null
                            ? "it was not found"
                            : SafeToStop.of(before, server).reason()));
            return false;
        }
        if (server.isLeading()) {
            server = Objects.requireNonNullElse(handOver(before, server).server(sid), server);
        }
        steps.accept("restarting server " + sid + " at " + server.address());
        int exit = operations.restart(server);
        if (exit != 0) {
            steps.accept("the restart of server " + sid + " failed with exit status " + exit);
            return false;
        }
        return isBack(server);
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
    private EnsembleReport handOver(EnsembleReport before, ServerReport leader)
            throws IOException, InterruptedException {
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
            return before;
        }
        for (ServerReport next : successors) {
            String answer = operations.handOver(leader, next);
            steps.accept(leader.name() + " was asked to transfer leadership: " + answer);
            if (answer.startsWith(DONE)) {
                return Objects.requireNonNullElse(awaitTransfer(leader), before);
            } else if (!answer.startsWith(REFUSED)) {
                return before;
            }
        }
        return before;
    }

    private @Nullable EnsembleReport awaitTransfer(ServerReport leader) throws InterruptedException {
        return operations.poll(report -> report.leader() != null
                && !Objects.equals(report.leader().sid(), leader.sid())
                && isSafe(report, Objects.requireNonNull(leader.sid())));
    }

    private boolean isBack(ServerReport before) throws InterruptedException {
        long sid = Objects.requireNonNull(before.sid());
        EnsembleReport after = operations.poll(report -> isBackIn(report, before));
        if (after == null) {
            steps.accept("server " + sid + " did not rejoin: it or another server does not respond");
            return false;
        } else if (isBackIn(after, before)) {
            ServerReport server = Objects.requireNonNull(after.server(sid));
            steps.accept(
                    "server " + sid + " is serving again in epoch " + server.epoch() + " at zxid " + server.zxid());
            return true;
        }
        ServerReport server = after.server(sid);
        String why = server == null || server.failure() != null
                ? "it does not respond"
                : isSameProcess(server, before)
                        ? "it was not restarted: the same process is still running"
                        : server.isServing() ? "it lags behind the leader" : "it is not serving clients";
        steps.accept("server " + sid + " did not rejoin: " + why);
        return false;
    }

    private static boolean isBackIn(EnsembleReport report, ServerReport before) {
        ServerReport server = report.server(Objects.requireNonNull(before.sid()));
        ServerReport leader = report.leader();
        return server != null
                && leader != null
                && server.isServing()
                && !isSameProcess(server, before)
                && SafeToStop.lag(leader, server) <= SafeToStop.MAX_LAG;
    }

    /** ZooKeeper servers do not report their start time. For them, a successful restart command is trusted. */
    private static boolean isSameProcess(ServerReport server, ServerReport before) {
        PeerAnswer now = server.standing();
        PeerAnswer then = before.standing();
        return now != null && then != null && now.startedMicros() == then.startedMicros();
    }
}
