package io.matriarch.server.http;

import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Thread pools for slow work in HTTP handlers and four-letter words, which keep the event loops free. They are small and shared by the
 * whole process, because unauthenticated callers can send any number of requests. The JDK's default executor is unsuitable: it either
 * starts a thread per task, or shares a few threads with the application that embeds the server.
 */
public final class BlockingWork {
    /** For work that may block, such as disk access or a DNS lookup. */
    public static final Executor THREADS = threads("matriarch-http-look", 4);

    /** For CPU-bound work, such as formatting a large response. Runs one task at a time. */
    public static final Executor WRITER = threads("matriarch-http-writer", 1);

    /** For large disk reads, which compete with client requests. Runs one task at a time. */
    public static final Executor READER = threads("matriarch-http-reader", 1);

    /** For searches of the whole log, which take seconds and must not delay event streams. Runs one task at a time. */
    public static final Executor SEARCHER = threads("matriarch-http-searcher", 1);

    /** For formatting lists of all connections or watches, which must not delay metrics. */
    public static final Executor LISTER = threads("matriarch-lister", 2);

    /** For the four-letter words that measure the data directories, and that wait for as long as the disk hangs. */
    public static final Executor DIRECTORIES = threads("matriarch-directories", 2);

    /** For small JSON responses, the first of which initializes the mapper. They must not wait for the large ones. */
    public static final Executor JSON = threads("matriarch-json", 1);

    private static final int IDLE_SECONDS = 10;

    private BlockingWork() {}

    private static Executor threads(String name, int count) {
        ThreadPoolExecutor threads = new ThreadPoolExecutor(
                count,
                count,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                new DefaultThreadFactory(name, true));
        threads.allowCoreThreadTimeOut(true);
        return threads;
    }
}
