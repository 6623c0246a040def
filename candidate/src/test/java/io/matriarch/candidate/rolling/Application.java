package io.matriarch.candidate.rolling;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One application instance with its own session. Only JDK types cross this interface, so a test can use two versions of the library that
 * were loaded by different class loaders.
 */
public interface Application extends Resource {
    /** A leadership, a lock or a permit. */
    interface Ownership extends Resource {
        long fencingToken();
    }

    /** A place in an election. */
    interface Candidate extends Resource {
        /** Returns the fencing token, or nothing after the timeout. */
        Optional<Long> awaitLeadership(Duration timeout) throws InterruptedException;

        void resign();
    }

    /** A queue item that this instance has claimed. Closing it returns it to the queue. */
    interface Claim extends Ownership {
        String id();

        String content();

        boolean done() throws InterruptedException;
    }

    /** A party of a barrier. */
    interface Party extends Resource {
        boolean enter(Duration timeout) throws InterruptedException;

        boolean leave(Duration timeout) throws InterruptedException;
    }

    /** This instance's participation in a scheduled job. */
    interface Job extends Resource {
        List<Run> runs() throws InterruptedException;
    }

    /** An entry in the history of a job. */
    record Run(Instant due, String outcome) {}

    /** User code that runs for a scheduled time or a shared part. */
    interface Task<T> {
        void run(T subject) throws Exception;
    }

    /** The lock recipes. */
    enum LockKind {
        EXCLUSIVE,
        READ,
        WRITE
    }

    /** Returns the class loader of the library that this instance uses. */
    ClassLoader libraryLoader();

    long sessionId() throws InterruptedException;

    Candidate joinElection(String path, String content, int priority);

    /** Reports the content of the leader, or an empty string if there is no leader. */
    Resource followElection(String path, Consumer<String> listener);

    Optional<Ownership> tryLock(String path, LockKind kind, Duration timeout) throws InterruptedException;

    Optional<Ownership> tryPermit(String path, int permits, Duration timeout) throws InterruptedException;

    long addToCounter(String path, long delta) throws InterruptedException;

    long readCounter(String path) throws InterruptedException;

    Resource joinGroup(String path, String content);

    Resource watchGroup(String path, Consumer<List<String>> listener);

    Party barrier(String path, int parties);

    void enqueue(String path, String id, String content) throws InterruptedException;

    Optional<Claim> take(String path, Duration timeout) throws InterruptedException;

    int remove(String path, String id) throws InterruptedException;

    Job schedule(String path, Duration period, Task<Instant> work);

    Job schedule(String path, String cron, ZoneId zone, Task<Instant> work);

    Resource share(String path, List<String> parts, Task<String> work);

    Resource register(String path, String name, String id, int port, String payload);

    /** Reports each instance as {@code ID ADDRESS:PORT PAYLOAD}. */
    Resource watchService(String path, String name, Consumer<List<String>> listener);
}
