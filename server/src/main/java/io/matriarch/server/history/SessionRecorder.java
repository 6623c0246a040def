package io.matriarch.server.history;

import io.matriarch.core.port.SessionWriter;
import io.matriarch.wire.Id;
import io.matriarch.wire.ServerId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the session record on its own thread. The caller never waits: entries that do not fit into the queue are dropped.
 *
 * <p>A connection gets an entry with its first write, and another if it authenticates later. An entry has at most 8 users of 256
 * characters each, without passwords or hashes. The default size keeps 100,000 to 200,000 short entries. A size of 0 leaves existing
 * files in place. The files are not fsynced, and dropped entries cause one warning per hour.
 */
public final class SessionRecorder {
    /** With the limits on users, the queue holds at most 16 million characters, and typically under 1 MB. */
    static final int MAX_QUEUED = 8_192;

    static final int MAX_USERS = 8;
    static final int MAX_USER_CHARS = 256;

    private static final Logger LOG =
            LoggerFactory.getLogger("io.matriarch.server.internal.sessionrecord.SessionRecorder");
    private static final long WARNING_INTERVAL_NANOS = TimeUnit.HOURS.toNanos(1);
    private static final int IDLE_SECONDS = 10;
    private static final int CLOSE_SECONDS = 2;

    private final ServerId self;
    private final SessionRecordFiles files;
    private final long maxFileBytes;
    private final Executor writer;
    private final BlockingQueue<SessionClient> queue = new ArrayBlockingQueue<>(MAX_QUEUED);
    private final AtomicBoolean isScheduled = new AtomicBoolean();

    /** The newer file has every entry that was reported after this time. */
    private volatile long completeSinceNanos = System.nanoTime();

    private volatile boolean hasDropped;

    // Only the writer uses these two.
    private long nextWarningNanos = System.nanoTime();
    private boolean mayBeTorn = true;

    SessionRecorder(ServerId self, Path dataDir, long maxBytes, Executor writer) {
        this.self = self;
        this.files = new SessionRecordFiles(dataDir);
        this.maxFileBytes = maxBytes / 2;
        this.writer = writer;
    }

    /** Creates a recorder whose files hold {@code maxBytes} together. Its thread exists only while there are entries to write. */
    public static SessionRecorder in(ServerId self, Path dataDir, long maxBytes) {
        ThreadPoolExecutor writer = new ThreadPoolExecutor(
                0,
                1,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                task -> {
                    Thread thread = new Thread(task, "matriarch-" + self + "-session-record");
                    thread.setDaemon(true);
                    return thread;
                },
                new ThreadPoolExecutor.DiscardPolicy());
        return new SessionRecorder(self, dataDir, maxBytes, writer);
    }

    /** Queues an entry for the client, unless the newer file already has it. */
    public void record(SessionWriter client) {
        if (client.isRepeat() && client.previousNanos() - completeSinceNanos > 0) {
            return;
        }
        SessionClient entry = new SessionClient(
                client.sessionId(),
                client.after(),
                client.xid(),
                System.currentTimeMillis(),
                client.address(),
                users(client));
        if (!queue.offer(entry)) {
            hasDropped = true;
            completeSinceNanos = System.nanoTime();
        }
        if (isScheduled.compareAndSet(false, true)) {
            writer.execute(this::writeQueued);
        }
    }

    private static List<String> users(SessionWriter client) {
        List<String> users = new ArrayList<>();
        for (Id id : client.identities()) {
            if (!"ip".equals(id.scheme()) && users.size() < MAX_USERS) {
                String user = id.scheme() + ":" + id.id();
                users.add(user.length() > MAX_USER_CHARS ? user.substring(0, MAX_USER_CHARS) : user);
            }
        }
        return users;
    }

    private void writeQueued() {
        isScheduled.set(false);
        List<SessionClient> entries = new ArrayList<>();
        queue.drainTo(entries);
        try {
            write(entries);
        } catch (IOException e) {
            mayBeTorn = true;
            completeSinceNanos = System.nanoTime();
            warn(e + ". Check the free space and the permissions of " + files.directory());
        }
        if (hasDropped) {
            hasDropped = false;
            warn("clients connect faster than the disk writes. Check the latency of " + files.directory());
        }
    }

    private void write(List<SessionClient> entries) throws IOException {
        if (entries.isEmpty()) {
            return;
        }
        long sizeBytes = files.sizeBytes();
        StringBuilder text = new StringBuilder(mayBeTorn && sizeBytes > 0 ? "\n" : "");
        for (SessionClient entry : entries) {
            String line = entry.line();
            long used = sizeBytes + text.length();
            if (used > 0 && used + line.length() >= maxFileBytes) {
                files.append(text);
                files.rotate();
                completeSinceNanos = System.nanoTime();
                text.setLength(0);
                sizeBytes = 0;
            }
            text.append(line).append('\n');
        }
        files.append(text);
        mayBeTorn = false;
    }

    private void warn(String problem) {
        if (System.nanoTime() - nextWarningNanos >= 0) {
            nextWarningNanos = System.nanoTime() + WARNING_INTERVAL_NANOS;
            LOG.warn(
                    "server {}: the session record is incomplete, so 'matriarch history' cannot name some clients: {}",
                    self,
                    problem);
        }
    }

    /** Writes the queued entries and stops the thread. Gives up after a short time if the disk hangs. */
    public void close() {
        if (writer instanceof ThreadPoolExecutor thread) {
            thread.shutdown();
            try {
                if (!thread.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS)) {
                    queue.clear();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
