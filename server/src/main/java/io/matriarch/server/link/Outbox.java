package io.matriarch.server.link;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteWriter;
import io.netty.channel.Channel;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Buffers the output of one connection during a batch, so that a single system call sends it at the end. A client's large response is
 * paced: each turn of the event loop copies, encrypts and sends only a part of it. While a client does not read, its outbox holds
 * only exact copies of small messages and references to large buffers. Core thread only.
 */
public final class Outbox {
    private static final int MIN_BYTES = 128;

    /** The least that is gathered or encrypted at once, however many clients share the memory. */
    private static final int MIN_CHUNK_BYTES = 4096;

    /** Two TLS records. */
    private static final int MAX_ENCRYPTED_BYTES = 32 * 1024;

    /** Above this size, copying costs more than an additional write. */
    private static final int MAX_GATHERED_BYTES = 256 * 1024;

    private static final byte[] NONE = new byte[0];

    private final Conduit conduit;
    private final Consumer<Outbox> touched;

    /** Runs a task in the next turn of the event loop. Null if output is not paced. */
    private final @Nullable Executor nextTurn;

    /** The output before {@link #gathered}, or null if there is none. */
    private @Nullable PacedOutput paced;

    /** Whether the next part of {@link #paced} waits for the socket or for its turn. */
    private boolean isWaiting;
    /** The buffered output, from index 0 to {@link #length}. The array is reused while the connection is active. */
    private byte[] gathered = NONE;

    private int length;
    private boolean isInUse;
    private boolean isTouched;
    private boolean hasSentChunk;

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
        this(conduit, touched, null);
    }

    /** Creates an outbox that paces large responses, unless {@code nextTurn} is null. */
    public Outbox(Conduit conduit, Consumer<Outbox> touched, @Nullable Executor nextTurn) {
        this.nextTurn = nextTurn;
        this.conduit = conduit;
        this.touched = touched;
    }

    /** Whether this is a client's outbox, whose output can wait for a later turn. */
    public boolean isPaced() {
        return nextTurn != null;
    }

    /** Whether output has been appended since the last {@link #flush}. */
    public boolean isTouched() {
        return isTouched;
    }

    /** Appends the contents of {@code writer}, which the caller can then reuse. */
    public void append(JuteWriter writer) {
        if (writer.totalLength() == writer.length() && (nextTurn == null || writer.length() <= MAX_GATHERED_BYTES)) {
            append(writer.array(), 0, writer.length());
        } else {
            writer.pieces().forEach(this::appendShared);
        }
    }

    /** Appends bytes that never change. A paced outbox copies them only when it sends them. */
    public void appendShared(Bytes bytes) {
        if (nextTurn == null) {
            // A single copy of a large packet would need contiguous free regions of the heap.
            for (int at = 0; at < bytes.length(); at += MAX_GATHERED_BYTES) {
                append(bytes.array(), bytes.offset() + at, Math.min(MAX_GATHERED_BYTES, bytes.length() - at));
            }
            return;
        }
        queueGathered(0).add(bytes);
        appended(bytes.length());
    }

    /** Appends a copy of {@code count} bytes. */
    public void append(byte[] array, int offset, int count) {
        if (gathered.length - length < count) {
            makeRoom(count);
        }
        System.arraycopy(array, offset, gathered, length, count);
        length += count;
        appended(count);
    }

    private void makeRoom(int count) {
        if (length > 0 && length + count > chunkBytes()) {
            if (isPaced()) {
                queueGathered(0);
            } else {
                sendChunk();
            }
        }
        int needed = length + count;
        if (needed > gathered.length) {
            gathered =
                    Arrays.copyOf(gathered, Math.max(MIN_BYTES, Math.max(needed, Math.min(2 * length, chunkBytes()))));
        }
    }

    /**
     * Writes the first full chunk of a batch directly, so that its array can be reused. Later chunks are queued, because senders end their
     * turn only when there is a backlog.
     */
    private void sendChunk() {
        int sent = hasSentChunk ? 0 : conduit.writeNow(gathered, length);
        hasSentChunk = true;
        if (sent == length) {
            length = 0;
        } else {
            handOver(sent);
        }
    }

    private int chunkBytes() {
        return Math.max(MIN_CHUNK_BYTES, Math.min(keptBytes, MAX_GATHERED_BYTES));
    }

    /** Moves the buffered output after the first {@code sent} bytes to the paced output, and returns that. */
    private PacedOutput queueGathered(int sent) {
        paced = paced == null ? new PacedOutput() : paced;
        if (length > sent) {
            paced.add(Bytes.wrap(Arrays.copyOfRange(gathered, sent, length)));
        }
        length = 0;
        return paced;
    }

    /** Visits the output that a paced outbox still holds after a flush. */
    public void forEachUnsent(Consumer<Bytes> action) {
        if (paced != null) {
            paced.forEachPiece(action);
        }
    }

    private void appended(int count) {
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
        return conduit.waitingBytes() + length + (paced == null ? 0 : paced.bytes());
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

    /** Passes the buffered output to the socket. Paced output continues in later turns. A failure closes the connection. */
    public void flush() {
        isTouched = false;
        hasSentChunk = false;
        isInUse |= length > 0;
        int sent = paced == null && length > 0 ? conduit.writeNow(gathered, length) : 0;
        if (paced == null && sent == length) {
            length = 0;
            if (sent == 0) {
                conduit.flush();
            }
        } else if (isPaced()) {
            PacedOutput rest = queueGathered(sent);
            if (!isWaiting) {
                sendPart(rest);
            }
        } else {
            handOver(sent);
            conduit.flush();
        }
        if (length == 0 && (isWaiting || gathered.length > keptBytes)) {
            gathered = NONE;
        }
    }

    private void sendPart(PacedOutput rest) {
        isWaiting = true;
        rest.sendTo(conduit, Math.min(MAX_ENCRYPTED_BYTES, chunkBytes()));
        if (rest.isEmpty()) {
            paced = null;
            isWaiting = false;
            return;
        }
        conduit.whenTaken(isTaken -> {
            if (isTaken) {
                Objects.requireNonNull(nextTurn).execute(this::resume);
            } else {
                discard();
            }
        });
    }

    private void resume() {
        if (paced != null) {
            sendPart(paced);
        }
    }

    /** Flushes, and calls {@code outcome} when the socket has accepted everything appended so far. */
    public void flushThen(Conduit.Outcome outcome) {
        afterFlush(() -> conduit.whenTaken(outcome));
    }

    /** Like {@link #flushThen}, but also sends close_notify on a TLS connection. */
    public void endThen(Conduit.Outcome outcome) {
        afterFlush(() -> conduit.end(outcome));
    }

    private void afterFlush(Runnable action) {
        flush();
        if (paced == null) {
            action.run();
        } else {
            paced.add(action);
        }
    }

    /** Limits the size of the buffer that is kept from one batch to the next. */
    public void keepAtMost(int bytes) {
        keptBytes = bytes;
    }

    /** Discards the buffered output of a closed connection. */
    public void discard() {
        paced = null;
        isWaiting = false;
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
