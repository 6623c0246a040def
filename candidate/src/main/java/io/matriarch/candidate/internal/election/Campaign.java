package io.matriarch.candidate.internal.election;

import io.matriarch.candidate.CandidacyEvent;
import io.matriarch.candidate.EndReason;
import io.matriarch.candidate.Problem;
import io.matriarch.candidate.internal.concurrent.Deadline;
import io.matriarch.candidate.internal.session.Problems;
import io.matriarch.candidate.internal.znode.Contenders;
import io.matriarch.candidate.internal.znode.HexIds;
import io.matriarch.candidate.internal.znode.ResultCodes;
import io.matriarch.candidate.internal.znode.SequenceNumber;
import io.matriarch.candidate.internal.znode.ZnodePaths;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.zookeeper.KeeperException.Code;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of one candidacy. It consumes events and produces effects, has no thread or socket, and is not thread-safe.
 *
 * <p>A candidate creates the parent znodes and its {@linkplain OwnZnode own znode}, and lists the candidates (CLIENT-20.1). If it is first,
 * it reads and confirms its znode, and leads ({@link Tenure}). Otherwise it watches its predecessor. After any later event it lists again.
 * A lock can do all that in one round trip ({@link Pipelining}).
 *
 * <p>A candidate never recovers by deleting and recreating its znode, because two candidates that do so can livelock. The one exception is
 * its move behind {@link ForeignZnodes}, whose owners never move in return.
 *
 * <p>A leadership expires unless it is confirmed. Its end is always reported before any effect that lets another candidate lead.
 */
final class Campaign {
    /** The delay before a failed operation is retried, unless a lost connection caused the failure. */
    static final long RETRY_MILLIS = 1000;

    /** The time that a candidate stays out of the election when it cannot lead. */
    private static final long REST_MILLIS = 10_000;

    /** A lock that waits less than this does not watch its own znode. If that is deleted, the list at its turn shows it. */
    private static final long BRIEF_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private enum Intent {
        /** Take part, and lead when first in the queue. */
        PARTICIPATE,
        /** Delete the znode, pause, and rejoin. */
        RESIGN,
        /** Hand the leadership to a named candidate, and rejoin behind it. */
        STEP_ASIDE,
        /** Delete the znode and finish. */
        LEAVE
    }

    private final CampaignSettings settings;
    private final Outbox outbox = new Outbox();
    private final OwnZnode own;
    private final Tenure tenure;
    private final QueuePosition position;
    private final CampaignEvent.Handler handler = new EventHandler();

    /** The time of the current step, in monotonic nanoseconds. */
    private long now;

    private Intent intent = Intent.PARTICIPATE;
    private boolean isFinished;
    private boolean isConnected;

    /** 0 while there is no session. */
    private long sessionId;

    private int timeoutMillis;
    private long retryAtNanos = Deadline.NEVER;

    /** The time at which the last {@link CampaignEffect.CreateAndList} was requested. */
    private long createSentNanos;

    /** The time at which a candidate that resigned rejoins, or NEVER if it is not pausing. */
    private long restUntilNanos = Deadline.NEVER;

    /** The end of the pause that an operator has requested, or NEVER. A later resignation cannot shorten that pause. */
    private long notBeforeNanos = Deadline.NEVER;

    private long restNanos;
    private @Nullable String successor;
    /** The last failure, until the candidate leads, waits for its turn or pauses on request. */
    private @Nullable Problem problem;
    /** Whether the znode is being withdrawn because the candidate cannot lead with it. */
    private boolean isRefused;

    private String reportedMismatch = "";

    /**
     * Creates a campaign that has no session yet.
     *
     * @param ids supplies unique ids for znode names
     * @param clock monotonic nanoseconds, used by leases to check for expiry
     */
    Campaign(CampaignSettings settings, Supplier<UUID> ids, LongSupplier clock) {
        this.settings = settings;
        this.own = new OwnZnode(settings, ids, outbox);
        this.tenure = new Tenure(outbox, clock);
        this.position = new QueuePosition(settings, outbox, tenure);
    }

    /**
     * Processes one event and returns its effects. The list is valid until the next call. {@code nowNanos} is monotonic, and must not be
     * later than the time at which the effects are started.
     */
    List<CampaignEffect> step(long nowNanos, CampaignEvent event) {
        now = nowNanos;
        outbox.open();
        if (!isFinished) {
            // Checked before the event, so that a late confirmation cannot revive an expired lease.
            endLapsedLease();
            if (!(event instanceof CampaignEvent.Reply reply) || outbox.isAwaited(reply.generation())) {
                event.dispatchTo(handler);
            }
            if (settings.goal() == CampaignGoal.LEAD_ONCE && tenure.hasLed() && tenure.lease() == null) {
                close();
            }
        }
        for (CampaignEffect effect : outbox.effects()) {
            if (effect instanceof CampaignEffect.CreateAndList) {
                createSentNanos = now;
            }
        }
        return outbox.effects();
    }

    /** The monotonic time at which TimePassed is due, or {@link Deadline#NEVER}. */
    long deadlineNanos() {
        if (isFinished) {
            return Deadline.NEVER;
        }
        long next = Deadline.earlier(Deadline.earlier(retryAtNanos, restUntilNanos), tenure.deadlineNanos(isConnected));
        return isConnected ? Deadline.earlier(next, position.readOwnAtNanos()) : next;
    }

    /** Whether the candidacy has ended. All later events are ignored. */
    boolean isFinished() {
        return isFinished;
    }

    /** The current lease, or null after its end has been reported. */
    @Nullable
    Lease lease() {
        return tenure.lease();
    }

    /** The znode whose deletion this candidate has to notice: its predecessor's, or its own. Null while it leads or is not in the queue. */
    @Nullable
    String awaitedPath() {
        return tenure.lease() == null ? position.watchedPath() : null;
    }

    /** Whether the candidate's znode exists, or a create may be in flight. */
    boolean mayHaveZnode() {
        return own.isPossible();
    }

    /** Why this candidate cannot take part, or null. */
    @Nullable
    Problem problem() {
        if (isFinished) {
            return null;
        }
        return problem != null
                ? problem
                : predecessorMismatch().map(why -> Problems.of(false, why)).orElse(null);
    }

    /** Only the candidate directly behind a foreign znode watches it, and so knows when the problem ends. */
    private Optional<String> predecessorMismatch() {
        return Optional.ofNullable(awaitedPath())
                .map(ZnodePaths::nameOf)
                .filter(settings::isIgnoredBy)
                .map(name -> ForeignZnodes.describe(settings, name));
    }

    private final class EventHandler implements CampaignEvent.Handler {
        @Override
        public void on(CampaignEvent.Connected event) {
            sessionId = event.sessionId();
            timeoutMillis = event.timeoutMillis();
            isConnected = true;
            outbox.notifyListener(new CandidacyEvent.Connected(sessionId));
            if (own.canSkipList() && restUntilNanos == Deadline.NEVER) {
                own.create();
            } else if (own.isUncertain()) {
                // A create whose reply was lost may still be in flight at the ensemble's leader, so the list needs a
                // sync.
                list(true);
            } else {
                findPosition();
            }
        }

        @Override
        public void on(CampaignEvent.Disconnected event) {
            problem = null; // the session reports the outage
            isConnected = false;
            tenure.disconnected();
            retryAtNanos = Deadline.NEVER;
            outbox.ignorePendingReplies();
            outbox.notifyListener(new CandidacyEvent.Disconnected());
        }

        @Override
        public void on(CampaignEvent.SessionExpired event) {
            tenure.end(EndReason.SESSION_EXPIRED, "the session expired");
            outbox.notifyListener(new CandidacyEvent.SessionLost(sessionId));
            isConnected = false;
            tenure.disconnected();
            tenure.forget();
            own.sessionEnded(sessionId);
            sessionId = 0;
            outbox.ignorePendingReplies();
            position.leave();
            retryAtNanos = Deadline.NEVER;
            if (!isGoneAsIntended()) {
                takePart();
            }
        }

        @Override
        public void on(CampaignEvent.ParentCreated event) {
            switch (event.code()) {
                case OK, NODEEXISTS -> own.parentCreated();
                case UNIMPLEMENTED -> own.containersUnsupported();
                case NONODE -> {
                    if (!own.createAboveParent()) {
                        refused("creating " + own.parent() + ": " + ResultCodes.rootMissing(settings.chroot()), false);
                    }
                }
                default -> failed(event.code(), "creating " + own.parent());
            }
        }

        @Override
        public void on(CampaignEvent.NodeCreated event) {
            own.created(event.code(), event.path(), sessionId);
            if (own.isPipelined()) {
                if (event.code() == Code.OK) {
                    if (event.ephemeralOwner() == sessionId) {
                        tenure.created(own.path(), event.czxid(), createSentNanos);
                    }
                    return; // the list is in flight
                }
                // The list has no sync, so it cannot show whether a create without a reply was applied.
                outbox.ignorePendingReplies();
                if (event.code() == Code.UNIMPLEMENTED) {
                    own.pipeliningUnsupported();
                    list(false);
                    return;
                }
            }
            switch (event.code()) {
                case OK -> findPosition();
                // The server may have deleted the empty container in the meantime.
                case NONODE -> own.createWithParents();
                case NODEEXISTS -> refused(exhausted(), false);
                default -> failed(event.code(), "creating a candidate under " + settings.parent());
            }
        }

        @Override
        public void on(CampaignEvent.OwnFound event) {
            switch (event.code()) {
                case OK -> {
                    own.found(event.path(), sessionId);
                    list(false);
                }
                case UNIMPLEMENTED -> {
                    outbox.notifyListener(CandidacyEvent.Warning.of(
                            "cannot determine whether a znode was created under " + settings.parent()
                                    + " (the server or the client is older than 3.6); opening a new session"));
                    outbox.add(new CampaignEffect.RenewSession());
                }
                default -> failed(event.code(), "searching for this candidate's znode under " + settings.parent());
            }
        }

        @Override
        public void on(CampaignEvent.Listed event) {
            if (event.isConfirmed()) {
                tenure.confirmCreation();
            }
            switch (event.code()) {
                case OK -> found(event.names());
                case NONODE -> missing(own::createWithParents);
                default -> failed(event.code(), "listing " + settings.parent());
            }
        }

        @Override
        public void on(CampaignEvent.OwnNodeRead event) {
            if (event.code() == Code.NONODE) {
                list(false);
            } else if (event.code() == Code.NOAUTH) {
                withdrawUnreadable("reading " + own.path());
            } else if (event.code() != Code.OK) {
                failed(event.code(), "reading " + own.path());
            } else if (event.ephemeralOwner() != sessionId && !settings.naming().isProtected()) {
                missing(own::create); // the parent was recreated, and another candidate has got the same name
            } else if (event.ephemeralOwner() != sessionId) {
                tenure.forgetCreation();
                tenure.end(EndReason.ZNODE_LOST, "its znode belongs to another session");
                retryLater(own.path() + " belongs to session " + HexIds.of(event.ephemeralOwner()) + ", not to "
                        + HexIds.of(sessionId));
            } else {
                tenure.read(own.path(), event.czxid());
                problem = settings.goal() == CampaignGoal.MEMBERSHIP ? null : problem;
                if (position.isWatched(own.path())) {
                    tenure.becomeEligible(now, sessionId, timeoutMillis);
                    if (settings.goal() != CampaignGoal.MEMBERSHIP && tenure.isStranded()) {
                        // The confirmation overtook this read, and is too old by now.
                        tenure.confirm(now, own.path(), timeoutMillis);
                    }
                }
            }
        }

        @Override
        public void on(CampaignEvent.PredecessorRead event) {
            switch (event.code()) {
                case OK -> {
                    problem = null;
                    predecessorMismatch().ifPresent(Campaign.this::warnOfMismatch);
                    outbox.notifyListener(new CandidacyEvent.Waiting(own.path(), position.watched()));
                    if (!tenure.hasRead(own.path())) {
                        readOwnWhileWaiting();
                    }
                }
                // The predecessor left after the list was read.
                case NONODE -> list(false);
                default -> failed(event.code(), "reading " + position.watched());
            }
        }

        @Override
        public void on(CampaignEvent.Confirmed event) {
            if (!tenure.isAnswered(event.generation())) {
                return;
            }
            switch (event.code()) {
                case OK -> {
                    if (!tenure.confirmed(now, sessionId, timeoutMillis)) {
                        tenure.endIfLapsed(now);
                        unconfirmed();
                    } else if (tenure.lease() != null) {
                        problem = null;
                    }
                }
                case NONODE -> list(false);
                case NOAUTH -> withdrawUnreadable("confirming " + own.path());
                default -> failed(event.code(), "confirming " + own.path());
            }
        }

        @Override
        public void on(CampaignEvent.Withdrawn event) {
            switch (event.code()) {
                case OK, NONODE -> {
                    // A candidate that was refused fails again after its pause.
                    problem = isRefused ? problem : null;
                    isRefused = false;
                    tenure.forget();
                    own.gone();
                    isGoneAsIntended();
                }
                default -> failed(event.code(), "deleting " + own.path());
            }
        }

        @Override
        public void on(CampaignEvent.Yielded event) {
            switch (event.code()) {
                // The handover succeeded, or a candidate left in the meantime. A new list decides the next step.
                case OK, NONODE -> list(false);
                default -> failed(event.code(), "handing over the leadership under " + settings.parent());
            }
        }

        @Override
        public void on(CampaignEvent.NodeChanged event) {
            if (position.isWatched(event.path())) {
                findPosition();
                if (isConnected
                        && intent == Intent.PARTICIPATE
                        && !event.path().equals(own.path())
                        && !tenure.isCreationRecent(now, timeoutMillis)) {
                    // The list will probably show that this candidate is first.
                    tenure.prepare(now, own.path(), timeoutMillis);
                }
            } else if (position.watchedPath() != null && event.path().equals(own.path())) {
                list(false);
            }
        }

        @Override
        public void on(CampaignEvent.RivalFound event) {
            if (tenure.lease() != null) {
                yieldToRival(event.mismatch());
            }
        }

        @Override
        public void on(CampaignEvent.TimePassed event) {
            if (Deadline.isDue(restUntilNanos, now)) {
                restUntilNanos = Deadline.NEVER;
                list(false);
            } else if (Deadline.isDue(retryAtNanos, now) && isConnected) {
                list(own.isUncertain());
            } else if (isConnected && tenure.isConfirmationDue(now)) {
                tenure.confirm(now, own.path(), timeoutMillis);
                if (settings.isPreemptible() && tenure.lease() != null) {
                    list(false);
                }
            } else if (isConnected && Deadline.isDue(position.readOwnAtNanos(), now)) {
                position.readOwn(own.path());
            }
        }

        @Override
        public void on(CampaignEvent.WatchRequested event) {
            if (isConnected) { // else the list after the reconnect leads to the watch
                position.watchIfPutOff();
            }
        }

        @Override
        public void on(CampaignEvent.ResignRequested event) {
            resign(Lease.End.RESIGNED, event.restNanos(), null);
        }

        @Override
        public void on(CampaignEvent.HandoverRequested event) {
            notBeforeNanos = now + event.restNanos();
            resign(
                    new Lease.End(EndReason.HANDED_OVER, "an operator asked it to step down"),
                    event.restNanos(),
                    event.successor());
        }

        @Override
        public void on(CampaignEvent.StepAsideRequested event) {
            String to = event.successor();
            String name = ZnodePaths.nameOf(to);
            if (intent != Intent.PARTICIPATE || tenure.lease() == null) {
                outbox.notifyListener(
                        CandidacyEvent.Warning.of("cannot step aside for " + name + ": this candidate does not lead"));
            } else {
                successor = name;
                intent = Intent.STEP_ASIDE;
                list(false);
            }
        }

        @Override
        public void on(CampaignEvent.CloseRequested event) {
            close();
        }
    }

    // --- From the list to leading or waiting ---

    /** A member waits for no other znode, so it only reads its own. If that read finds no znode, a list follows. */
    private void findPosition() {
        String name = own.name();
        if (settings.goal() == CampaignGoal.MEMBERSHIP && name != null && isConnected && intent == Intent.PARTICIPATE) {
            found(List.of(name));
        } else {
            list(false);
        }
    }

    private void list(boolean isAfterSync) {
        position.leave();
        if (!settings.naming().isProtected()) {
            tenure.forgetRead(); // the name in the list may be another candidate's by now
        }
        tenure.becomeIneligible();
        retryAtNanos = Deadline.NEVER;
        if (isConnected) {
            own.list(isAfterSync);
        }
    }

    private void found(List<String> entries) {
        Contenders contenders = ForeignZnodes.contendersAmong(entries);
        Optional<String> permit = ForeignZnodes.permitAmong(entries);
        if (!own.isAmong(contenders, sessionId)) {
            missing(own::create);
        } else if (intent == Intent.LEAVE || intent == Intent.RESIGN) {
            String to = intent == Intent.RESIGN ? successor : null;
            if (to == null || !position.giveTo(contenders, String.valueOf(own.name()), to)) {
                withdraw();
            }
        } else if (settings.goal() != CampaignGoal.MEMBERSHIP
                && SequenceNumber.isExhausted(SequenceNumber.of(own.path()))) {
            // A later candidate could be ordered before this one, and both would lead.
            withdrawRefused(exhausted(), false, "its znode has no place in the order");
        } else if (intent == Intent.STEP_ASIDE) {
            stepAside(contenders, String.valueOf(own.name()));
        } else if (permit.isPresent() && contenders.before(String.valueOf(own.name()), settings.blocks()) == null) {
            position.waitFor(permit.get());
        } else {
            takePosition(contenders, String.valueOf(own.name()));
        }
    }

    private void takePosition(Contenders contenders, String name) {
        String rival = contenders.before(name, settings.blocks()) == null
                ? contenders.after(name, settings::isIgnoredBy)
                : null;
        if (rival == null) {
            position.take(contenders, name, now, sessionId, timeoutMillis);
        } else {
            yieldToRival(ForeignZnodes.describe(settings, rival));
        }
    }

    /** A lock that can be granted on its create needs this read only for the watch. */
    private void readOwnWhileWaiting() {
        long dueNanos = createSentNanos + BRIEF_WAIT_NANOS;
        if (tenure.isCreationRecent(now, timeoutMillis) && !Deadline.isDue(dueNanos, now)) {
            position.readOwnAt(dueNanos);
        } else {
            position.readOwn(own.path());
        }
    }

    /** Rejoins at the end of the queue, where the rival blocks this candidate like any other predecessor. */
    private void yieldToRival(String mismatch) {
        resign(Lease.End.YIELDED, 0, null);
        warnOfMismatch(mismatch);
    }

    private void warnOfMismatch(String mismatch) {
        if (!mismatch.equals(reportedMismatch)) {
            reportedMismatch = mismatch;
            outbox.notifyListener(CandidacyEvent.Warning.of(mismatch));
        }
    }

    /** Handles a znode that is known not to exist. Creates it with {@code create} unless the candidate is leaving or pausing. */
    private void missing(Runnable create) {
        tenure.end(EndReason.ZNODE_LOST, "its znode was deleted");
        tenure.forget();
        own.gone();
        if (!isGoneAsIntended() && restUntilNanos == Deadline.NEVER) {
            takePart();
            create.run();
        } else {
            problem = null;
        }
    }

    private void stepAside(Contenders contenders, String name) {
        String to = String.valueOf(successor);
        if (!position.giveTo(contenders, name, to)) {
            outbox.notifyListener(CandidacyEvent.Warning.of(
                    "cannot step aside for " + to + ": no such candidate is waiting behind this one"));
            takePart();
            takePosition(contenders, name);
        }
    }

    // --- Leaving ---

    private void resign(Lease.End reason, long nanos, @Nullable String to) {
        if (intent == Intent.LEAVE) {
            return;
        }
        restNanos = nanos;
        if (intent == Intent.RESIGN && successor != null) {
            return; // the handover in progress also removes the znode
        }
        intent = Intent.RESIGN;
        successor = tenure.lease() == null ? null : to; // only the leader may remove the candidates in between
        problem = null;
        tenure.end(reason);
        if (successor == null) {
            leaveOrList();
        } else {
            list(false);
        }
    }

    private void close() {
        if (intent != Intent.LEAVE) {
            intent = Intent.LEAVE;
            tenure.end(Lease.End.CLOSED);
            leaveOrList();
        }
    }

    /** Takes the next possible step toward deleting the candidate's znode. */
    private void leaveOrList() {
        if (sessionId == 0) {
            isGoneAsIntended();
        } else if (own.isKnown() || (intent == Intent.LEAVE && settings.isSessionOwn())) {
            // Also without a connection: the host either closes the session or waits for the reconnect.
            withdraw();
        } else {
            leaveUnseen();
        }
    }

    /** Leaves while no znode is known. Searches for it if a create may have been applied. */
    private void leaveUnseen() {
        if (own.isPossible()) {
            list(own.isUncertain());
        } else {
            outbox.ignorePendingReplies();
            position.leave();
            isGoneAsIntended();
        }
    }

    /** Deletes a znode that the candidate may not read. It could never lead, and would block all others. */
    private void withdrawUnreadable(String what) {
        String why = what + ": " + ResultCodes.text(Code.NOAUTH) + "; its ACL must allow this candidate to read it";
        withdrawRefused(why, true, "it may not read its own znode");
    }

    /** Deletes a znode with which the candidate cannot lead, and tries again after a pause. */
    private void withdrawRefused(String why, boolean isDenial, String end) {
        problem = Problems.of(isDenial, why);
        isRefused = true;
        outbox.notifyListener(CandidacyEvent.Warning.of(isDenial ? why + "; letting other candidates lead" : why));
        outbox.add(new CampaignEffect.Refused(why, isDenial));
        tenure.end(EndReason.ZNODE_LOST, end);
        if (intent != Intent.LEAVE) {
            intent = Intent.RESIGN;
            restNanos = TimeUnit.MILLISECONDS.toNanos(REST_MILLIS);
        }
        withdraw();
    }

    private void withdraw() {
        position.leave();
        tenure.becomeIneligible();
        if (intent == Intent.LEAVE && settings.isSessionOwn()) {
            // The host closes the session. A request that a timer started would get no reply, and would supersede this
            // one.
            retryAtNanos = Deadline.NEVER;
            restUntilNanos = Deadline.NEVER;
        }
        outbox.request(generation -> new CampaignEffect.Withdraw(generation, own.path(), intent == Intent.LEAVE));
    }

    /**
     * Finishes or starts the pause, given that the znode does not exist and no create is in flight. Returns false if the candidate intends
     * neither.
     */
    private boolean isGoneAsIntended() {
        if (intent == Intent.LEAVE) {
            isFinished = true;
            outbox.notifyListener(new CandidacyEvent.Closed());
            outbox.add(new CampaignEffect.Finish());
            return true;
        }
        if (intent == Intent.RESIGN) {
            takePart();
            restUntilNanos = now + Math.max(restNanos, notBeforeNanos == Deadline.NEVER ? 0 : notBeforeNanos - now);
            return true;
        }
        return false;
    }

    private void takePart() {
        intent = Intent.PARTICIPATE;
        successor = null;
    }

    private void endLapsedLease() {
        if (tenure.endIfLapsed(now) && intent == Intent.PARTICIPATE) {
            unconfirmed();
        }
    }

    /** Starts again after a confirmation that was late. The message names no path, because all leases of a session are late together. */
    private void unconfirmed() {
        if (isConnected && problem == null) {
            String why = "a lease was not confirmed within " + timeoutMillis / 2
                    + " ms: the servers or the network are slow, or this process was paused";
            problem = Problems.of(false, why);
            outbox.notifyListener(CandidacyEvent.Warning.of(why));
        }
        list(false);
    }

    // --- Failures ---

    private void failed(Code code, String what) {
        // Expiry and reconnect have their own events, which trigger a new list. A reply can also be lost while the
        // connection stays up, and that needs a timer.
        if (code == Code.CONNECTIONLOSS && isConnected) {
            retryAfterPause();
        } else if (ResultCodes.isRefusal(code)) {
            refused(what + ": " + ResultCodes.text(code), ResultCodes.isDenial(code));
        } else if (!ResultCodes.isLoss(code)) {
            retryLater(what + ": " + ResultCodes.text(code));
        }
    }

    /** A name without a unique part can also collide with a child that was created by hand. */
    private String exhausted() {
        String collision = settings.naming().isProtected() ? "" : "a child already has the next name, or ";
        return "creating a candidate under " + settings.parent() + ": " + collision
                + SequenceNumber.exhausted(settings.parent());
    }

    private void refused(String why, boolean isDenial) {
        outbox.add(new CampaignEffect.Refused(why, isDenial));
        retryLater(why);
        problem = isConnected ? Problems.of(isDenial, why) : null;
    }

    private void retryLater(String what) {
        if (isConnected) {
            problem = Problems.of(false, what);
            outbox.notifyListener(CandidacyEvent.Warning.of(what + "; retrying in " + RETRY_MILLIS + " ms"));
            retryAfterPause();
        }
    }

    private void retryAfterPause() {
        retryAtNanos = now + TimeUnit.MILLISECONDS.toNanos(RETRY_MILLIS);
        outbox.ignorePendingReplies();
    }
}
