package io.matriarch.candidate.internal.election;

import io.matriarch.candidate.CandidacyEvent;
import io.matriarch.candidate.EndReason;
import io.matriarch.candidate.internal.concurrent.Deadline;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Grants, renews and ends a candidate's {@link Lease}. There is at most one at a time, and only a committed write grants or extends it.
 *
 * <p>A lease is granted when two facts are known, in either order:
 *
 * <ul>
 *   <li>The candidate is <em>eligible</em>. Its znode was first in the last list and belongs to its session. No znode can be inserted ahead
 * of it later.
 *   <li>A {@link CampaignEffect.Confirm confirmation} of the znode was committed over the current connection. The lease counts from the
 * time at which the confirmation was sent, so a slow reply or a paused process never extends it.
 * </ul>
 *
 * <p>The confirmation may be older than the list, so the next candidate in the queue can have one ready ({@link #prepare}). A lock can send
 * the first one with its create ({@link #grantOnCreation}). The create alone grants nothing: the test kit recognizes a lease by its multi.
 */
final class Tenure {
    private final Outbox outbox;
    private final LongSupplier clock;

    private @Nullable Lease lease;
    private boolean hasLed;

    /** The path and czxid of the candidate's znode when it was last read. */
    private String readPath = "";

    private long readToken;

    private boolean isEligible;
    private boolean isPreparing;

    /** The generation number of the last confirmation. It is separate from that of other requests, so a new list does not invalidate it. */
    private int generation;

    private String sentPath = "";
    private long sentNanos;
    private boolean isAwaitingReply;
    private long confirmAtNanos = Deadline.NEVER;

    /** The znode that was last confirmed while there was no lease, and the expiry time of a lease based on that confirmation. */
    private String confirmedPath = "";

    private long confirmedUntilNanos;

    /** The create of the znode, or null unless it was committed over the current connection and has granted no lease yet. */
    private @Nullable Creation creation;

    private record Creation(String path, long czxid, long sentNanos, boolean isConfirmed) {}

    /** Creates a tenure without a lease. Leases check their expiry against {@code clock}, in monotonic nanoseconds. */
    Tenure(Outbox outbox, LongSupplier clock) {
        this.outbox = outbox;
        this.clock = clock;
    }

    /** The current lease, or null after its end has been reported. */
    @Nullable
    Lease lease() {
        return lease;
    }

    /** Whether a lease has ever been granted. */
    boolean hasLed() {
        return hasLed;
    }

    /** Records that the znode {@code path}, created at {@code czxid}, belongs to this session. */
    void read(String path, long czxid) {
        readPath = path;
        readToken = czxid;
    }

    /** Whether {@code path} is known to belong to this session. */
    boolean hasRead(String path) {
        return readPath.equals(path);
    }

    /** Records that the candidate's znode is first and has been read. Grants a lease at once if a confirmation is ready. */
    void becomeEligible(long now, long sessionId, int timeoutMillis) {
        isEligible = true;
        if (lease == null && isReady(now, timeoutMillis)) {
            grant(confirmedUntilNanos, sessionId, timeoutMillis);
            confirmAtNanos = now;
        }
    }

    /** Records that this session has created the znode {@code path}. */
    void created(String path, long czxid, long sentNanos) {
        creation = new Creation(path, czxid, sentNanos, false);
    }

    /** Records that the confirmation that was sent directly after the create has committed. */
    void confirmCreation() {
        Creation known = creation;
        if (known != null) {
            creation = new Creation(known.path, known.czxid, known.sentNanos, true);
        }
    }

    /** Discards the create, because another znode has taken its name. */
    void forgetCreation() {
        creation = null;
    }

    /** Whether the create is confirmed, and a lease that counts from it would not be overdue for its renewal. */
    boolean isCreationRecent(long now, int timeoutMillis) {
        Creation known = creation;
        return known != null && known.isConfirmed && now - known.sentNanos < Lease.renewalNanos(timeoutMillis);
    }

    /** Grants a lease on the create of {@code path}, which is first. Returns false unless that create is confirmed and recent. */
    boolean grantOnCreation(String path, long now, long sessionId, int timeoutMillis) {
        Creation recent = isCreationRecent(now, timeoutMillis) ? creation : null;
        creation = null;
        if (recent == null || lease != null || !recent.path.equals(path)) {
            return false;
        }
        read(path, recent.czxid);
        isEligible = true;
        grant(Lease.endNanos(recent.sentNanos, timeoutMillis), sessionId, timeoutMillis);
        confirmAtNanos = nextMultiple(recent.sentNanos, Lease.renewalNanos(timeoutMillis));
        return true;
    }

    /** Whether there is neither a lease nor a confirmation in flight that could grant one. */
    boolean isStranded() {
        return lease == null && !isAwaitingReply;
    }

    /** Requires a new read of the znode before the next lease. */
    void forgetRead() {
        readPath = "";
    }

    void becomeIneligible() {
        isEligible = false;
        isPreparing = false;
    }

    /** Discards what was read and confirmed, because the znode or its session is gone. */
    void forget() {
        becomeIneligible();
        creation = null;
        readPath = "";
        confirmedPath = "";
    }

    /** Keeps a confirmation ready from now on, because this candidate may lead next. */
    void prepare(long now, String path, int timeoutMillis) {
        isPreparing = true;
        if (!isReady(now, timeoutMillis)) {
            confirm(now, path, timeoutMillis);
        }
    }

    /** Whether a lease based on the stored confirmation would last for at least one renewal interval. */
    private boolean isReady(long now, int timeoutMillis) {
        return confirmedPath.equals(readPath)
                && !confirmedPath.isEmpty()
                && confirmedUntilNanos - now >= Lease.renewalNanos(timeoutMillis);
    }

    /** Requests a confirmation, unless a recent one is in flight. */
    void confirm(long now, String path, int timeoutMillis) {
        boolean isInFlight = isAwaitingReply && sentPath.equals(path);
        if (isInFlight && (lease != null || now - sentNanos < Lease.renewalNanos(timeoutMillis))) {
            return;
        }
        isAwaitingReply = true;
        sentPath = path;
        sentNanos = now;
        confirmAtNanos = nextMultiple(now, (lease == null ? 2 : 1) * Lease.renewalNanos(timeoutMillis));
        outbox.add(new CampaignEffect.Confirm(++generation, path));
    }

    /** All leases of a session fall due at the same instants, so that {@link LeaseRenewals} can renew them in one transaction. */
    private static long nextMultiple(long nanos, long periodNanos) {
        return nanos - Math.floorMod(nanos, periodNanos) + periodNanos;
    }

    /** Whether the lease or the prepared confirmation is due for renewal. */
    boolean isConfirmationDue(long now) {
        return (lease != null || isPreparing) && !isAwaitingReply && Deadline.isDue(confirmAtNanos, now);
    }

    /** Returns whether {@code answered} is the confirmation in flight, and if so marks it as answered. */
    boolean isAnswered(int answered) {
        boolean isExpected = isAwaitingReply && answered == generation;
        isAwaitingReply = isAwaitingReply && !isExpected;
        return isExpected;
    }

    /** Discards the confirmation in flight and the prepared one. A lease is granted only on a confirmation over the current connection. */
    void disconnected() {
        creation = null;
        isAwaitingReply = false;
        confirmedPath = "";
    }

    /**
     * Handles a committed confirmation: grants or extends the lease, or stores the confirmation for later. Returns false if it arrived too
     * late.
     */
    boolean confirmed(long now, long sessionId, int timeoutMillis) {
        long untilNanos = Lease.endNanos(sentNanos, timeoutMillis);
        Lease current = lease;
        if (current != null) {
            return current.extendTo(untilNanos);
        }
        confirmedPath = sentPath;
        confirmedUntilNanos = untilNanos;
        if (!isEligible || !confirmedPath.equals(readPath)) {
            return true;
        }
        if (untilNanos - now <= 0) {
            return false;
        }
        grant(untilNanos, sessionId, timeoutMillis);
        confirmAtNanos = nextMultiple(sentNanos, Lease.renewalNanos(timeoutMillis));
        return true;
    }

    private void grant(long untilNanos, long sessionId, int timeoutMillis) {
        Lease granted = new Lease(readPath, sessionId, readToken, untilNanos, Lease.graceNanos(timeoutMillis), clock);
        lease = granted;
        hasLed = true;
        isPreparing = false;
        outbox.notifyListener(new CandidacyEvent.Leading(granted));
    }

    /** Ends the lease if it has expired, and returns whether it did. */
    boolean endIfLapsed(long now) {
        Lease current = lease;
        if (current == null || (now - current.untilNanos() < 0 && !current.hasExpired())) {
            return false;
        }
        end(Lease.End.EXPIRED);
        return true;
    }

    /** Ends the lease, if there is one, and reports the reason. */
    void end(EndReason reason, String text) {
        end(new Lease.End(reason, text));
    }

    void end(Lease.End cause) {
        Lease current = lease;
        if (current != null) {
            lease = null;
            String reason = current.end(cause).text();
            confirmAtNanos = Deadline.NEVER;
            // A candidate that has stepped down needs a new confirmation to lead again.
            confirmedPath = "";
            outbox.notifyListener(new CandidacyEvent.SteppedDown(current, reason));
        }
    }

    /** The time of the next expiry or renewal, or {@link Deadline#NEVER}. */
    long deadlineNanos(boolean isConnected) {
        Lease current = lease;
        if (current == null) {
            return isPreparing && isConnected && !isAwaitingReply ? confirmAtNanos : Deadline.NEVER;
        }
        return isConnected && !isAwaitingReply
                ? Deadline.earlier(current.untilNanos(), confirmAtNanos)
                : current.untilNanos();
    }
}
