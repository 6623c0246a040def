package io.matriarch.server.link;

import io.matriarch.wire.JuteWriter;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Buffers the output of one connection during a batch, so that a single system call sends it at the end. Core thread only. */
public final class Outbox {
    private static final int MIN_BYTES = 1024;
    /** Above this size, copying costs more than an additional write. */
    private static final int MAX_GATHERED_BYTES = 256 * 1024;

    private static final byte[] NONE = new byte[0];

    private final Conduit conduit;
    private final Consumer<Outbox> touched;
    /** The buffered output, from index 0 to {@link #length}. The array is reused while the connection is active. */
    private byte[] gathered = NONE;

    private int length;
    private boolean isInUse;
    private boolean isTouched;

    private long appendedBytes;
    private long mostTakenBytes;
    private long lastTakenNanos;
    private int keptBytes = Integer.MAX_VALUE;

    /** Creates the outbox of a Netty channel. {@code touched} is called once per batch if there is output to {@link #flush}. */
    public Outbox(Channel channel, Consumer<Outbox> touched) {
        this(new ChannelConduit(channel), touched);
    }

    /** Creates an outbox. {@code touched} is called once per batch if there is output to {@link #flush}. */
    public Outbox(Conduit conduit, Consumer<Outbox> touched) {
        this.conduit = conduit;
        this.touched = touched;
    }

    /** Appends a copy of the contents of {@code writer}. */
    public void append(JuteWriter writer) {
        append(writer.array(), 0, writer.length());
    }

    /** Appends a copy of {@code count} bytes. */
    public void append(byte[] array, int offset, int count) {
        if (length > 0 && length + count > MAX_GATHERED_BYTES) {
            handOver(0);
        }
        if (gathered.length - length < count) {
            int needed = length + count;
            gathered = Arrays.copyOf(
                    gathered, Math.max(MIN_BYTES, Math.max(needed, Math.min(2 * length, MAX_GATHERED_BYTES))));
        }
        System.arraycopy(array, offset, gathered, length, count);
        length += count;
        appendedBytes += count;
        if (!isTouched) {
            isTouched = true;
            touched.accept(this);
        }
    }

    /** Passes the buffer to the connection, which queues everything after the first {@code sent} bytes. */
    private void handOver(int sent) {
        conduit.write(gathered, sent, length - sent);
        gathered = NONE;
        length = 0;
    }

    /** Returns the number of unsent bytes, including those in the buffer. */
    public long backlogBytes() {
        return conduit.waitingBytes() + length;
    }

    /** Returns how long the queued output has made no progress, as observed by calls of this method. Returns 0 if nothing is queued. */
    public long stalledMillis(long nowNanos) {
        long backlog = backlogBytes();
        // Netty adds an overhead to each queued write, so this value can decrease. Only an increase is progress.
        long taken = appendedBytes - backlog;
        if (backlog == 0 || taken > mostTakenBytes || lastTakenNanos == 0) {
            mostTakenBytes = taken;
            lastTakenNanos = nowNanos;
        }
        return TimeUnit.NANOSECONDS.toMillis(nowNanos - lastTakenNanos);
    }

    /** Passes all buffered output to the socket. A failure closes the connection. */
    public void flush() {
        isTouched = false;
        if (length > 0) {
            isInUse = true;
            int sent = conduit.writeNow(gathered, length);
            if (sent == length) {
                length = 0;
                gathered = gathered.length > keptBytes ? NONE : gathered;
                return;
            }
            handOver(sent);
        }
        conduit.flush();
    }

    /** Flushes, and calls {@code outcome} when the socket has accepted everything appended so far. */
    public void flushThen(Conduit.Outcome outcome) {
        flush();
        conduit.whenTaken(outcome);
    }

    /** Like {@link #flushThen}, but also sends close_notify on a TLS connection. */
    public void endThen(Conduit.Outcome outcome) {
        flush();
        conduit.end(outcome);
    }

    /**
     * Like {@link #flushThen}, for a Netty channel only.
     *
     * @deprecated use {@link #flushThen}, which works for every connection
     */
    @Deprecated
    public ChannelFuture flushAndTell() {
        flush();
        return ofNetty().written();
    }

    /**
     * Like {@link #endThen}, for a Netty channel only.
     *
     * @deprecated use {@link #endThen}, which works for every connection
     */
    @Deprecated
    public ChannelFuture flushAndEnd() {
        flush();
        return ofNetty().ended();
    }

    private ChannelConduit ofNetty() {
        if (conduit instanceof ChannelConduit channel) {
            return channel;
        }
        throw new IllegalStateException("this connection has no channel; use flushThen or endThen");
    }

    /** Limits the size of the buffer that is kept from one batch to the next. */
    public void keepAtMost(int bytes) {
        keptBytes = bytes;
    }

    /** Discards the buffered output of a closed connection. */
    public void discard() {
        gathered = NONE;
        length = 0;
    }

    /** Frees the buffer if it has not been used since the previous call. */
    public void trim() {
        if (!isInUse && length == 0) {
            gathered = NONE;
        }
        isInUse = false;
    }
}
