package io.matriarch.server.client;

import io.matriarch.server.metrics.ClientMetrics;
import io.matriarch.server.metrics.OperationCounts;
import io.matriarch.server.metrics.Summary;
import io.matriarch.wire.BigEndian;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.OpType;
import io.matriarch.wire.client.Reply;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Counts the requests of one connection and measures their latency. It relies on responses arriving in request order. The exceptions are
 * some pings and authentication requests, which are not timed; if one overtakes a request, their measurements and outcomes are swapped.
 *
 * <p>Requests of the same kind from one socket read are measured as a group, at the response to the last of them. This keeps the overhead
 * low for a client that sends a million requests per second.
 *
 * <pre>
 * handshake   version int | last zxid long | timeout int | session long | …     (CLIENT-3)
 * request     xid int | operation int | usually a path: length int, bytes | …   (CLIENT-4)
 * </pre>
 */
final class RequestTimes {
    private static final int SESSION_AT = 16;
    private static final int OPERATION_AT = 4;
    private static final int PATH_AT = 12;
    /** The bytes of a response other than its data and Stat: the frame length, the header and the data length. */
    private static final int AROUND_DATA = 4 + Reply.HEADER_BYTES + 4;

    /** The initial capacity in groups, a power of two. A buffer that has grown large shrinks back to it when it is empty. */
    private static final int FIRST_ROOM = 4;

    private static final int KEPT_ROOM = 256;
    /** The start time of a group that is not timed. */
    private static final long UNTIMED = Long.MIN_VALUE;

    /** The subjects of requests that return no znode, by the ordinal of their operation. */
    private static final Subject[] OPERATIONS =
            Arrays.stream(OpType.values()).map(Subject::new).toArray(Subject[]::new);

    private static final Subject NOWHERE = new Subject(new byte[0]);

    private static final long[] NO_LONGS = new long[0];
    private static final int[] NO_INTS = new int[0];
    private static final Subject[] NO_SUBJECTS = new Subject[0];

    private final ClientMetrics metrics;
    // A ring buffer of the request groups in flight. The oldest is at index first.
    private long[] since = NO_LONGS;
    private int[] requests = NO_INTS;
    private int[] unanswered = NO_INTS;
    private long[] bytes = NO_LONGS;
    /** Null for a resumed session, and for reads of the root or of an invalid path. */
    private @Nullable Subject[] subjects = NO_SUBJECTS;

    private int first;
    private int count;
    /** Caches the top-level znode of the last read, because the next read usually has the same one. */
    private Subject lastRead = NOWHERE;

    private boolean hasHandshake;
    /** Whether a request in the oldest group succeeded. Nonexistent znodes must not appear as metric labels. */
    private boolean hasFound;

    /**
     * The common property of a group: the top-level znode that it reads, or else its operation. A znode's metric is created by the first
     * successful read, so that only existing znodes are reported.
     */
    private static final class Subject {
        final byte[] name;
        final @Nullable OpType operation;

        /** The name as a metric's key; null until the first successful read. */
        @Nullable
        String key;

        Subject(byte[] name) {
            this.name = name;
            this.operation = null;
        }

        Subject(OpType operation) {
            this.name = new byte[0];
            this.operation = operation;
        }
    }

    /** Creates the tracker. {@code hasHandshake} is true if the connection has already sent its handshake. */
    RequestTimes(ClientMetrics metrics, boolean hasHandshake) {
        this.metrics = metrics;
        this.hasHandshake = hasHandshake;
    }

    /** Records a received frame. */
    void requested(long nowNanos, Bytes frame) {
        if (hasHandshake) {
            requested(nowNanos, frame, frame.length() < OPERATION_AT + 4 ? OpCode.PING : intAt(frame, OPERATION_AT));
        } else {
            hasHandshake = true;
            handshake(frame);
        }
    }

    private void handshake(Bytes frame) {
        metrics.handshakes.increment();
        if (isReturning(frame)) {
            metrics.returns.increment();
            add(UNTIMED, 0, null);
        } else {
            add(UNTIMED, 0, OPERATIONS[OpType.CREATE_SESSION.ordinal()]);
        }
    }

    /** Returns whether a handshake resumes an existing session. */
    static boolean isReturning(Bytes handshake) {
        return handshake.length() >= SESSION_AT + 8
                && (intAt(handshake, SESSION_AT) | intAt(handshake, SESSION_AT + 4)) != 0;
    }

    private void requested(long nowNanos, Bytes frame, int operation) {
        OpType type = OpType.of(operation);
        if (!OperationCounts.countsOnlySuccess(type)) {
            metrics.operations.count(type);
        }
        if (type.has(OpType.Trait.RETURNS_ZNODE)) {
            int length = frame.length() < PATH_AT ? 0 : intAt(frame, PATH_AT - 4);
            add(nowNanos, length, readBelow(frame, length));
        } else {
            add(type.kind() == OpType.Kind.CONNECTION ? UNTIMED : nowNanos, 0, OPERATIONS[type.ordinal()]);
        }
    }

    private void add(long nanos, int pathBytes, @Nullable Subject subject) {
        int last = (first + count - 1) & (since.length - 1);
        if (count == 0 || since[last] != nanos || subjects[last] != subject) {
            if (count == since.length) {
                resize(Math.max(FIRST_ROOM, 2 * count));
            }
            last = (first + count) & (since.length - 1);
            since[last] = nanos;
            requests[last] = 0;
            unanswered[last] = 0;
            bytes[last] = 0;
            subjects[last] = subject;
            count++;
        }
        requests[last]++;
        unanswered[last]++;
        bytes[last] += pathBytes;
    }

    /** Returns whether no request is in flight, in which case this object can be discarded. */
    boolean isIdle() {
        return count == 0;
    }

    private void resize(int room) {
        long[] allSince = new long[room];
        int[] allRequests = new int[room];
        int[] allUnanswered = new int[room];
        long[] allBytes = new long[room];
        @Nullable Subject[] allSubjects = new Subject[room];
        for (int i = 0; i < count; i++) {
            int at = (first + i) & (since.length - 1);
            allSince[i] = since[at];
            allRequests[i] = requests[at];
            allUnanswered[i] = unanswered[at];
            allBytes[i] = bytes[at];
            allSubjects[i] = subjects[at];
        }
        since = allSince;
        requests = allRequests;
        unanswered = allUnanswered;
        bytes = allBytes;
        subjects = allSubjects;
        first = 0;
    }

    /** Records a sent response of {@code length} bytes, including the frame length. */
    void answered(long nowNanos, boolean isError, int length) {
        metrics.answered(length);
        if (count == 0) {
            return;
        }
        int at = first;
        Subject subject = subjects[at];
        OpType operation = subject == null ? null : subject.operation;
        if (operation != null && !isError && OperationCounts.countsOnlySuccess(operation)) {
            metrics.operations.count(operation);
        }
        hasFound = !isError || (hasFound && unanswered[at] < requests[at]);
        bytes[at] += isError ? 0 : Math.max(0, length - AROUND_DATA);
        unanswered[at]--;
        if (unanswered[at] == 0) {
            first = (first + 1) & (since.length - 1);
            count--;
            if (since[at] != UNTIMED) {
                measure(nowNanos - since[at], requests[at], subject, bytes[at]);
            }
            if (count == 0 && since.length > KEPT_ROOM) {
                resize(FIRST_ROOM);
            }
        }
    }

    private void measure(long tookNanos, int times, @Nullable Subject subject, long allBytes) {
        OpType operation = subject == null ? null : subject.operation;
        if (operation != null && (operation.kind() == OpType.Kind.WRITE || operation.kind() == OpType.Kind.CLOSE)) {
            metrics.writes.addNanos(tookNanos, times);
            return;
        }
        metrics.reads.addNanos(tookNanos, times);
        if (subject != null && operation == null && hasFound) {
            bytesBelow(subject).add(allBytes / times, times);
        }
    }

    private Summary bytesBelow(Subject read) {
        if (read.key == null) {
            read.key = new String(read.name, StandardCharsets.UTF_8);
        }
        return metrics.readBytes.of(read.key);
    }

    /** Returns the top-level znode of the request's path, or null for the root or an invalid path. */
    private @Nullable Subject readBelow(Bytes frame, int pathBytes) {
        byte[] array = frame.array();
        int from = frame.offset() + PATH_AT + 1;
        int end = from - 1 + pathBytes;
        if (pathBytes < 2 || pathBytes > frame.length() - PATH_AT || array[from - 1] != '/') {
            return null;
        }
        byte[] last = lastRead.name;
        int lastEnd = from + last.length;
        boolean isSame = last.length > 0
                && lastEnd <= end
                && (lastEnd == end || array[lastEnd] == '/')
                && Arrays.equals(array, from, lastEnd, last, 0, last.length);
        if (!isSame) {
            int to = from;
            while (to < end && array[to] != '/') {
                to++;
            }
            lastRead = new Subject(Arrays.copyOfRange(array, from, to));
        }
        return lastRead;
    }

    private static int intAt(Bytes frame, int index) {
        return BigEndian.getInt(frame.array(), frame.offset() + index);
    }
}
