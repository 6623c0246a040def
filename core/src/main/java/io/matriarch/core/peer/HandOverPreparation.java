package io.matriarch.core.peer;

import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.Now;
import io.matriarch.core.zab.role.LinkOwner;
import io.matriarch.core.zab.role.NextLeader;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.core.zab.role.ZabRole;
import io.matriarch.wire.ServerId;
import org.jspecify.annotations.Nullable;

/**
 * What a server does, beside its role, for the one that is announced to lead next: that one opens its quorum port, the others
 * connect to it and say nothing. So nobody waits for connections when the leader changes ({@link DesignatedLeader}).
 *
 * <p>Nothing rests on it: what fails here is done when the leader changes.
 */
final class HandOverPreparation {
    private final ZabContext zab;
    private final LearnerMasters masters;

    private @Nullable NextLeader next;
    /** If this server leads next. */
    private @Nullable EarlyLearners learners;
    /** If another one does. */
    private @Nullable LeaderConnector connector;

    private boolean isTold;

    HandOverPreparation(ZabContext zab, LearnerMasters masters) {
        this.zab = zab;
        this.masters = masters;
    }

    /** Does what is asked of this server for whom {@code role} announces, and tells it once that all is done. */
    void toward(ZabRole role) {
        NextLeader announced = role.announced();
        NextLeader present = next;
        boolean isWanted = announced != null && !zab.now().isAtOrAfter(announced.untilNanos());
        if (present != null && !(isWanted && present.equals(announced))) {
            abandon("server " + present.sid() + " is no longer the next leader");
        }
        if (announced == null || !isWanted) {
            return;
        }
        if (next == null) {
            begin(announced);
        }
        if (!isTold && (connector == null || connector.isConnected())) {
            isTold = true;
            role.prepared(announced);
        }
    }

    private void begin(NextLeader announced) {
        next = announced;
        if (announced.sid().equals(zab.self())) {
            learners = new EarlyLearners(zab.out()).listen();
        } else {
            connector = LeaderConnector.silent(zab, masters, announced.sid());
        }
    }

    /** Another server leads next, or none is known. */
    void abandon(String reason) {
        if (learners != null) {
            learners.close(reason);
        }
        if (connector != null) {
            connector.abandon(reason);
        }
        end();
    }

    private void end() {
        next = null;
        learners = null;
        connector = null;
        isTold = false;
    }

    // --- for the succession ------------------------------------------------------------------------------------------

    /** This server leads now: those that connected already. The port listens in any case. */
    EarlyLearners learners() {
        EarlyLearners ready = learners;
        if (ready == null) {
            abandon("this server leads");
            return new EarlyLearners(zab.out()).listen();
        }
        end();
        return ready;
    }

    /** Another server leads now: connects to it, if that was not done before. */
    LeaderConnector connector(ServerId leader) {
        LeaderConnector ready = connector;
        if (ready == null || !ready.leader().equals(leader)) {
            abandon("server " + leader + " leads");
            return new LeaderConnector(zab, masters, leader);
        }
        end();
        ready.speak();
        return ready;
    }

    // --- events --------------------------------------------------------------------------------------------------

    /** Who takes what comes over this connection; null if it is none of these. */
    @Nullable
    LinkOwner ownerOf(LinkId link) {
        if (connector != null && connector.owns(link)) {
            return connector;
        }
        return learners != null && learners.contains(link) ? learners : null;
    }

    /** Whether the learner came early, and waits for this server to lead. */
    boolean learnerLinkUp(LinkId link, String address) {
        if (learners != null) {
            learners.add(link, address);
        }
        return learners != null;
    }

    void timePassed(Now now) {
        if (connector != null) {
            connector.timePassed(now);
        }
    }

    long deadlineNanos() {
        NextLeader present = next;
        if (present == null) {
            return Long.MAX_VALUE;
        }
        return connector == null ? present.untilNanos() : Math.min(present.untilNanos(), connector.retryNanos());
    }
}
