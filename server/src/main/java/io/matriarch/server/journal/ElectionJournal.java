package io.matriarch.server.journal;

import io.matriarch.core.port.Now;
import io.matriarch.core.port.Recovered;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.server.json.JsonLine;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records this server's election events in files that survive restarts (docs/guide/elections.md).
 *
 * <p>The journal never delays an election. Entries are buffered on the core thread. After a delay, when the election is usually over, a
 * background thread formats and writes them. That thread exits when it is idle. A write failure does not stop the server: the journal warns
 * once and retries with the next entries.
 *
 * <p>Core thread only, except for {@link #close}.
 */
public final class ElectionJournal {
    /** The delay between the first buffered entry and the write. */
    public static final int DELAY_MILLIS = 200;

    /** The maximum number of buffered entries. Further entries are dropped and counted. */
    static final int MAX_WAITING = 20_000;

    /** The maximum size of the result of {@link #recent}, excluding its first line. */
    static final int MAX_ANSWER_BYTES = 1 << 19;

    /** A larger drift between the wall clock and the monotonic clock means that the wall clock was set. */
    private static final long CLOCK_SET_MILLIS = 200;

    private static final int IDLE_SECONDS = 1;
    private static final int CLOSE_SECONDS = 2;

    private static final Logger LOG = LoggerFactory.getLogger(ElectionJournal.class);

    private final ServerId self;
    private final String version;
    private final Path directory;
    private final JournalFiles files;
    private final Supplier<Now> clock;
    private final Consumer<Runnable> later;
    private final ThreadPoolExecutor writer;
    private final AtomicInteger waiting = new AtomicInteger();
    private final RepeatedVoteFilter words = new RepeatedVoteFilter();

    private List<Noted> noted = new ArrayList<>();
    private long leftOut;
    private JournalEntry.Roster roster;
    private @Nullable Now zero;
    private boolean isFlushDue;
    private boolean hasWarned;

    private record Noted(long atMicros, Record entry) {
        /** Writer thread only. */
        String line() {
            return JsonLine.of(atMicros, entry);
        }
    }

    private ElectionJournal(
            Path directory,
            long maxFileBytes,
            ServerId self,
            String version,
            Supplier<Now> clock,
            Consumer<Runnable> later) {
        this.self = self;
        this.version = version;
        this.directory = directory;
        this.files = new JournalFiles(directory, maxFileBytes);
        this.clock = clock;
        this.later = later;
        this.roster = new JournalEntry.Roster(self, version, List.of(), List.of());
        this.writer = writer();
    }

    private ThreadPoolExecutor writer() {
        ThreadPoolExecutor made =
                new ThreadPoolExecutor(1, 1, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), work -> {
                    Thread thread = new Thread(work, "matriarch-" + self + "-journal");
                    thread.setDaemon(true);
                    return thread;
                }) {
                    @Override
                    protected void terminated() {
                        files.close();
                    }
                };
        made.allowCoreThreadTimeOut(true);
        return made;
    }

    /**
     * Returns the journal in {@code dataDir}. Its directory is created with the first entry.
     *
     * @param later runs a task on the core thread after {@link #DELAY_MILLIS}
     */
    public static ElectionJournal in(
            Path dataDir, ServerId self, String version, Supplier<Now> clock, Consumer<Runnable> later) {
        return new ElectionJournal(
                dataDir.resolve(JournalFiles.DIRECTORY), JournalFiles.MAX_FILE_BYTES, self, version, clock, later);
    }

    /**
     * Whether {@code dataDir} has a journal that concerns its database. A standalone server writes none. A journal that ends before a
     * young database was created is left over from an earlier one.
     */
    public static boolean existsIn(Path dataDir) {
        File journal = dataDir.resolve(JournalFiles.DIRECTORY).toFile();
        File data = dataDir.resolve("version-2").toFile();
        String[] snapshots = data.list((directory, name) -> name.startsWith("snapshot."));
        long endMillis = new File(journal, JournalFiles.NEWER).lastModified();
        boolean isYoung = snapshots != null && snapshots.length == 1;
        return journal.exists()
                && !(isYoung && endMillis > 0 && endMillis < new File(data, "snapshot.0").lastModified());
    }

    /** Like {@link #in}, with a different file size limit. */
    static ElectionJournal small(
            Path dataDir, long maxFileBytes, ServerId self, Supplier<Now> clock, Consumer<Runnable> later) {
        return new ElectionJournal(dataDir.resolve(JournalFiles.DIRECTORY), maxFileBytes, self, "test", clock, later);
    }

    // --- recording -------------------------------------------------------------------------------------------------

    /** Records the start of the process, with its membership and recovered state. */
    public void started(Configuration members, Recovered recovered) {
        members(members);
        note(new JournalEntry.Started(
                self, recovered.lastLogged(), recovered.currentEpoch(), recovered.acceptedEpoch()));
    }

    /** Records the membership if it has changed. */
    public void members(Configuration members) {
        JournalEntry.Roster next = new JournalEntry.Roster(
                self,
                version,
                members.participants(),
                members.members().keySet().stream().filter(members::isObserver).toList());
        if (!next.voters().equals(roster.voters()) || !next.observers().equals(roster.observers())) {
            roster = next;
            note(next);
        }
    }

    /** Records a trace event if it concerns elections. */
    public void traced(TraceEvent event) {
        boolean isOfElection = event.topic() == TraceEvent.Topic.ELECTION && event.level() != TraceEvent.Level.TRACE;
        if (!isOfElection && !(event instanceof TraceEvent.LearnerSynced)) {
            return;
        }
        if (event instanceof TraceEvent.ElectionStarted || event instanceof TraceEvent.RoleChanged) {
            words.forget();
        }
        boolean isRepeated = event instanceof TraceEvent.VoteReceived heard
                && words.isRepeated(clock.get(), heard.from(), false, heard.state(), heard.vote());
        if (!isRepeated) {
            note((Record) event);
        }
    }

    /** Records a notification sent to {@code to}. */
    public void told(ServerId to, Notification notification) {
        TraceEvent.Vote vote = new TraceEvent.Vote(
                notification.peerEpoch(), notification.zxid(), notification.leader(), notification.round());
        PeerState state = notification.state();
        if (!words.isRepeated(clock.get(), to, true, state, vote)) {
            note(new JournalEntry.Told(to, state, vote));
        }
    }

    /** Records that the process is stopping, and why. */
    public void stopped(String reason) {
        note(new JournalEntry.Stopped(reason));
        flush();
    }

    private void note(Record entry) {
        if (noted.size() + waiting.get() >= MAX_WAITING) {
            leftOut++;
            return;
        }
        Now now = clock.get();
        long atMicros = micros(now);
        if (leftOut > 0) {
            noted.add(new Noted(atMicros, new JournalEntry.LeftOut(leftOut)));
            leftOut = 0;
        }
        noted.add(new Noted(atMicros, entry));
        if (!isFlushDue) {
            isFlushDue = true;
            later.accept(this::flush);
        }
    }

    /** Returns wall-clock time that advances with the monotonic clock, and is rebased only when the wall clock is set. */
    private long micros(Now now) {
        Now from = zero;
        if (from == null) {
            from = now;
            zero = now;
        }
        long offMillis = now.wallMillis() - from.wallMillis() - now.millisSince(from.nanos());
        if (Math.abs(offMillis) > CLOCK_SET_MILLIS) {
            from = now;
            zero = now;
            noted.add(new Noted(now.wallMillis() * 1000, new JournalEntry.ClockSet(offMillis)));
        }
        return from.wallMillis() * 1000 + TimeUnit.NANOSECONDS.toMicros(now.nanos() - from.nanos());
    }

    // --- output ----------------------------------------------------------------------------------------------------

    private void flush() {
        isFlushDue = false;
        if (noted.isEmpty() || writer.isShutdown()) {
            return;
        }
        List<Noted> batch = noted;
        noted = new ArrayList<>();
        waiting.addAndGet(batch.size());
        Noted head = head();
        writer.execute(() -> write(head, batch));
    }

    private Noted head() {
        return new Noted(micros(clock.get()), roster);
    }

    /**
     * Returns the newest entries, one per line, up to a size limit. The first line identifies the server and the current members. The last
     * line is {@code {"kind":"end"}}, so that a reader can detect truncation.
     */
    public CompletableFuture<String> recent() {
        flush();
        if (writer.isShutdown()) {
            return CompletableFuture.completedFuture("");
        }
        Noted head = head();
        return CompletableFuture.supplyAsync(() -> head.line() + "\n" + tail() + "{\"kind\":\"end\"}\n", writer);
    }

    /** Waits, with a timeout, for the submitted entries to be written. May be called from any thread after the last entry. */
    public void close() {
        writer.shutdown();
        try {
            if (!writer.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS)) {
                LOG.warn(
                        "server {}: the last election journal entries could not be written within {} s;"
                                + " 'matriarch explain' will not show them",
                        self,
                        CLOSE_SECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Stops abruptly, like a killed process. Unwritten entries are lost. */
    public void abandon() {
        noted.clear();
        writer.getQueue().clear();
        writer.shutdown();
    }

    // --- on the writer thread --------------------------------------------------------------------------------------

    private void write(Noted head, List<Noted> batch) {
        try {
            files.append(head.line(), batch.stream().map(Noted::line).toList());
            hasWarned = false;
        } catch (IOException e) {
            warn("written", e);
        } finally {
            waiting.addAndGet(-batch.size());
        }
    }

    private String tail() {
        try {
            return files.tail(MAX_ANSWER_BYTES);
        } catch (IOException e) {
            warn("read", e);
            return "";
        }
    }

    private void warn(String verb, IOException why) {
        if (!hasWarned) {
            hasWarned = true;
            LOG.warn(
                    "server {}: the election journal in {} cannot be {}: {}; 'matriarch explain' will miss this"
                            + " server's events, but the server is not affected",
                    self,
                    directory,
                    verb,
                    String.valueOf(why));
        }
    }
}
