package io.matriarch.candidate;

import java.io.IOException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;

/** Creates the clients of an {@link ElectionSession}; see {@link ElectionSession.Builder#clientFactory}. */
@FunctionalInterface
public interface ClientFactory {
    /**
     * Creates a client with a new session.
     *
     * @param connectString the value passed to {@link ElectionSession#builder}
     * @param sessionTimeoutMillis the session timeout to request
     * @param watcher must become the client's default watcher
     */
    ZooKeeper newClient(String connectString, int sessionTimeoutMillis, Watcher watcher) throws IOException;
}
