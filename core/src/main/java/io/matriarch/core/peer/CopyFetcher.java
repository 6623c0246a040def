package io.matriarch.core.peer;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Now;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.zab.learner.IncomingCopy;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.CopyMessage;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Fetches a provisional copy for a looking voter that may not vote (ZAB-21). Each attempt follows a delay, which grows with the failures.
 * The first delay lets the other voters respond, because they usually have a leader that makes the copy unnecessary.
 */
final class CopyFetcher {
    private static final int FIRST_DELAY_MILLIS = 50;
    private static final int MAX_DELAY_MILLIS = 30_000;

    private final ZabContext zab;
    private final IntegrityChecks integrity;
    private final Looking looking;

    /** The sources that have failed. Each is asked again only after the others. */
    private final Set<ServerId> failedSources = new TreeSet<>();

    private @Nullable Attempt attempt;
    private int delayMillis = FIRST_DELAY_MILLIS;

    /** The end of the delay before the next attempt; Long.MAX_VALUE if none is planned. */
    private long startNanos = Long.MAX_VALUE;

    private static final class Attempt {
        final ServerId source;
        final long id;
        long progressNanos;

        /** Null until the first piece has arrived. */
        @Nullable
        IncomingCopy incoming;

        Attempt(ServerId source, Now now) {
            this.source = source;
            this.id = now.nanos();
            this.progressNanos = now.nanos();
        }

        boolean needsSource() {
            return incoming == null || !incoming.isReceived();
        }
    }

    CopyFetcher(ZabContext zab, IntegrityChecks integrity, Looking looking) {
        this.zab = zab;
        this.integrity = integrity;
        this.looking = looking;
    }

    /** Installs a complete copy if this server has released its tree for it, and so does not vote. */
    void replaceReleasedTree() {
        if (zab.history().isReleased()) {
            install();
        }
    }

    /** Installs, plans or starts a copy. Called at the end of each step in which this server takes part in an election. */
    void advance() {
        if (!mayChangeHistory()) {
            cancelPlan();
        } else if (!install()) {
            plan();
        }
    }

    /**
     * Whether no election waits for this server's vote and no leader has its connection, so that neither would see its history change. A
     * copy that has started continues otherwise too, because that election can fail.
     */
    private boolean mayChangeHistory() {
        ServerId leader = looking.chosenLeader();
        return leader == null ? looking.isAbstaining() : isFirstArrivingFrom(leader);
    }

    /** Plans or starts an attempt if the rules name a source. */
    private void plan() {
        ServerId source = attempt == null ? nextSource() : null;
        if (source == null) {
            cancelPlan();
        } else if (startNanos == Long.MAX_VALUE) {
            startNanos = zab.now().plusMillis(delayMillis);
        } else if (zab.now().isAtOrAfter(startNanos)) {
            cancelPlan();
            attempt = new Attempt(source, zab.now());
            zab.out().emit(new Effect.SendRepair(source, new CopyMessage.Request(attempt.id, true)));
        }
    }

    private @Nullable ServerId nextSource() {
        ServerId untried = zab.guard().copySource(failedSources);
        if (untried != null || failedSources.isEmpty()) {
            return untried;
        }
        failedSources.clear();
        return zab.guard().copySource(failedSources);
    }

    /** Whether {@code source} has begun to send this server's first copy. A server with an older copy needs only a DIFF from a leader. */
    boolean isFirstArrivingFrom(ServerId source) {
        return attempt != null
                && attempt.incoming != null
                && attempt.source.equals(source)
                && zab.guard().isEmpty();
    }

    /** Cancels an attempt that has not started. */
    void cancelPlan() {
        startNanos = Long.MAX_VALUE;
    }

    /** Handles a response to a request for a copy. An arriving tree that does not fit next to the current one replaces it, or ends. */
    void received(ServerId from, CopyMessage response) {
        accept(from, response);
        if (attempt == null || attempt.incoming == null || !attempt.incoming.lacksRoom()) {
            return;
        }
        if (mayChangeHistory()) {
            looking.withdraw("this server makes room for a newer copy");
            zab.history().release(zab.now());
        } else {
            abandon();
        }
    }

    private void accept(ServerId from, CopyMessage response) {
        Attempt current = attempt;
        if (current == null || current.id != response.id() || !current.source.equals(from) || !current.needsSource()) {
            return;
        }
        try {
            if (response instanceof CopyMessage.Piece piece) {
                current.progressNanos = zab.now().nanos();
                incomingOf(current, piece).received(piece);
            } else {
                fail(current, "it refused, or a piece was lost");
            }
        } catch (MalformedException e) {
            fail(current, String.valueOf(e.getMessage()));
        }
    }

    private IncomingCopy incomingOf(Attempt current, CopyMessage.Piece piece) {
        if (current.incoming == null) {
            CopyMessage.Header header = piece.header();
            if (header == null) {
                throw new MalformedException("its first piece has no header");
            }
            current.incoming = new IncomingCopy(zab, current.source, current.id, header);
            log("this server may not vote yet, and copies the data of server " + current.source + " up to "
                    + header.lastLogged() + " meanwhile");
        }
        return current.incoming;
    }

    void pieceWritten(long snapshotId) {
        if (attempt != null && attempt.incoming != null && attempt.incoming.pieceWritten(snapshotId)) {
            attempt.progressNanos = zab.now().nanos();
        }
    }

    /** A request or its response may have been lost with the connection. */
    void electionLinkDown(ServerId peer) {
        if (attempt != null && attempt.source.equals(peer) && attempt.needsSource()) {
            fail(attempt, "the connection was closed");
        }
    }

    void timePassed(Now now) {
        if (attempt != null && now.isAtOrAfter(deadlineNanos())) {
            fail(attempt, "no progress for " + now.millisSince(attempt.progressNanos) + " ms");
        }
    }

    long deadlineNanos() {
        if (attempt == null) {
            return startNanos;
        }
        return attempt.needsSource() ? attempt.progressNanos + zab.limits().initMillis() * 1_000_000L : Long.MAX_VALUE;
    }

    private void fail(Attempt failed, String reason) {
        log("cannot copy the data of server " + failed.source + ": " + reason);
        failedSources.add(failed.source);
        abandon();
        delayMillis = Math.min(2 * delayMillis, MAX_DELAY_MILLIS);
    }

    /** Installs the copy if it is complete, and returns whether it was. */
    private boolean install() {
        IncomingCopy incoming = attempt == null ? null : attempt.incoming;
        if (incoming == null || !incoming.isComplete()) {
            return false;
        }
        attempt = null;
        delayMillis = FIRST_DELAY_MILLIS;
        looking.restartVote("this server has copied another voter's data", () -> integrity.install(incoming));
        return true;
    }

    /** Ends the current attempt, if any. */
    void abandon() {
        if (attempt != null && attempt.incoming != null) {
            attempt.incoming.abandon();
        }
        attempt = null;
        cancelPlan();
    }

    private void log(String text) {
        zab.out().trace(new TraceEvent.Notice(TraceEvent.Topic.STORAGE, text));
    }
}
