package io.matriarch.core.zab.leader;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.LogEntry;
import io.matriarch.core.zab.log.History;
import io.matriarch.wire.Zxid;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads the history in order for one learner, a batch at a time: from memory if it is still there, and otherwise from the log. */
final class HistoryReader {
    private final History history;
    private final EffectSink out;
    private final long readId;
    private final Deque<LogEntry> batch = new ArrayDeque<>();
    /** The position at which the next batch starts. */
    private Zxid fetched = Zxid.NONE;
    /** The log read that storage has open; null if there is none. */
    private Effect.@Nullable ReadLog open;

    private boolean isWaiting;

    HistoryReader(History history, EffectSink out, LinkId link) {
        this.history = history;
        this.out = out;
        this.readId = link.value();
    }

    /** Starts a read of the log, which storage refuses if the range exceeds {@code sizeFactor} times the snapshot. */
    void openLog(Zxid after, Zxid upTo, double sizeFactor) {
        fetched = after;
        open = new Effect.ReadLog(readId, after, upTo, sizeFactor);
        continueLog();
    }

    /** A second request in flight would reopen a finished range, and deliver it twice. */
    void continueLog() {
        if (open != null && !isWaiting) {
            isWaiting = true;
            out.emit(open);
        }
    }

    /** Whether {@link #logRead} is due. */
    boolean isWaiting() {
        return isWaiting;
    }

    void logRead(Event.LogRead read) {
        isWaiting = false;
        batch.addAll(read.entries());
        if (read.progress() == Event.LogRead.Progress.DONE) {
            fetched = Objects.requireNonNull(open).upTo();
        }
        if (read.progress() != Event.LogRead.Progress.MORE) {
            open = null;
        }
    }

    /** Returns the entry that follows {@code position}. Returns null if there is none, or if this reader {@link #isWaiting} for it. */
    @Nullable
    LogEntry next(Zxid position) {
        while (!batch.isEmpty() && !batch.getFirst().zxid().isAfter(position)) {
            batch.removeFirst();
        }
        if (batch.isEmpty()) {
            fetch(fetched.isAfter(position) ? fetched : position);
        }
        return batch.peekFirst();
    }

    private void fetch(Zxid after) {
        Zxid base = history.recentCommits().base();
        if (open != null) {
            continueLog();
        } else if (base.isAfter(after)) {
            openLog(after, base, 0);
        } else {
            batch.addAll(history.batchAfter(after, history.config().pieceBytes()));
        }
    }

    /** Releases the batch and the log. */
    void reset() {
        batch.clear();
        fetched = Zxid.NONE;
        isWaiting = false;
        if (open != null) {
            open = null;
            out.emit(new Effect.EndLogRead(readId));
        }
    }
}
