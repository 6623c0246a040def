package io.matriarch.candidate.internal.session;

/** A session that serves one recipe, which closes it. */
public interface DedicatedSession extends Session {
    /** Closes the ZooKeeper session permanently, without notifying the listeners. Call on the session's thread, which also runs {@code then}. */
    void closeClient(Runnable then);

    /** Stops the threads. Call after {@link #closeClient} has finished. */
    void shutdown();
}
