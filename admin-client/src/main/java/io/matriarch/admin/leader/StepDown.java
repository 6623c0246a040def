package io.matriarch.admin.leader;

import io.matriarch.admin.leader.ControlResult.RequestOutcome;
import io.matriarch.admin.leader.RequestZnode.Stage;
import io.matriarch.candidate.internal.znode.HandoverRequest;
import io.matriarch.candidate.internal.znode.ProcessIdentity;
import io.matriarch.candidate.internal.znode.SequenceNumber;
import io.matriarch.candidate.internal.znode.ZnodeNaming;
import io.matriarch.wire.ZnodePath;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import org.apache.zookeeper.KeeperException;
import org.jspecify.annotations.Nullable;

/** Asks a leader to step down, and waits for its successor. */
final class StepDown {
    private static final int MAX_LISTED = 10;

    private final ControlSession session;
    private final ElectionState before;
    private final CandidateZnode leader;

    StepDown(ControlSession session, ElectionState before) throws RequestRefusedException {
        this.session = session;
        this.before = before;
        this.leader = RequestRefusedException.requireOperableLeader(before);
    }

    ControlResult run(@Nullable String to, Duration rest, @Nullable String expectedLeader)
            throws RequestRefusedException, KeeperException, InterruptedException {
        if (expectedLeader != null && !expectedLeader.equals(leader.name())) {
            throw RequestRefusedException.leaderChanged();
        }
        String successor = to == null ? null : resolve(to);
        if (leader.name().equals(successor)) {
            return session.result(RequestOutcome.DONE, "The leader is already " + leader.label() + ".");
        }
        checkSuccessor(successor);
        HandoverRequest handover = new HandoverRequest(
                leader.sequence(),
                successor == null ? OptionalLong.empty() : OptionalLong.of(SequenceNumber.of(successor)),
                rest);
        RequestZnode request =
                new RequestZnode(session, before.job(), before.queue().path(), handover.name());
        return request.submit(leader, stage -> follow(request, stage, successor));
    }

    private String resolve(String to) throws RequestRefusedException, KeeperException, InterruptedException {
        ElectionQueue queue = before.queue();
        for (String name : queue.names()) {
            if (to.equals(name) || to.equals(ZnodePath.childOf(queue.path(), name))) {
                return name;
            }
        }
        List<String> matches = new ArrayList<>();
        for (String name : queue.names()) {
            if (hasProcess(name, to) || session.retrying(() -> hasData(name, to))) {
                matches.add(name);
            }
        }
        if (matches.isEmpty()) {
            throw new RequestRefusedException(
                    "No candidate matches '" + to + "'. Use one of: " + choices(queue.names())
                            + ". An instance that has stepped down is not a candidate until its pause has ended or it is restarted.");
        } else if (matches.size() > 1) {
            throw new RequestRefusedException(
                    "'" + to + "' matches " + matches.size() + " candidates. Use one of: " + choices(matches) + ".");
        }
        return matches.get(0);
    }

    private static boolean hasProcess(String name, String to) {
        return ProcessIdentity.inName(name)
                .filter(process -> to.equalsIgnoreCase(process.host())
                        || to.equalsIgnoreCase(shortName(name))
                        || to.equals(process.toString()))
                .isPresent();
    }

    /** Reads one candidate at a time, because each can hold a megabyte. */
    private boolean hasData(String name, String to) throws KeeperException {
        CandidateZnode candidate = before.queue().readCandidate(session.client(), name);
        return candidate != null
                && !to.isEmpty()
                && Arrays.equals(candidate.data().toByteArray(), to.getBytes(StandardCharsets.UTF_8));
    }

    private static String shortName(String name) {
        return ProcessIdentity.inName(name)
                .map(process -> process.pid() + "@" + process.host())
                .orElse(name);
    }

    private static String choices(List<String> names) {
        List<String> shortNames =
                names.stream().map(StepDown::shortName).distinct().toList();
        List<String> unique = shortNames.size() == names.size() ? shortNames : names;
        return unique.size() <= MAX_LISTED
                ? String.join(", ", unique)
                : String.join(", ", unique.subList(0, MAX_LISTED)) + " and " + (unique.size() - MAX_LISTED) + " more";
    }

    private void checkSuccessor(@Nullable String successor) throws RequestRefusedException {
        ElectionQueue queue = before.queue();
        String next = queue.next()
                .orElseThrow(() -> new RequestRefusedException(
                        "The leader, " + leader.label() + ", is the only candidate. Start another instance first."));
        String chosen = successor == null ? next : successor;
        int priority = ZnodeNaming.priorityOf(chosen);
        if (ZnodeNaming.priorityOf(next) > priority) {
            throw new RequestRefusedException("The successor has priority " + priority + " and would yield to "
                    + queue.labelOf(next) + ", which has priority " + ZnodeNaming.priorityOf(next)
                    + ". Choose that candidate, or stop it first.");
        }
        if (before.job() == null && leader.priority() > priority) {
            session.warn("If the successor is preemptible, " + leader.label()
                    + " leads again when it rejoins: its priority is higher.");
        }
    }

    private ControlResult follow(RequestZnode request, Stage submitted, @Nullable String successor)
            throws KeeperException, InterruptedException {
        Stage stage = submitted == Stage.STORED
                ? request.awaitAcceptance(
                        () -> session.stat(leader.path()).isEmpty(), "Waiting for the leader to accept the request.")
                : submitted;
        while (true) {
            ElectionState now = session.read();
            CandidateZnode first = now.queue().leader();
            if (first != null && first.name().equals(leader.name())) {
                if (stage == Stage.WITHDRAWN) {
                    return request.unfinished(
                            stage,
                            "The leader, " + leader.label()
                                    + ", may be unresponsive, draining after an earlier request, or not allowed to delete the request."
                                    + runInProgress());
                } else if (!session.awaitPoll("Waiting for the leader to drain.")) {
                    return request.unfinished(
                            stage,
                            "The leader, " + leader.label() + ", is still draining and will then step down."
                                    + runInProgress());
                }
            } else if (first != null && hasTakenOver(first, now)) {
                return succeeded(first, successor);
            } else if (!session.awaitPoll("Waiting for the successor to take over.")) {
                // A leader that has died never accepted the request.
                boolean isAccepted = stage == Stage.ACCEPTED;
                return session.result(
                        isAccepted ? RequestOutcome.ACCEPTED : RequestOutcome.UNKNOWN,
                        (isAccepted ? "The leader stepped down, but " : "The leader has left the election, but ")
                                + (first == null
                                        ? "no candidate is left."
                                        : first.label() + " has not confirmed that it leads."));
            }
        }
    }

    private String runInProgress() throws KeeperException, InterruptedException {
        JobState job = before.job();
        return job == null
                ? ""
                : session.history(job).inProgress().map(text -> " " + text).orElse("");
    }

    /** The first candidate may be frozen, or about to yield to a higher priority. Its record is the proof, where one can be expected. */
    private boolean hasTakenOver(CandidateZnode first, ElectionState now) {
        boolean isRecordExpected =
                before.leaderSince() != null && first.process().isPresent();
        boolean isOutranked = now.queue().next().map(ZnodeNaming::priorityOf).orElse(0) > first.priority();
        return now.leaderSince() != null || (!isRecordExpected && !isOutranked);
    }

    private ControlResult succeeded(CandidateZnode first, @Nullable String successor) {
        boolean isBack = first.stat().getEphemeralOwner() == leader.stat().getEphemeralOwner()
                && !before.queue().names().contains(first.name());
        if (isBack) {
            return session.result(
                    RequestOutcome.OTHER_LEADER,
                    "The leader, " + leader.label() + ", stepped down but was elected again.");
        }
        String moved = "The leadership moved from " + leader.label() + " to " + first.label();
        return successor == null || successor.equals(first.name())
                ? session.result(RequestOutcome.DONE, moved + ".")
                : session.result(
                        RequestOutcome.OTHER_LEADER,
                        moved + ", not to " + before.queue().labelOf(successor) + ".");
    }
}
