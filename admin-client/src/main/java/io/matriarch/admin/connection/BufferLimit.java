package io.matriarch.admin.connection;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.jute.BinaryInputArchive;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ConnectStringParser;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.ZKConfig;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * Applies {@code jute.maxbuffer} in the commands, and explains a failure that it causes. The setting limits requests. Responses may have
 * 64 MB even if it is lower, so that a user can read and clean up what has outgrown the limit.
 *
 * @param connectString the servers to query for their limit
 */
public record BufferLimit(ZKClientConfig settings, String connectString) {
    private static final int DEFAULT_BYTES = ZKClientConfig.CLIENT_MAX_PACKET_LENGTH_DEFAULT;

    /** Holds the configured limit in the settings of a session, whose {@code jute.maxbuffer} is the limit for responses. */
    private static final String REQUEST_KEY = "matriarch.maxRequestBytes";

    private static final String EXTRA_KEY = "zookeeper.jute.maxbuffer.extrasize";
    private static final Pattern REPORTED =
            Pattern.compile("(?m)(?:^maxRequestBytes|\"maxRequestBytes\"): ?(\\d{1,10})");
    private static final int QUERY_MILLIS = 3000;

    /** No server works with a lower limit, so the loss of a smaller request has another cause. */
    private static final int SMALL_REQUEST_BYTES = 1024;

    /** A generous estimate of the length of a child's name. */
    private static final int NAME_BYTES = 1024;

    /**
     * Removes the second limit of ZooKeeper's client, on each field of a response. The client reads it once, from system properties, and
     * reports a larger field as a success without data. Call this before the first client is created.
     */
    public static void liftFieldLimit() {
        // The commands that examine a server's configuration read the same property.
        String configured = System.setProperty(EXTRA_KEY, Integer.toString(1 << 30));
        try {
            int _ = BinaryInputArchive.maxBuffer;
        } finally {
            if (configured == null) {
                System.clearProperty(EXTRA_KEY);
            } else {
                System.setProperty(EXTRA_KEY, configured);
            }
        }
    }

    /** Passes the limit of a context to the library and the console, which read the system property. */
    public static void applyToProcess(ZKClientConfig settings) {
        if (settings.getProperty(ZKConfig.JUTE_MAXBUFFER) != null) {
            System.setProperty(ZKConfig.JUTE_MAXBUFFER, Integer.toString(requestBytes(settings)));
        }
    }

    /** Returns the settings for ZooKeeper's client, with the limit for responses. */
    public static ZKClientConfig forSession(ZKClientConfig settings) {
        int limit = requestBytes(settings);
        return ClientAccess.overriding(
                settings,
                Map.of(
                        REQUEST_KEY,
                        Integer.toString(limit),
                        ZKConfig.JUTE_MAXBUFFER,
                        Integer.toString(Math.max(limit, Network.MAX_LENGTH_BYTES))));
    }

    /** Returns the size limit for one request. */
    public static int requestBytes(ZKClientConfig settings) {
        return settings.getInt(REQUEST_KEY, settings.getInt(ZKConfig.JUTE_MAXBUFFER, DEFAULT_BYTES));
    }

    /** Returns why this client does not send a request of this size; null if it does. Blocks briefly to query the servers. */
    public @Nullable String refusal(int bytes) {
        int own = requestBytes(settings);
        if (bytes <= own) {
            return null;
        }
        String problem = "the request has " + bytes + " bytes, and this client's jute.maxbuffer allows " + own;
        Long reported = ofServers();
        if (reported != null && reported >= bytes) {
            return problem + ", although the server's allows " + reported + "; " + raiseOnClient(reported);
        }
        return problem + (reported == null ? "" : " and the server's " + reported) + "; write less, or "
                + raiseOnServers(bytes) + (reported == null ? " that allows less" : "") + ", and "
                + raiseOnClient(bytes);
    }

    /** Returns how the size of a request explains a lost connection; null if it does not. Blocks briefly to query the servers. */
    public @Nullable String explainLostWrite(int bytes) {
        Long reported = bytes <= SMALL_REQUEST_BYTES ? null : ofServers();
        if (bytes <= (reported == null ? DEFAULT_BYTES : reported)) {
            return null;
        }
        return "the request has " + bytes + " bytes, and the server's jute.maxbuffer "
                + (reported == null ? "is probably lower (by default " + DEFAULT_BYTES + ")" : "allows " + reported)
                + "; write less, or " + raiseOnServers(bytes);
    }

    /** Returns how the size of a znode explains a lost connection; null if it does not. Blocks briefly while the client reconnects. */
    public static @Nullable String explainLostRead(ZooKeeper client, String path) {
        CompletableFuture<Stat> found = new CompletableFuture<>();
        client.exists(path, false, (code, at, context, stat) -> found.complete(stat == null ? new Stat() : stat), null);
        Stat stat = found.completeOnTimeout(new Stat(), QUERY_MILLIS, TimeUnit.MILLISECONDS)
                .join();
        long limit = client.getClientConfig().getInt(ZKConfig.JUTE_MAXBUFFER, DEFAULT_BYTES);
        String allowed = ", and this client's jute.maxbuffer allows responses of " + limit + " bytes; ";
        if (stat.getDataLength() > limit - SMALL_REQUEST_BYTES) {
            return path + " has " + stat.getDataLength() + " bytes" + allowed
                    + raiseOnClient(stat.getDataLength() + (long) SMALL_REQUEST_BYTES);
        }
        return stat.getNumChildren() <= limit / NAME_BYTES
                ? null
                : path + " has " + stat.getNumChildren() + " children" + allowed + "if their names need more, "
                        + raiseOnClient(Math.min(4 * limit, Integer.MAX_VALUE));
    }

    private static String raiseOnClient(long bytes) {
        return "set jute.maxbuffer=" + bytes + " in the context, or -Djute.maxbuffer=" + bytes + " in JVMFLAGS";
    }

    private static String raiseOnServers(int bytes) {
        return "raise -Djute.maxbuffer to at least " + bytes + " on every server";
    }

    /** Returns the lowest limit that the servers report; null if none does. ZooKeeper's servers do not. */
    private @Nullable Long ofServers() {
        Network network = new Network(null, QUERY_MILLIS, new ClientAccess(settings, List.of()));
        List<Address> named = new ConnectStringParser(connectString)
                .getServerAddresses().stream()
                        .map(server -> new Address(server.getHostString(), server.getPort()))
                        .toList();
        Long lowest = null;
        for (Address server : network.serversAt(named)) {
            try {
                Matcher reported = REPORTED.matcher(FourLetterWord.send(network, server, "peer"));
                if (reported.find()) {
                    lowest = Math.min(Long.parseLong(reported.group(1)), lowest == null ? Long.MAX_VALUE : lowest);
                }
            } catch (IOException e) {
                // The message does without this server's limit.
            }
        }
        return lowest;
    }
}
