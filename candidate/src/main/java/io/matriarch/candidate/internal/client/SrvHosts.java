package io.matriarch.candidate.internal.client;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ConnectStringParser;
import org.apache.zookeeper.client.HostProvider;
import org.apache.zookeeper.client.ZKClientConfig;

/** ZooKeeper's provider for a {@code dns-srv://} connect string, for one client. It has a thread that refreshes the records. */
final class SrvHosts {
    private final HostProvider provider;

    /** Blocks for the first lookup. Uses reflection, because the library is compiled against a release without this provider. */
    SrvHosts(String connectString, ZKClientConfig settings) throws IOException {
        try {
            provider = (HostProvider) ClientFeature.DNS_SRV
                    .load()
                    .getMethod("create", ConnectStringParser.class, ZKClientConfig.class)
                    .invoke(null, new ConnectStringParser(connectString), settings);
        } catch (ReflectiveOperationException e) {
            throw new IOException(
                    "cannot look up " + connectString + ": " + (e.getCause() == null ? e : e.getCause()), e);
        }
    }

    HostProvider provider() {
        return provider;
    }

    /** Creates a client that reports its state to a watcher. */
    interface Opener {
        ZooKeeper open(Watcher watcher) throws IOException;
    }

    /** Creates the client, and closes the provider when the client ends. The client itself knows only a wrapper of the provider. */
    ZooKeeper open(Watcher watcher, Opener opener) throws IOException {
        CompletableFuture<ZooKeeper> opened = new CompletableFuture<>();
        try {
            opened.complete(opener.open(event -> {
                watcher.process(event);
                CompletableFuture<Void> _ = opened.thenAccept(client -> {
                    if (!client.getState().isAlive()) {
                        close();
                    }
                });
            }));
            return opened.join();
        } catch (Throwable e) {
            close();
            throw e;
        }
    }

    private void close() {
        try {
            ((AutoCloseable) provider).close();
        } catch (Exception e) {
            throw new IllegalStateException("cannot stop the refresh of the SRV records", e);
        }
    }
}
