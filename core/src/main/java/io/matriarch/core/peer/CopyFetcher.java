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

    CopyFetcher(ZabContext zab) {
        this.zab = zab;
    }

    /** Plans or starts an attempt if the rules name a source. Called at the end of each step in which this server withholds its vote. */
    void advance() {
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

    /** Whether the arriving tree does not fit next to the current one. */
    boolean lacksRoom() {
        return attempt != null && attempt.incoming != null && attempt.incoming.lacksRoom();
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

    void received(ServerId from, CopyMessage response) {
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

    /** Removes and returns the copy once it can be installed; null until then. */
    @Nullable
    IncomingCopy takeComplete() {
        IncomingCopy incoming = attempt == null ? null : attempt.incoming;
        if (incoming == null || !incoming.isComplete()) {
            return null;
        }
        attempt = null;
        delayMillis = FIRST_DELAY_MILLIS;
        return incoming;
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
