package io.matriarch.candidate.internal.election;

import io.matriarch.candidate.CandidacyBuilder;
import io.matriarch.candidate.internal.blocking.BlockingRequests;
import io.matriarch.candidate.internal.concurrent.Deadline;
import io.matriarch.candidate.internal.concurrent.UserThreads;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.znode.HandoverRequest;
import io.matriarch.candidate.internal.znode.ResultCodes;
import io.matriarch.candidate.internal.znode.SequenceNumber;
import io.matriarch.candidate.internal.znode.ZnodePaths;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import org.apache.zookeeper.KeeperException;
import org.jspecify.annotations.Nullable;

/**
 * Carries out an operator's {@link HandoverRequest} during one leadership: accepts it, drains the work while the lease is still renewed,
 * and then ends the leadership. Used on the session's thread, except where a method blocks.
 */
final class Handover {
    private final Session session;
    private final Lease lease;
    private final CandidacyBuilder.Task drain;
    private final Consumer<CampaignEvent> campaign;

    /** Null unless a request is being accepted or carried out. */
    private @Nullable FutureTask<?> running;

    /** The event that ends the leadership. Null until a request is accepted. */
    private volatile @Nullable CampaignEvent accepted;

    private boolean isFinished;

    Handover(Session session, Lease lease, CandidacyBuilder.Task drain, Consumer<CampaignEvent> campaign) {
        this.session = session;
        this.lease = lease;
        this.drain = drain;
        this.campaign = campaign;
    }

    /** Whether this object is going to end the leadership. */
    boolean isAccepted() {
        return accepted != null;
    }

    /** Looks for a request among the children of the election's path. */
    void inspect(List<String> names) {
        for (String name : names) {
            HandoverRequest request = HandoverRequest.parse(name).orElse(null);
            if (running == null && request != null && request.leader() == lease.term()) {
                CampaignEvent end = new CampaignEvent.HandoverRequested(
                        Deadline.nanos(request.rest()), withSequence(names, request.successor()));
                running = new FutureTask<>(() -> carryOut(name, end), true);
                session.userThreads().execute(running);
            }
        }
    }

    private static @Nullable String withSequence(List<String> names, OptionalLong sequence) {
        return names.stream()
                .filter(name -> sequence.equals(OptionalLong.of(SequenceNumber.of(name))))
                .findFirst()
                .orElse(null);
    }

    /** Carries out an accepted request now, even if the drain has not ended. */
    void finish() {
        CampaignEvent end = accepted;
        if (end != null && !isFinished) {
            isFinished = true;
            campaign.accept(end);
        }
    }

    /** Interrupts the drain, because the leadership has ended. The pause of an accepted request still applies. */
    void close() {
        session.execute(this::finish);
        FutureTask<?> current = running;
        if (current != null) {
            session.userThreads().execute(() -> current.cancel(true));
        }
    }

    /** Blocks. */
    private void carryOut(String request, CampaignEvent end) {
        try {
            accepted = accept(ZnodePaths.parentOf(lease.path()) + "/" + request) ? end : null;
            if (isAccepted() && lease.isCurrent()) {
                drain.lead(lease);
            }
        } catch (InterruptedException e) {
            // The leadership has ended.
        } catch (Throwable e) { // an Error in user code too
            session.userThreads().execute(() -> UserThreads.reportUncaught(e));
        }
        session.execute(() -> {
            running = null;
            finish();
        });
    }

    /** Blocks. Returns false if the request was withdrawn or cannot be deleted. */
    private boolean accept(String request) throws InterruptedException {
        try {
            return new BlockingRequests(session).claim(lease.guard(), request);
        } catch (KeeperException e) {
            session.warn("cannot accept the request " + request + ": " + ResultCodes.text(e.code()));
            return false;
        }
    }
}
