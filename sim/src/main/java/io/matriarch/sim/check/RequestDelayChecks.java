package io.matriarch.sim.check;

import static io.matriarch.sim.check.InvariantViolation.require;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.client.Reply;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Checks that one server process responds to the oldest request of each connection within the session timeout, or closes the connection.
 * The time counts from the request's first byte or the previous response, wherever the request waits. It does not count while the client is
 * behind in reading.
 */
public final class RequestDelayChecks {
    private static final long MILLI = 1_000_000;

    private static final class Connection {
        final int timeoutMillis;
        int unanswered;
        /** The unanswered pings that arrived before all unanswered requests. Their responses are in order, and so count. */
        int earlierPings;

        boolean isArriving;
        boolean isPaused;
        boolean isBehind;
        long sinceNanos;

        Connection(int timeoutMillis) {
            this.timeoutMillis = timeoutMillis;
        }

        boolean isWaiting() {
            return !isBehind && (unanswered > 0 || isArriving || isPaused);
        }
    }

    private final int sid;
    private final long slackMillis;
    private final Map<LinkId, Connection> connections = new LinkedHashMap<>();
    private long nowNanos;

    /** {@code slackMillis} is the granularity of the server's timer. */
    public RequestDelayChecks(int sid, long slackMillis) {
        this.sid = sid;
        this.slackMillis = slackMillis;
    }

    public void stepped(Event event, List<Effect> effects, long nanos) {
        nowNanos = nanos;
        if (event instanceof Event.ClientFrame frame) {
            update(frame.link(), link -> {
                link.isArriving = false;
                // Pings and credentials have negative xids, and their responses can overtake others.
                int xid = new JuteReader(frame.frame()).readInt();
                link.earlierPings += xid == Reply.XID_PING && link.unanswered == 0 ? 1 : 0;
                link.unanswered += xid > 0 ? 1 : 0;
            });
        } else if (event instanceof Event.RequestArriving arriving) {
            update(arriving.link(), link -> link.isArriving = true);
        } else if (event instanceof Event.LinkWritable writable) {
            update(writable.link(), link -> link.isBehind = false);
        } else if (event instanceof Event.LinkDown down) {
            connections.remove(down.link());
        }
        effects.forEach(this::emitted);
    }

    private void emitted(Effect effect) {
        if (effect instanceof Effect.SendReply send && send.reply().xid() > 0) {
            update(send.link(), link -> {
                link.unanswered--;
                link.sinceNanos = nowNanos;
            });
        } else if (effect instanceof Effect.SendReply send && send.reply().xid() == Reply.XID_PING) {
            update(send.link(), link -> {
                if (link.earlierPings > 0) {
                    link.earlierPings--;
                    link.sinceNanos = nowNanos;
                }
            });
        } else if (effect instanceof Effect.SendConnectResponse send) {
            connections.put(send.link(), new Connection(send.response().timeoutMillis()));
        } else if (effect instanceof Effect.AwaitWritable await) {
            update(await.link(), link -> link.isBehind = true);
        } else if (effect instanceof Effect.PauseReads pause) {
            update(pause.link(), link -> link.isPaused = true);
        } else if (effect instanceof Effect.ResumeReads resume) {
            update(resume.link(), link -> link.isPaused = false);
        } else if (effect instanceof Effect.CloseLink close) {
            connections.remove(close.link());
        }
    }

    private void update(LinkId id, Consumer<Connection> change) {
        Connection link = connections.get(id);
        if (link != null) {
            link.sinceNanos = link.isWaiting() ? link.sinceNanos : nowNanos;
            change.accept(link);
        }
    }

    /** Checks the waiting requests. The server must have processed all events and timers up to now. */
    public void check(long nanos) {
        connections.forEach((id, link) -> {
            long millis = (nanos - link.sinceNanos) / MILLI;
            require(
                    !link.isWaiting() || millis <= link.timeoutMillis + slackMillis,
                    Invariant.BOUNDED_DELAY,
                    () -> "a request on " + id + " of server " + sid + " has waited for " + millis
                            + " ms; the session timeout is " + link.timeoutMillis + " ms");
        });
    }
}
