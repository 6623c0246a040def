package io.matriarch.core.election;

import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.Now;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.wire.ServerId;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Tracks which candidates, including this server, can be joined if they are elected. */
public final class Reachability {
    private final ServerId self;
    private final EffectSink out;
    private final ExcludedCandidates passedOver;
    /** The reason why this server cannot listen on its quorum port; null if it can. */
    private @Nullable String portProblem;

    private boolean isOutdone;

    public Reachability(ServerId self, EffectSink out) {
        this.self = self;
        this.out = out;
        this.passedOver = new ExcludedCandidates(self);
    }

    /**
     * Records that an elected server could not be joined for {@code triedMillis}. The server is excluded once the total reaches {@code
     * limitMillis}.
     */
    public void triedToJoin(Now now, ServerId leader, long triedMillis, long limitMillis, String why) {
        if (passedOver.tried(leader, triedMillis, limitMillis)) {
            passOver(now, leader, triedMillis, why);
        }
    }

    /** Excludes this server for some rounds, because it was elected and no quorum joined it in time. */
    public void wasNotJoined(Now now, long waitedMillis) {
        passOver(now, self, waitedMillis, "");
    }

    /** Records that {@code leader} is reachable: this server joined it, or is that leader and has a quorum. */
    public void joined(ServerId leader) {
        passedOver.forget(leader);
    }

    /**
     * Excludes this server, because it was elected although another server has a newer history. It then also accepts candidates whose votes
     * look older than its own.
     */
    public void isOutdone(Now now) {
        passedOver.add(now, self);
        isOutdone = true;
    }

    private void passOver(Now now, ServerId leader, long triedMillis, String problem) {
        int rounds = passedOver.add(now, leader);
        int failures = passedOver.failures(leader);
        out.trace(
                leader.equals(self)
                        ? new TraceEvent.LeaderNotFollowed(triedMillis, failures, rounds)
                        : new TraceEvent.LeaderUnreachable(leader, triedMillis, problem, failures, rounds));
    }

    /** Records the result of a quorum port check. Returns whether the port's availability changed. */
    public boolean portChecked(@Nullable String problem) {
        if (Objects.equals(problem, portProblem)) {
            return false;
        }
        boolean isNews = problem == null || portProblem == null;
        portProblem = problem;
        if (isNews) {
            out.trace(new TraceEvent.CandidacyChanged(problem == null, problem == null ? "" : problem));
        }
        return isNews;
    }

    /** Whether this server believes that followers could connect to it. */
    boolean canBeFollowed() {
        return portProblem == null;
    }

    /** Whether, since the last leader was found, a server turned out to have a newer history than its vote showed. */
    boolean wasOutdone() {
        return isOutdone;
    }

    /** Called when a leader was found, which may be this server. */
    public void leaderFound() {
        isOutdone = false;
        passedOver.leaderFound();
    }

    /** The candidates that were elected but could not be joined. */
    public ExcludedCandidates passedOver() {
        return passedOver;
    }
}
