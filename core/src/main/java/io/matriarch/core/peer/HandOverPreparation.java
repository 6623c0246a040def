package io.matriarch.core.peer;

import io.matriarch.core.port.LinkId;
import io.matriarch.core.zab.role.LinkOwner;
import io.matriarch.core.zab.role.NextLeader;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.ServerId;
import org.jspecify.annotations.Nullable;

/**
 * Prepares for an announced leadership transfer while the current role continues. The next leader opens its quorum port, and the other
 * voters connect to it without sending anything. The transfer ({@link DesignatedLeader}) then does not wait for connections.
 *
 * <p>This is only an optimization. Any step that fails here is repeated during the transfer.
 */
final class HandOverPreparation implements Component {
    private final ZabContext zab;
    private final LearnerMasters masters;

    private @Nullable NextLeader next;
    /** Non-null if this server is the next leader. */
    private @Nullable EarlyLearners learners;
    /** Non-null if another server is the next leader. */
    private @Nullable LeaderConnector connector;

    private boolean isTold;

    HandOverPreparation(ZabContext zab, LearnerMasters masters) {
        this.zab = zab;
        this.masters = masters;
    }

    /** Prepares for the leader that {@code role} announces, and notifies the role once when the preparation is complete. */
    @Override
    public void endStep(Role role) {
        NextLeader announced = role.zabRole().announced();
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
            role.zabRole().prepared(announced);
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

    /** Discards the preparation because the announcement has changed or expired. */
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

    // --- used during the transfer ------------------------------------------------------------------------------------

    /** Returns the learners that have already connected to this server, the new leader. The quorum port is open afterward. */
    EarlyLearners learners() {
        EarlyLearners ready = learners;
        if (ready == null) {
            abandon("this server leads");
            return new EarlyLearners(zab.out()).listen();
        }
        end();
        return ready;
    }

    /** Returns the prepared connector to the new leader, or creates one. */
    LeaderConnector connector(ServerId leader) {
        LeaderConnector ready = connector;
        if (ready == null || !ready.leader().equals(leader)) {
            abandon("server " + leader + " leads");
            return new LeaderConnector(zab, masters, leader);
        }
        end();
        ready.startHandshake();
        return ready;
    }

    // --- events --------------------------------------------------------------------------------------------------

    /** The handler of a prepared connection; null for any other connection. */
    @Nullable
    LinkOwner ownerOf(LinkId link) {
        if (connector != null && connector.owns(link)) {
            return connector;
        }
        return learners != null && learners.contains(link) ? learners : null;
    }

    /** Accepts a learner's connection if this server is the next leader. Returns whether it did. */
    boolean learnerLinkUp(LinkId link, String address) {
        if (learners != null) {
            learners.add(link, address);
        }
        return learners != null;
    }

    @Override
    public void timePassed(Role role) {
        if (connector != null) {
            connector.timePassed(zab.now());
        }
    }

    @Override
    public long deadlineNanos(Role role) {
        NextLeader present = next;
        if (present == null) {
            return Long.MAX_VALUE;
        }
        return connector == null ? present.untilNanos() : Math.min(present.untilNanos(), connector.retryNanos());
    }
}
