package io.matriarch.candidate.internal.znode;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.PathUtils;

/** Checks arguments against what fits into one request. A server closes the connection on a larger one, which would hit every recipe. */
public final class Limits {
    /** Reserved in a request for everything but its paths and content. */
    private static final int OVERHEAD_BYTES = 1024;

    private Limits() {}

    public static int maxRequestBytes() {
        return Integer.getInteger("jute.maxbuffer", ZKClientConfig.CLIENT_MAX_PACKET_LENGTH_DEFAULT);
    }

    public static int maxContentBytes(int pathBytes) {
        return Math.max(0, maxRequestBytes() - pathBytes - OVERHEAD_BYTES);
    }

    public static int bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    /** The size of a list of children in a reply. */
    public static int listBytes(List<String> names) {
        int total = 0;
        for (String name : names) {
            total += Integer.BYTES + bytes(name);
        }
        return total;
    }

    /** Returns the path if it is valid; the root is. Throws IllegalArgumentException otherwise. */
    public static String path(String path) {
        Objects.requireNonNull(path, "path");
        int limit = maxRequestBytes() / 16;
        if (bytes(path) > limit) {
            throw new IllegalArgumentException("Invalid path of " + bytes(path) + " bytes: the limit is " + limit
                    + ", a sixteenth of jute.maxbuffer.");
        }
        try {
            PathUtils.validatePath(path);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("Invalid path '" + path + "': " + e.getMessage(), e);
        }
        return path;
    }

    /** Returns the path. Throws IllegalArgumentException if it is invalid or the root. */
    public static String recipePath(String path) {
        if (path(path).equals("/")) {
            throw new IllegalArgumentException(
                    "the path cannot be /: use a path of its own, such as /elections/billing");
        }
        return path;
    }

    /** Returns a copy of the content if it fits into a request with {@code pathBytes} of paths. Throws IllegalArgumentException otherwise. */
    public static byte[] content(byte[] content, int pathBytes) {
        Objects.requireNonNull(content, "content");
        int limit = maxContentBytes(pathBytes);
        if (content.length > limit) {
            throw new IllegalArgumentException("the content of " + content.length + " bytes is too large: " + limit
                    + " fit into a request, with a jute.maxbuffer of " + maxRequestBytes());
        }
        return content.clone();
    }
}
