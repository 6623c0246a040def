package io.matriarch.backup.subtree;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.ZnodePath;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The hard quotas that a plan could reach. Compat: ZooKeeper checks each part of a multi only against the usage before the multi, so only
 * single writes respect such a quota.
 */
final class TightQuotas {
    private static final String QUOTAS = "/zookeeper/quota";
    private static final String LIMITS = "zookeeper_limits";
    private static final String USAGE = "zookeeper_stats";

    private final List<String> roots = new ArrayList<>();

    TightQuotas(LiveTree live, SubtreePlan plan) throws IOException, InterruptedException {
        // A step of a counter needs room for one znode.
        long count = plan.creates.size() + plan.appends.size() + 1L;
        long bytes = Stream.of(plan.creates, plan.appends, plan.dataChanges)
                .flatMap(List::stream)
                .mapToLong(Change::dataBytes)
                .sum();
        Deque<String> paths = new ArrayDeque<>(List.of(QUOTAS));
        while (!paths.isEmpty()) {
            List<String> window = new ArrayList<>();
            while (!paths.isEmpty() && window.size() < LiveTree.WINDOW) {
                window.add(paths.removeFirst());
            }
            for (Map.Entry<String, LiveZnode> found :
                    live.read(window, path -> true).entrySet()) {
                String path = found.getKey();
                found.getValue().children().stream()
                        .filter(name -> !name.equals(USAGE))
                        .forEach(name -> paths.add(ZnodePath.childOf(path, name)));
                if (ZnodePath.nameOf(path).equals(LIMITS)
                        && isTight(live, ZnodePath.parentOrRoot(path), found.getValue(), count, bytes)) {
                    roots.add(ZnodePath.parentOrRoot(path).substring(QUOTAS.length()));
                }
            }
        }
    }

    private static boolean isTight(LiveTree live, String quota, LiveZnode limits, long count, long bytes)
            throws IOException, InterruptedException {
        long maxCount = field(limits, "countHardLimit");
        long maxBytes = field(limits, "byteHardLimit");
        if (maxCount < 0 && maxBytes < 0) {
            return false;
        }
        LiveZnode usage =
                Objects.requireNonNullElse(live.read(ZnodePath.childOf(quota, USAGE), false), LiveZnode.UNREADABLE);
        return (maxCount >= 0 && field(usage, "count") + count > maxCount)
                || (maxBytes >= 0 && field(usage, "bytes") + bytes > maxBytes);
    }

    private static long field(LiveZnode znode, String name) {
        Bytes data = znode.data();
        Matcher value = Pattern.compile("\\b" + name + "=([0-9]{1,18})").matcher(data == null ? "" : data.asUtf8());
        return value.find() ? Long.parseLong(value.group(1)) : -1;
    }

    boolean isEmpty() {
        return roots.isEmpty();
    }

    boolean covers(String path) {
        return roots.stream().anyMatch(root -> path.equals(root) || path.startsWith(root + "/"));
    }
}
