package io.matriarch.bench.scaling;

import java.util.function.Consumer;
import java.util.function.IntConsumer;

/** One session of a library, with the recipes that both libraries have. Waits have no timeout, because the whole trial has one. */
interface RecipeClient extends AutoCloseable {
    interface Step {
        void run() throws Exception;
    }

    /** A lock, a permit or a leadership. */
    interface Resource {
        /** Waits for the resource, and returns the step that releases it. */
        Step acquire() throws Exception;
    }

    /** Joins an election without waiting. Acquiring the result waits for the leadership. */
    Resource elect(String path);

    Resource lock(String path);

    Resource readLock(String path);

    Resource writeLock(String path);

    Resource semaphore(String path, int permits);

    /** Returns a step that adds 1 to the counter. */
    Step incrementer(String path);

    long counterValue(String path) throws Exception;

    /** Adds the items 0 to {@code count - 1}, and waits for each. */
    void produce(String path, int count) throws Exception;

    /** Starts a consumer whose items are delivered again if it dies. */
    void consume(String path, IntConsumer onItem) throws Exception;

    /** Enters a double barrier, runs the step, and leaves. */
    void passBarrier(String path, int parties, Step inside) throws Exception;

    void joinGroup(String path, int member);

    void watchGroup(String path, IntConsumer onSize);

    void register(String path, int port) throws Exception;

    void watchServices(String path, IntConsumer onSize) throws Exception;

    void watchTree(String path, Consumer<String> onZnode);

    void watchContent(String path, Consumer<String> onZnode);

    @Override
    void close();
}
