package io.matriarch.compat.fault;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooKeeper;

/** Cleanup and reporting for the tests that repeat one fault many times. */
final class FaultSeries {
    private static final int DELETES_AT_ONCE = 100;

    private FaultSeries() {}

    /** Deletes a subtree, in which ephemeral znodes may disappear meanwhile. */
    static void deleteSubtree(ZooKeeper client, String parent) throws KeeperException, InterruptedException {
        while (client.exists(parent, false) != null) {
            try {
                ZKUtil.deleteRecursive(client, parent, DELETES_AT_ONCE);
            } catch (KeeperException.NoNodeException expired) {
                assertThat(expired.getPath()).startsWith(parent);
            }
        }
    }

    static String times(List<Duration> outages) {
        List<Duration> sorted = outages.stream().sorted().toList();
        return String.format(
                Locale.ROOT,
                "%.1f ms (median; worst %.1f)",
                sorted.get(sorted.size() / 2).toNanos() / 1e6,
                sorted.getLast().toNanos() / 1e6);
    }
}
