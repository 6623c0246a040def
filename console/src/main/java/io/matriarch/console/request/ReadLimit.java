package io.matriarch.console.request;

import io.matriarch.wire.ZnodePath;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.ZooKeeper;

/** Bounds the znode data that one response reads. A limit on the number of znodes is not enough, because each can hold a megabyte. */
public final class ReadLimit {
    public static final int MAX_DATA_BYTES = 1 << 20;

    /** An estimate of the heap that one name or path in a list takes, with its copy on the wire. */
    public static final int BYTES_PER_NAME = 150;

    private ReadLimit() {}

    /** Returns the longest prefix of {@code names} whose data fits the limit, and at least the first name. */
    public static List<String> childrenThatFit(ZooKeeper client, String parent, List<String> names) {
        List<CompletableFuture<Integer>> sizes = new ArrayList<>();
        for (String name : names) {
            CompletableFuture<Integer> size = new CompletableFuture<>();
            client.exists(
                    ZnodePath.childOf(parent, name),
                    false,
                    (code, path, context, stat) -> size.complete(stat == null ? 0 : stat.getDataLength()),
                    null);
            sizes.add(size);
        }
        long totalBytes = 0;
        for (int i = 0; i < names.size(); i++) {
            totalBytes += sizes.get(i).join();
            if (i > 0 && totalBytes > MAX_DATA_BYTES) {
                return names.subList(0, i);
            }
        }
        return names;
    }
}
