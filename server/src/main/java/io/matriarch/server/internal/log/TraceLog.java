package io.matriarch.server.internal.log;

import io.matriarch.core.port.LogLimiter;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.wire.ServerId;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Logs each trace event as one line and passes it to the listeners.
 *
 * <p>A dedicated thread formats and writes the lines, so that an election never waits for a terminal or a disk. It writes them after a
 * short delay, because on a machine with few CPUs a woken thread can preempt the event loop for several milliseconds. Each line therefore
 * carries the time of its event ({@link #EVENT_TIME_KEY}).
 */
public final class TraceLog {
    /** The key of the structured log value that holds the time of the event. */
    public static final String EVENT_TIME_KEY = "toldAt";

    /** The maximum number of queued lines. When the queue is full, the caller writes its line synchronously. */
    private static final int MAX_WAITING = 10_000;

    /** The delay before queued lines are written. An election or a leadership transfer is usually over by then. */
    private static final int DELAY_MILLIS = 200;

    private static final long CLOSE_MILLIS = 2_000;
    private static final Runnable END = TraceLog::end;

    private final ServerId self;
    private final String subject;
    private final List<Consumer<TraceEvent>> listeners = new CopyOnWriteArrayList<>();
    private final BlockingQueue<Runnable> lines = new LinkedBlockingQueue<>(MAX_WAITING);
    private final LogLimiter limiter = new LogLimiter();
    private final CountDownLatch closing = new CountDownLatch(1);
    private final Thread writer;
    private volatile boolean hasWriter;

    public TraceLog(ServerId self) {
        this.self = self;
        this.subject = "server " + self;
        this.writer = new Thread(this::write, "matriarch-" + self + "-log");
        writer.setDaemon(true);
    }

    /** Starts the writer thread. Until then, lines are written synchronously. */
    public void begin() {
        writer.start();
        hasWriter = true;
    }

    private void write() {
        try {
            Runnable line = lines.take();
            while (line != END) {
                // Wait on the latch, not on the queue, so that adding a line does not wake this thread.
                closing.await(DELAY_MILLIS, TimeUnit.MILLISECONDS);
                for (; line != null && line != END; line = lines.poll()) {
                    line.run();
                }
                if (line == null) {
                    line = lines.take();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // not expected; queued lines are lost with the process
        }
    }

    private static void end() {
        // This task only marks the end of the queue.
    }

    /** Writes the queued lines. Later lines are written synchronously. */
    public void close() {
        synchronized (limiter) {
            limiter.flush(nowMillis(), this::log);
        }
        if (!hasWriter) {
            return;
        }
        hasWriter = false;
        closing.countDown();
        try {
            if (lines.offer(END, CLOSE_MILLIS, TimeUnit.MILLISECONDS)) {
                writer.join(CLOSE_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    public void addListener(Consumer<TraceEvent> listener) {
        listeners.add(listener);
    }

    /** Logs {@code event}. Listeners also receive the events that the rate limit keeps out of the log. */
    public void trace(TraceEvent event) {
        Object about = event.level().compareTo(TraceEvent.Level.INFO) > 0 ? null : subjectOf(event);
        if (about == null) {
            log(event);
        } else {
            boolean isRetried =
                    event instanceof TraceEvent.WriteTooLong || event instanceof TraceEvent.SessionDisconnected;
            logLimited(isRetried ? LogLimiter.Limit.RETRIES : LogLimiter.Limit.CHANGES, event.getClass(), about, event);
        }
        notifyListeners(event);
    }

    /** Logs a problem that recurs with each retry. Listeners receive only the lines that are logged, which protects the journal. */
    public void traceLimited(Object kind, Object about, TraceEvent event) {
        if (logLimited(LogLimiter.Limit.RETRIES, kind, about, event)) {
            notifyListeners(event);
        }
    }

    /** Logs the counts of suppressed lines that are due. Call it every few seconds. */
    public void tick() {
        synchronized (limiter) {
            limiter.tick(nowMillis(), this::log);
        }
    }

    /** The subject of an event for the rate limit; null for an event that is rare, or that its source has limited. */
    private static @Nullable Object subjectOf(TraceEvent event) {
        if (event instanceof TraceEvent.OfLearner learner) {
            return learner.learner();
        } else if (event instanceof TraceEvent.OfOneSession session) {
            return session.sessionId();
        }
        return event.topic() == TraceEvent.Topic.ELECTION && !isPlainText(event) ? event.topic() : null;
    }

    private static boolean isPlainText(TraceEvent event) {
        return event instanceof TraceEvent.Warning || event instanceof TraceEvent.Notice;
    }

    private boolean logLimited(LogLimiter.Limit limit, Object kind, Object about, TraceEvent event) {
        synchronized (limiter) {
            if (limiter.log(nowMillis(), limit, kind, about, () -> event, this::log)) {
                return true;
            }
        }
        log(event, Level.DEBUG);
        return false;
    }

    private static long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    private void log(TraceEvent event) {
        log(event, levelOf(event.level()));
    }

    private void log(TraceEvent event, Level level) {
        Logger log = loggerOf(event.topic());
        if (log.isEnabledForLevel(level)) {
            long eventMillis = System.currentTimeMillis();
            later(() ->
                    log.atLevel(level).addKeyValue(EVENT_TIME_KEY, eventMillis).log(textOf(event)));
        }
    }

    private void notifyListeners(TraceEvent event) {
        for (Consumer<TraceEvent> listener : listeners) {
            listener.accept(event);
        }
    }

    /** Runs {@code line} on the writer thread, or immediately if the queue is full. */
    void later(Runnable line) {
        if (!hasWriter || !lines.offer(line)) {
            line.run();
        }
    }

    /** Formats an event with this server as its subject. Warnings and notices have their own subject and follow a colon. */
    private String textOf(TraceEvent event) {
        if (event instanceof TraceEvent.LearnerSynced synced && synced.learner().equals(self)) {
            return subject + " is up to date at " + synced.upTo() + ", by "
                    + synced.how().toUpperCase(Locale.ROOT);
        }
        return LogText.escape(
                subject + (isPlainText(event) ? ": " : " ") + event.sentence() + ZooKeeperPhrases.suffixOf(event));
    }

    private static Logger loggerOf(TraceEvent.Topic topic) {
        return switch (topic) {
            case ELECTION -> Loggers.ELECTION;
            case ZAB -> Loggers.ZAB;
            case SESSION -> Loggers.SESSION;
            case STORAGE -> Loggers.STORAGE;
        };
    }

    private static Level levelOf(TraceEvent.Level level) {
        return switch (level) {
            case ERROR -> Level.ERROR;
            case WARN -> Level.WARN;
            case INFO -> Level.INFO;
            case DEBUG -> Level.DEBUG;
            case TRACE -> Level.TRACE;
        };
    }

    /** The loggers. Operators refer to their names in logging configurations. */
    private static final class Loggers {
        static final Logger ELECTION = LoggerFactory.getLogger("io.matriarch.election");
        static final Logger ZAB = LoggerFactory.getLogger("io.matriarch.zab");
        static final Logger SESSION = LoggerFactory.getLogger("io.matriarch.session");
        static final Logger STORAGE = LoggerFactory.getLogger("io.matriarch.storage");
    }
}
