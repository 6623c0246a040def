package io.matriarch.candidate.internal.queue;

import io.matriarch.candidate.internal.blocking.BlockingRequests;
import io.matriarch.candidate.internal.session.Requests;
import io.matriarch.candidate.internal.znode.ResultCodes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * The position of a queue's consumers, read with a few small requests. It spares a consumer from listing the head again.
 *
 * <p>An <em>epoch</em> is a period in which no item returns to the queue. A completion or a removal deletes a mark and an item, but a
 * return deletes only a mark. The difference between the two numbers of deletions therefore counts the returns, by any release.
 *
 * <p>A claim writes its epoch and the number of its item into the parent of the marks, if all older items are claimed or gone. That
 * statement holds for the rest of the epoch. It only selects the item to try: the mark alone makes a claim exclusive.
 *
 * @param epoch empty if it is unknown
 * @param lastClaimed all items up to this sequence number are claimed or gone; empty if no claim of this epoch says so
 */
record ClaimProgress(String epoch, String lastClaimed) {
    static final ClaimProgress UNKNOWN = new ClaimProgress("", "");

    private static final int MAX_READS = 3;

    /** The result of one read. The stat is null unless the code is OK. */
    private record Parent(Code code, @Nullable Stat stat, String text) {}

    /**
     * Reads the progress. A multi of reads would be atomic, but needs ZooKeeper 3.6.
     *
     * @param expectedEpoch the epoch that the caller knows, or an empty string. Confirming it takes fewer requests.
     */
    static ClaimProgress read(BlockingRequests calls, QueueLayout layout, String expectedEpoch)
            throws KeeperException, InterruptedException {
        if (!expectedEpoch.isEmpty()) {
            // In this order, a completion between the two reads looks like a return, and never hides one.
            ClaimProgress progress = of(readAll(calls, List.of(layout.items(), layout.taken())));
            if (progress.epoch.equals(expectedEpoch)) {
                return progress;
            }
        }
        for (int i = 0; i < MAX_READS; i++) {
            List<Parent> parents =
                    readAll(calls, List.of(layout.items(), layout.taken(), layout.items(), layout.overflow()));
            Stat before = parents.get(0).stat;
            Stat after = parents.get(2).stat;
            if (before == null || after == null || isInUse(parents.get(3))) {
                break;
            }
            if (parents.get(1).code == Code.NONODE && after.getNumChildren() > 1) {
                calls.make(layout.taken(), new byte[0]); // the first claim would create it, and end the epoch
            } else if (deletions(before) == deletions(after)) {
                return of(parents);
            }
        }
        return UNKNOWN;
    }

    /**
     * Items come back from the overflow without a trace in the counts, so no epoch starts while it is in use. A consumer with an older list
     * fails to claim the item that has moved there, and lists the head again.
     */
    private static boolean isInUse(Parent overflow) {
        return overflow.stat == null ? overflow.code != Code.NONODE : overflow.stat.getNumChildren() > 0;
    }

    /** The first two elements are the head and the parent of the marks. */
    private static ClaimProgress of(List<Parent> parents) {
        Stat head = parents.get(0).stat;
        Stat taken = parents.get(1).stat;
        if (head == null || taken == null) {
            return UNKNOWN;
        }
        int returns = deletions(taken) - deletions(head);
        String epoch = Long.toHexString(Math.max(head.getCzxid(), taken.getCzxid())) + ":" + returns + ":";
        String written = parents.get(1).text;
        return new ClaimProgress(epoch, written.startsWith(epoch) ? written.substring(epoch.length()) : "");
    }

    /** Reads znodes in order, in one round trip. */
    private static List<Parent> readAll(BlockingRequests calls, List<String> paths)
            throws KeeperException, InterruptedException {
        BlockingRequests.Request<List<Parent>> request = (client, reply) -> {
            // Callbacks run in the order of their requests, unless those fail with the connection.
            List<Parent> parents = Collections.synchronizedList(new ArrayList<>());
            for (String path : paths) {
                Requests.on(client).getData(path, (number, _, _, content, stat) -> {
                    Code code = ResultCodes.codeOf(number);
                    if (code != Code.OK && code != Code.NONODE && code != Code.NOAUTH) {
                        reply.accept(code, List.of());
                        return;
                    }
                    parents.add(new Parent(
                            code, stat, content == null ? "" : new String(content, StandardCharsets.US_ASCII)));
                    if (parents.size() == paths.size()) {
                        reply.accept(Code.OK, parents);
                    }
                });
            }
        };
        return calls.ifPresent(paths.getFirst(), request).orElseThrow();
    }

    /** The cversion counts both the creations and the deletions of children. */
    private static int deletions(Stat parent) {
        return (parent.getCversion() - parent.getNumChildren()) / 2;
    }

    boolean isKnown() {
        return !epoch.isEmpty();
    }

    /** Returns whether the item is known to be claimed or gone. */
    boolean covers(String name) {
        return QueueLayout.numberOf(name).compareTo(lastClaimed) <= 0;
    }

    /** The operation that publishes this position. */
    Op write(QueueLayout layout) {
        return Op.setData(layout.taken(), (epoch + lastClaimed).getBytes(StandardCharsets.US_ASCII), -1);
    }
}
