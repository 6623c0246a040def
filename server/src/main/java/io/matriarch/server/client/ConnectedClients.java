package io.matriarch.server.client;

import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.link.Descriptors;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Tracks the client connections and enforces the connection limits. Core thread only, except for {@link #size}. */
final class ConnectedClients {
    /** The heap use of an idle connection, in the host and in the core. */
    private static final int PLAINTEXT_BYTES = 1500;

    private static final int TLS_BYTES = 12 << 10;

    private final ServerConfig config;
    private final Descriptors descriptors = Descriptors.ofThisProcess();
    private final Map<String, Origin> origins = new HashMap<>();
    /** Unordered. Each link stores its own index, so removal takes constant time. */
    private final List<ClientLink> links = new ArrayList<>();
    /** The size of {@link #links}, for other threads. */
    private volatile int size;

    private long heapBytes;

    /** A client address and the number of its connections that count toward maxClientCnxns. */
    private static final class Origin {
        final String ip;
        int count;

        Origin(String ip) {
            this.ip = ip;
        }
    }

    ConnectedClients(ServerConfig config) {
        this.config = config;
    }

    /** Returns why a new connection from {@code ip} must be rejected, or null if it is allowed. */
    @Nullable
    String refusal(String ip) {
        Origin origin = origins.get(ip);
        if (config.maxClientConnections() > 0 && origin != null && origin.count >= config.maxClientConnections()) {
            return "this address has reached the limit maxClientCnxns=" + config.maxClientConnections();
        }
        if (config.maxConnections() > 0 && links.size() >= config.maxConnections()) {
            return "the server has reached the limit maxCnxns=" + config.maxConnections();
        }
        if (heapBytes >= config.memory().connectionBytes()) {
            return "the heap allows no more than the " + links.size() + " open connections; raise -Xmx";
        }
        if (!descriptors.hasRoom()) {
            return "this process is limited to " + descriptors.limit() + " file descriptors, and the last "
                    + descriptors.kept() + " are reserved for the log and other servers; raise the limit"
                    + " (ulimit -n), or find out which clients keep " + links.size()
                    + " client connections open (cons)";
        }
        return null;
    }

    void add(ClientLink link) {
        link.place = links.size();
        links.add(link);
        heapBytes += heapBytesOf(link);
        size = links.size();
        Origin origin = origins.computeIfAbsent(link.ip, Origin::new);
        origin.count++;
        link.isCounted = true;
        // Share one string among all connections from an address.
        link.ip = origin.ip;
    }

    /** Stops counting {@code link} toward maxClientCnxns. */
    void uncount(ClientLink link) {
        if (link.isCounted) {
            link.isCounted = false;
            origins.computeIfPresent(link.ip, (ip, origin) -> --origin.count == 0 ? null : origin);
        }
    }

    void remove(ClientLink link) {
        uncount(link);
        if (link.place >= 0) {
            ClientLink last = links.remove(links.size() - 1);
            if (last != link) {
                links.set(link.place, last);
                last.place = link.place;
            }
            link.place = -1;
            heapBytes -= heapBytesOf(link);
            size = links.size();
        }
    }

    private static int heapBytesOf(ClientLink link) {
        return heapBytesOf(link.isSecure);
    }

    static int heapBytesOf(boolean isSecure) {
        return isSecure ? TLS_BYTES : PLAINTEXT_BYTES;
    }

    List<ClientLink> copy() {
        return List.copyOf(links);
    }

    int size() {
        return size;
    }
}
