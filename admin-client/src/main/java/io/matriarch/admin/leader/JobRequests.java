package io.matriarch.admin.leader;

import io.matriarch.admin.leader.ControlResult.RequestOutcome;
import io.matriarch.admin.leader.RequestZnode.Stage;
import io.matriarch.candidate.JobRun;
import io.matriarch.candidate.internal.znode.JobControl;
import io.matriarch.wire.ZnodePath;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;

/** Runs, pauses and resumes a scheduled job. */
final class JobRequests {

    private final ControlSession session;
    private final ElectionState before;
    private final JobState job;

    JobRequests(ControlSession session, ElectionState before) throws RequestRefusedException {
        JobState found = before.job();
        if (found == null) {
            throw new RequestRefusedException("There is no scheduled job at " + session.path() + ".");
        }
        this.session = session;
        this.before = before;
        this.job = found;
    }

    ControlResult run() throws RequestRefusedException, KeeperException, InterruptedException {
        CandidateZnode leader = RequestRefusedException.requireOperableLeader(before);
        RunHistory earlier = session.history(job);
        String problem = earlier.problem();
        if (problem != null) {
            throw new RequestRefusedException(problem);
        }
        RequestZnode request = new RequestZnode(session, job, job.path(), JobControl.RUN_NOW);
        return request.submit(leader, stage -> follow(request, stage, earlier));
    }

    private ControlResult follow(RequestZnode request, Stage submitted, RunHistory earlier)
            throws KeeperException, InterruptedException {
        String status = earlier.inProgress()
                .map(run -> "Waiting for another run to end. " + run)
                .orElse("Waiting for the leader to accept the request.");
        // The request stays valid for a new leader.
        Stage stage = submitted == Stage.STORED ? request.awaitAcceptance(() -> false, status) : submitted;
        if (stage == Stage.WITHDRAWN) {
            return request.unfinished(stage, whyNotAccepted());
        }
        Set<Instant> known = earlier.runs().stream().map(JobRun::due).collect(Collectors.toSet());
        do {
            RunHistory history = session.history(job);
            for (JobRun run : history.runs()) {
                if (run.isManual() && !known.contains(run.due())) {
                    String ended =
                            run.outcome() == JobRun.Outcome.RUNNING ? "" : " Outcome: " + history.outcome(run) + ".";
                    return session.result(
                            RequestOutcome.DONE,
                            "A manual run of " + job.path() + " started in " + run.instanceName() + "." + ended);
                }
            }
        } while (session.awaitPoll("Waiting for the run to start."));
        return request.unfinished(
                stage, "The leader has not recorded the run yet. Check the job's runs before you try again.");
    }

    private String whyNotAccepted() throws KeeperException, InterruptedException {
        try {
            CandidateZnode leader = RequestRefusedException.requireOperableLeader(session.read());
            return session.history(job)
                    .inProgress()
                    .orElse("The leader, " + leader.label()
                            + ", may be unresponsive, or not allowed to delete the request.");
        } catch (RequestRefusedException e) {
            return String.valueOf(e.getMessage());
        }
    }

    ControlResult pause() throws RequestRefusedException, KeeperException, InterruptedException {
        List<Op> ops = new ArrayList<>();
        if (before.queue().leader() != null && before.stuckSince() == null) {
            ops.add(Op.check(
                    RequestRefusedException.requireOperableLeader(before).path(), -1));
        }
        ops.add(Op.create(pausedPath(), new byte[0], Ids.READ_ACL_UNSAFE, CreateMode.PERSISTENT));

        String running = session.history(job)
                .inProgress()
                .map(text -> " " + text + " It is not interrupted.")
                .orElse("");
        return write(ops, true, (job.pausedSince() == null ? " is paused." : " was already paused.") + running);
    }

    /** Works with any leader, so that a pause can always be lifted. */
    ControlResult resume() throws RequestRefusedException, KeeperException, InterruptedException {
        if (job.pausedSince() != null && before.queue().leader() == null) {
            session.warn(
                    "The job has no instances. The times since the last one stopped count as missed, and may still run.");
        }
        return write(
                List.of(Op.delete(pausedPath(), -1)),
                false,
                job.pausedSince() == null ? " was not paused." : " continues at its next scheduled time.");
    }

    private String pausedPath() {
        return ZnodePath.childOf(job.path(), JobControl.PAUSED);
    }

    private ControlResult write(List<Op> ops, boolean isPausing, String state)
            throws RequestRefusedException, KeeperException, InterruptedException {
        try {
            if (!session.retrying(() -> reaches(ops, isPausing))) {
                throw RequestRefusedException.leaderChanged();
            }
            return session.result(RequestOutcome.DONE, "The job at " + job.path() + state);
        } catch (KeeperException e) {
            if (!ControlSession.isReplyLost(e)) {
                throw KeeperException.create(e.code(), pausedPath());
            }
            return session.result(
                    RequestOutcome.UNKNOWN, "The connection was lost, so the job may or may not be paused. Try again.");
        }
    }

    private boolean reaches(List<Op> ops, boolean isPausing) throws KeeperException, InterruptedException {
        try {
            session.client().multi(ops);
            return true;
        } catch (KeeperException.NoNodeException | KeeperException.NodeExistsException e) {
            return !isPausing || session.stat(pausedPath()).isPresent();
        }
    }
}
