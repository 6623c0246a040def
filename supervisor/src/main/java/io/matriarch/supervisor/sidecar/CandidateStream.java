package io.matriarch.supervisor.sidecar;

import io.matriarch.candidate.Candidacy;
import io.matriarch.candidate.CandidacyEvent;
import io.matriarch.candidate.ElectionFollower;
import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.Member;
import io.matriarch.supervisor.LeasePromise;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.DefaultHttpContent;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The candidacy of one connected service, and the lines that report it. Runs on the connection's event loop.
 *
 * <p>A lease is reported as a time on the service's clock. If a reading c of that clock arrived at time s, the service's clock showed at
 * least c then. A lease that ends at time e therefore lasts at least until it shows c + (e - s), however long the reading or the line was
 * delayed. The znode is kept until e, unless the service closes the connection or reports the end of a drain. The sidecar closes the
 * connection only after e.
 */
final class CandidateStream {
    private static final int LINES_PER_SILENCE = 4;
    private static final long MIN_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final Channel channel;
    private final ElectionMonitor monitor;
    private final StreamRequest request;
    private final boolean hasHeartbeats;
    private final long silenceNanos;
    private final LeasePromise promise = new LeasePromise();
    private final Candidacy candidacy;
    private final @Nullable ElectionFollower follower;

    private long clockMillis;
    private long clockReceivedNanos;

    /** The last sign of life. No lease reaches beyond {@link #silenceNanos} after it, so a silent service can be replaced then. */
    private long heardNanos;

    private boolean isWaiting;
    private volatile boolean isSuspended;

    /** Null until the stream has ended. */
    private volatile @Nullable String endReason;

    private @Nullable Member leader;
    private @Nullable Future<?> timer;

    /** The last request of an operator to step down. */
    private @Nullable Drain drain;

    /** {@code finished} is released when the service has given up the leadership. */
    private record Drain(Leadership leadership, CountDownLatch finished) {}

    /**
     * Joins the election. The caller sends the response's head, and then calls {@link #report}.
     *
     * @param hasHeartbeats whether the service answers each line with a reading of its clock
     * @param silence the time after which a service that stops answering leaves the election
     * @throws IllegalArgumentException if the request is invalid
     */
    CandidateStream(
            Channel channel,
            ElectionSession session,
            ElectionMonitor monitor,
            StreamRequest request,
            boolean hasHeartbeats,
            Duration silence) {
        this.channel = channel;
        this.monitor = monitor;
        this.request = request;
        this.hasHeartbeats = hasHeartbeats;
        this.silenceNanos = silence.toNanos();
        this.clockMillis = request.clockMillis();
        this.clockReceivedNanos = System.nanoTime();
        this.heardNanos = clockReceivedNanos;
        this.candidacy = session.candidacy(request.path())
                .layout(request.layout())
                .priority(request.priority())
                .content(request.data())
                .listener(this::listen)
                .drain(this::awaitDrain)
                .start();
        this.follower = request.isLock()
                ? null
                : session.follow(request.path())
                        .listener(first -> channel.eventLoop().execute(() -> {
                            leader = first.orElse(null);
                            report();
                        }))
                        .start();
        if (!request.isLock()) {
            monitor.joined(candidacy);
        }
    }

    /** Runs on a thread of the library, which renews the lease until this method has returned. */
    private void awaitDrain(Leadership leadership) throws InterruptedException {
        if (request.graceMillis() > 0 && channel.isOpen()) {
            Drain started = new Drain(leadership, new CountDownLatch(1));
            channel.eventLoop().execute(() -> {
                drain = started;
                report();
            });
            var _ = started.finished().await(request.graceMillis(), TimeUnit.MILLISECONDS);
        }
    }

    /** Hands over at once, because the service will not use this token again. A late message must not affect a later leadership. */
    void drained(long fencingToken) {
        if (drain != null
                && drain.leadership().fencingToken() == fencingToken
                && drain.leadership().isCurrent()) {
            promise.waive();
            drain.finished().countDown();
        }
    }

    /** Runs on a thread of the library, which deletes the znode only after this method has returned. */
    private void listen(CandidacyEvent event) {
        if (channel.isOpen()) {
            channel.eventLoop().execute(() -> handle(event));
        }
        if (event instanceof CandidacyEvent.SteppedDown down) {
            // The release of a lock is routine, and can be frequent.
            if (!request.isLock() || channel.isOpen()) {
                monitor.steppedDown(request.path(), down.leadership().term(), reasonOf(down));
            }
            promise.awaitEnd();
        } else if (event instanceof CandidacyEvent.Warning warning) {
            monitor.warn(warning.message());
        }
    }

    /** The library does not know why this stream has resigned or left. */
    private String reasonOf(CandidacyEvent.SteppedDown down) {
        return Objects.requireNonNullElse(endReason, isSuspended ? "no heartbeat arrived in time" : down.reason());
    }

    private void handle(CandidacyEvent event) {
        if (event instanceof CandidacyEvent.SteppedDown down && request.isLock()) {
            end("lost", reasonOf(down));
        } else if (event instanceof CandidacyEvent.Waiting && !request.waits()) {
            end("busy", "another candidate is ahead");
        } else if (event instanceof CandidacyEvent.Waiting) {
            isWaiting = true;
            report();
        } else if (event instanceof CandidacyEvent.Leading
                || event instanceof CandidacyEvent.SteppedDown
                || event instanceof CandidacyEvent.SessionLost) {
            isWaiting = false;
            report();
        }
    }

    void heartbeat(long readingMillis) {
        clockMillis = readingMillis;
        clockReceivedNanos = System.nanoTime();
        heard();
    }

    private void heard() {
        heardNanos = System.nanoTime();
        if (isSuspended && endReason == null) {
            isSuspended = false;
            candidacy.resign(); // ends the pause
        }
    }

    /** Sends the current state, and schedules the next line. */
    void report() {
        if (endReason != null) {
            return;
        }
        if (!hasHeartbeats && channel.isWritable()) {
            heard();
        }
        long nowNanos = System.nanoTime();
        long leftNanos = heardNanos + silenceNanos - nowNanos;
        if (leftNanos <= 0 && !isSuspended) {
            isSuspended = true;
            isWaiting = false;
            candidacy.resign(ChronoUnit.FOREVER.getDuration());
        }
        Leadership leadership = isSuspended ? null : candidacy.leadership().orElse(null);
        Drain current = drain != null && drain.leadership().equals(leadership) ? drain : null;
        if (current != null && current.finished().getCount() == 0) {
            leadership = null;
        }
        Duration lease = leadership == null ? Duration.ZERO : promise.extend(leadership, Duration.ofNanos(leftNanos));
        long intervalNanos = silenceNanos / LINES_PER_SILENCE;
        StreamLine line;
        if (leadership == null || lease.isZero()) {
            line = new StreamLine(isSuspended ? "suspended" : isWaiting ? "waiting" : "joining");
        } else {
            long validMillis = TimeUnit.NANOSECONDS.toMillis(nowNanos - clockReceivedNanos + lease.toNanos());
            line = new StreamLine("leading")
                    .put("validUntil", clockMillis + validMillis)
                    .put("fencingToken", Long.toString(leadership.fencingToken()))
                    .put("term", leadership.term());
            if (current != null) {
                line.put("draining", true);
            }
            // The servers may have granted a shorter session timeout. The difference is a quarter of it.
            intervalNanos = Math.min(
                    intervalNanos,
                    leadership.timeToStop().minus(leadership.remaining()).toNanos() / 2);
            intervalNanos = nextLineNanos(intervalNanos, lease);
        }
        if (leader != null) {
            String data = new String(leader.content(), StandardCharsets.UTF_8);
            line.putLeader(leader.sequence(), data);
        }
        candidacy.problems().stream().findFirst().ifPresent(problem -> line.put("problem", problem.message()));
        if (channel.isWritable()) {
            send(line);
        }
        schedule(this::report, intervalNanos);
    }

    /** Shortens the interval as a lease runs out, so that even a late renewal reaches the service before its lease has expired. */
    static long nextLineNanos(long intervalNanos, Duration lease) {
        return Math.min(intervalNanos, Math.max(MIN_INTERVAL_NANOS, lease.toNanos() / 2));
    }

    /** Sends the last line and leaves the election. The connection is closed when the last reported lease has expired. */
    void end(String state, String reason) {
        if (endReason == null) {
            send(new StreamLine(state).put("reason", reason));
            leave(reason);
            schedule(this::disconnect, promise.remainingNanos());
        }
    }

    private void disconnect() {
        var _ = channel.close();
    }

    /** Releases the znode at once. Either the service has closed the connection, or its lease has expired. */
    void closed() {
        promise.waive();
        cancelTimer();
        if (endReason == null) {
            leave("the service closed its connection");
        }
    }

    private void leave(String reason) {
        endReason = reason;
        var _ = candidacy.closeAsync();
        if (follower != null) {
            follower.close();
            monitor.left(candidacy);
        }
    }

    private void send(StreamLine line) {
        var _ = channel.writeAndFlush(new DefaultHttpContent(Unpooled.wrappedBuffer(line.bytes())));
    }

    private void schedule(Runnable task, long nanos) {
        cancelTimer();
        timer = channel.eventLoop().schedule(task, nanos, TimeUnit.NANOSECONDS);
    }

    private void cancelTimer() {
        if (timer != null) {
            timer.cancel(false);
        }
    }
}
