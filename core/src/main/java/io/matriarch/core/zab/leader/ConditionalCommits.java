package io.matriarch.core.zab.leader;

import io.matriarch.core.port.Now;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.zab.Limits;
import io.matriarch.core.zab.log.History;
import io.matriarch.core.zab.role.Capabilities;
import io.matriarch.core.zab.role.RoleExit;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.quorum.PacketType;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Lets a follower apply a proposal as soon as its own fsync completes a quorum (ZAB-R40, ADR 20). Such a proposal may be committed without
 * the leader knowing it, so no synchronization may remove it from a follower's disk. Nothing is sent unless the option is on.
 */
final class ConditionalCommits {
    private final ZabContext zab;
    private final History history;
    private final LearnerLinks links;

    /** For each follower that has disconnected, the last conditional commit that may depend on its disk. Removed once committed. */
    private final Map<ServerId, Zxid> reliedOn = new TreeMap<>();

    private Zxid highestSent = Zxid.NONE;

    /** When the leader started to hold a follower; null while it holds none. */
    private @Nullable Now heldSince;

    ConditionalCommits(ZabContext zab, LearnerLinks links) {
        this.zab = zab;
        this.history = zab.history();
        this.links = links;
    }

    /** Sends each follower what its ACK alone would commit. A follower whose feed has a queue would receive it too late. */
    void send(CommitTracker commitment) {
        if (!zab.hasConditionalCommits() || history.pendingCount() == 0) {
            return;
        }
        List<ActiveLearner> learners = links.active();
        for (int i = 0; i < learners.size(); i++) {
            ActiveLearner learner = learners.get(i);
            LearnerLink link = learner.link;
            if (link.has(Capabilities.COMMITS_IF_DURABLE) && !link.isObserver && link.feed.queued() == 0) {
                send(learner, commitment.committableBy(link.sid));
            }
        }
    }

    private void send(ActiveLearner learner, Zxid through) {
        if (through.isAfter(history.lastCommitted()) && through.isAfter(learner.conditionalCommit)) {
            learner.conditionalCommit = through;
            highestSent = through.isAfter(highestSent) ? through : highestSent;
            learner.link.send(PacketType.COMMITIFDURABLE, through.value(), null);
        }
    }

    /** Any conditional commit so far may depend on the disk of a follower that disconnects. */
    void gone(LearnerLink link) {
        if (link.isActive() && !link.isObserver && highestSent.isAfter(history.lastCommitted())) {
            reliedOn.put(link.sid, highestSent);
        }
    }

    /** Whether the synchronization of this learner must wait for a commit. */
    boolean holds(LearnerLink link) {
        return uncommittedOn(link).isAfter(Zxid.NONE);
    }

    /** Throws IllegalStateException if a TRUNC or SNAP to {@code base} would remove a conditional commit from the learner's disk. */
    void requireKept(LearnerLink link, Zxid base) {
        if (uncommittedOn(link).isAfter(base)) {
            throw new IllegalStateException("cannot reset " + link.who() + " to " + base
                    + ": the conditional commit of " + uncommittedOn(link) + " may depend on its disk");
        }
    }

    private Zxid uncommittedOn(LearnerLink link) {
        Zxid last = reliedOn.getOrDefault(link.sid, Zxid.NONE);
        return last.isAfter(history.lastCommitted()) ? last : Zxid.NONE;
    }

    /** Forgets the conditional commits that are committed. Returns whether a follower may have waited for one. */
    boolean releaseCommitted() {
        return !reliedOn.isEmpty() && reliedOn.values().removeIf(zxid -> !zxid.isAfter(history.lastCommitted()));
    }

    /** Steps down if a follower is held and the others do not commit in time. The next epoch commits the proposals. */
    void limitHold(RoleExit exit) {
        LearnerLink held = reliedOn.isEmpty() ? null : firstHeld();
        if (held == null) {
            heldSince = null;
            return;
        }
        if (heldSince == null) {
            heldSince = zab.now();
            zab.out().trace(new TraceEvent.Notice(TraceEvent.Topic.ZAB, describe(held)));
        }
        if (!links.isQuorumWith(follower -> true)) {
            exit.because(describe(held) + ", and they are not a quorum");
        } else if (zab.now().isAtOrAfter(deadlineNanos())) {
            exit.because(describe(held) + ", and they have not done so in "
                    + zab.now().millisSince(heldSince.nanos()) + " ms");
        }
    }

    private @Nullable LearnerLink firstHeld() {
        return links.all().stream()
                .filter(link -> link.state() instanceof LearnerState.AwaitingHistory && holds(link))
                .findFirst()
                .orElse(null);
    }

    private String describe(LearnerLink held) {
        return held.who() + " cannot be synchronized until the other voters have stored " + uncommittedOn(held)
                + ", a conditional commit (matriarch.conditionalCommits)";
    }

    /** The end of the current hold. Without fast heartbeats, the timeout is the interval of the pings. */
    long deadlineNanos() {
        Limits limits = zab.limits();
        int timeoutMillis = limits.heartbeat().isEnabled()
                ? Math.min(limits.heartbeat().minMillis(), limits.syncMillis())
                : limits.tickMillis() / 2;
        return heldSince == null ? Long.MAX_VALUE : heldSince.plusMillis(timeoutMillis);
    }
}
