package io.matriarch.console.stream;

import io.matriarch.admin.connection.Credentials;
import io.matriarch.console.znode.ChangeLog;
import io.matriarch.server.history.Change;
import io.matriarch.server.history.ChangeHistory;
import io.matriarch.server.history.ChangeHistory.Position;
import io.matriarch.server.http.HttpStream;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Replays the transaction log to one stream and then attaches the stream to the live {@link Feed}. It reads the next page only after the
 * client has received the previous one, and never blocks a thread.
 */
final class CatchUp {
    private static final int PAUSE_MILLIS = 50;
    /** The maximum number of consecutive pauses without progress. */
    private static final int MAX_PAUSES = 200;

    private final ChangeLog past;
    private final Feed feed;
    private final List<Credentials> caller;
    private final HttpStream stream;
    private Position at;
    private int pauses;
    private volatile boolean isClosed;

    CatchUp(ChangeLog past, Feed feed, List<Credentials> caller, HttpStream stream, Position from) {
        this.past = past;
        this.feed = feed;
        this.caller = caller;
        this.stream = stream;
        this.at = from;
        stream.whenClosed(() -> isClosed = true);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // a failure closes the stream
    void next() {
        if (!isClosed) {
            past.changes(caller, feed.path(), at).whenComplete(this::take);
        }
    }

    private void take(ChangeHistory.@Nullable Page page, @Nullable Throwable failure) {
        if (page == null) {
            stream.end(); // the client reconnects with its last event id
        } else if (pauses > MAX_PAUSES) {
            skipToNow();
        } else {
            take(page);
        }
    }

    /** Gives up on committed transactions that do not appear in the log, as when its last record is damaged. */
    @SuppressWarnings("FutureReturnValueIgnored") // a failure closes the stream
    private void skipToNow() {
        pauses = 0;
        past.now().whenComplete((now, failure) -> {
            if (now != null && now.zxid().isAfter(at.zxid())) {
                take(new ChangeHistory.Page(List.of(), at, false, now.zxid()));
            } else {
                stream.end();
            }
        });
    }

    /** Sends the changes in {@code page} and continues after it. */
    void take(ChangeHistory.Page page) {
        StringBuilder text = new StringBuilder();
        if (page.start() != null) {
            // The requested position is no longer in the log. Continue with the oldest part that remains.
            at = ChangeLog.after(page.start());
            text.append(feed.gap(at));
        } else {
            pauses = page.next().equals(at) ? pauses + 1 : 0;
            at = page.next();
            for (Change change : page.changes()) {
                text.append(feed.event(change));
            }
        }
        boolean isWhole = page.isWhole();
        if (text.isEmpty()) {
            proceed(isWhole);
        } else {
            stream.send(text.toString(), () -> proceed(isWhole));
        }
    }

    private void proceed(boolean isWhole) {
        if (isClosed || (isWhole && feed.join(stream, at))) {
            return;
        } else if (pauses == 0) {
            next();
        } else {
            // The newest transactions have not been written to the log yet.
            CompletableFuture.delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS)
                    .execute(this::next);
        }
    }
}
