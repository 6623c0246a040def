package io.matriarch.admin.leader;

import io.matriarch.admin.leader.ControlResult.RequestOutcome;
import io.matriarch.candidate.internal.znode.ResultCodes;
import io.matriarch.wire.ZnodePath;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * The ephemeral znode of a request. The leader accepts the request by deleting the znode, and the operator withdraws it in the same way,
 * so only one of them succeeds. The znode is created at most once.
 */
final class RequestZnode {
    private final ControlSession session;
    private final String path;
    private final String parent;
    private final @Nullable JobState job;

    /** The stages of a request. Only {@link #STORED} is not final. */
    enum Stage {
        STORED,
        ACCEPTED,
        WITHDRAWN,
        /** The znode is gone, and a lost reply hides whether the leader deleted it. */
        UNCERTAIN
    }

    /** Follows a request that may have been stored. */
    interface Observer {
        ControlResult follow(Stage stage) throws KeeperException, InterruptedException;
    }

    RequestZnode(ControlSession session, @Nullable JobState job, String parent, String name) {
        this.session = session;
        this.path = ZnodePath.childOf(parent, name);
        this.parent = parent;
        this.job = job;
    }

    /** Stores the request if {@code leader} is still a candidate. An exception from the servers means that nothing has changed. */
    ControlResult submit(CandidateZnode leader, Observer observer)
            throws RequestRefusedException, KeeperException, InterruptedException {
        Optional<Long> before = lastChildChange();
        boolean isAcknowledged = create(leader);
        try {
            return observer.follow(isAcknowledged ? Stage.STORED : recover(before));
        } catch (KeeperException e) {
            return session.result(
                    RequestOutcome.UNKNOWN,
                    "Cannot follow or withdraw the request " + path + ": " + ResultCodes.text(e.code())
                            + ". It ends with this session, but the leader may have accepted it. Check before you try again.");
        }
    }

    /** Returns false if the reply was lost. */
    private boolean create(CandidateZnode leader)
            throws RequestRefusedException, KeeperException, InterruptedException {
        List<Op> ops = new ArrayList<>(List.of(Op.check(leader.path(), -1), creation(path)));
        if (job != null && !parent.equals(job.path())) {
            // A job's election often has the open ACL. This step applies the ACL of the job's own path too.
            String check = ZnodePath.childOf(job.path(), ZnodePath.nameOf(path));
            ops.addAll(List.of(creation(check), Op.delete(check, -1)));
        }
        try {
            session.client().multi(ops);
            return true;
        } catch (KeeperException.NoNodeException e) {
            throw RequestRefusedException.leaderChanged();
        } catch (KeeperException.NodeExistsException e) {
            throw new RequestRefusedException("The same request is already waiting for the leader: " + path + ".");
        } catch (KeeperException e) {
            if (!ControlSession.isReplyLost(e)) {
                throw KeeperException.create(e.code(), path);
            }
            return false;
        }
    }

    private static Op creation(String path) {
        return Op.create(path, new byte[0], Ids.READ_ACL_UNSAFE, CreateMode.EPHEMERAL);
    }

    private Stage recover(Optional<Long> before) throws RequestRefusedException, KeeperException, InterruptedException {
        session.sync();
        if (isStored()) {
            return Stage.STORED;
        } else if (lastChildChange().equals(before)) {
            throw new RequestRefusedException("The connection was lost before the request was stored. Try again.");
        }
        return Stage.UNCERTAIN;
    }

    private Optional<Long> lastChildChange() throws KeeperException, InterruptedException {
        return session.stat(parent).map(Stat::getPzxid);
    }

    /** Another operator may have created a znode with the same name since. */
    private boolean isStored() throws KeeperException, InterruptedException {
        return session.stat(path)
                .filter(stat -> stat.getEphemeralOwner() == session.client().getSessionId())
                .isPresent();
    }

    /** Waits for the leader. Withdraws the request after the deadline, or when it is obsolete. */
    Stage awaitAcceptance(ControlSession.Call<Boolean> isObsolete, String status)
            throws KeeperException, InterruptedException {
        while (isStored()) {
            if (isObsolete.send() || !session.awaitPoll(status)) {
                return withdraw();
            }
        }
        return Stage.ACCEPTED;
    }

    private Stage withdraw() throws KeeperException, InterruptedException {
        AtomicInteger attempts = new AtomicInteger();
        return session.retrying(() -> {
            boolean isRepeated = attempts.getAndIncrement() > 0;
            if (isRepeated && !isStored()) {
                return Stage.UNCERTAIN;
            }
            try {
                session.client().delete(path, -1);
                return Stage.WITHDRAWN;
            } catch (KeeperException.NoNodeException e) {
                return isRepeated ? Stage.UNCERTAIN : Stage.ACCEPTED;
            }
        });
    }

    /** The result of a request whose effect was not seen in time. {@code detail} describes the leader's state. */
    ControlResult unfinished(Stage stage, String detail) {
        return switch (stage) {
            case ACCEPTED -> session.result(RequestOutcome.ACCEPTED, "The request was accepted. " + detail);
            case WITHDRAWN ->
                session.result(
                        RequestOutcome.WITHDRAWN,
                        "Nothing happened: the request was not accepted within " + session.timeoutText()
                                + ", and was withdrawn. " + detail);
            case STORED, UNCERTAIN ->
                session.result(
                        RequestOutcome.UNKNOWN,
                        "A reply was lost, so the leader may or may not have accepted the request. Check before you try again.");
        };
    }
}
