package io.matriarch.backup.transfer;

import io.matriarch.backup.subtree.MaskedAcls;
import io.matriarch.backup.subtree.SavedZnode;
import io.matriarch.backup.subtree.SubtreeWriter;
import io.matriarch.backup.transfer.PipelinedRequests.Content;
import io.matriarch.backup.transfer.PipelinedRequests.Pending;
import io.matriarch.wire.ZnodePath;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;

/**
 * Writes a subtree to a file, level by level. Ephemeral znodes and the server's own are left out. A parent is listed only when its children
 * are next, so the export holds the paths of the parents in two levels, but not those of all leaves.
 */
public final class SubtreeExport {
    /** The number of znodes in flight. Each can hold a megabyte. */
    private static final int BATCH = 64;

    /** The number of listings in flight. */
    private static final int MAX_PARENTS = 1000;

    /** No further parent is listed once this many children are waiting. */
    private static final int MAX_LISTED = 10_000;

    private final String root;

    /** The znodes to write next. */
    private final Deque<String> listed = new ArrayDeque<>();

    /** The written znodes whose children follow those in {@link #listed}. */
    private final Deque<Parent> unlisted = new ArrayDeque<>();

    private long exported;
    private long ephemeral;
    private long masked;

    private record Parent(String path, int children) {}

    private record Read(String path, Pending<Content> content, Pending<List<ACL>> acl) {
        /** Returns whether the znode still exists. */
        boolean await() throws KeeperException, InterruptedException {
            return content.await(Code.NONODE) == Code.OK && acl.await(Code.NONODE) == Code.OK;
        }
    }

    /** The counts of an export. {@code maskedAcls} counts the znodes in whose ACL the server has masked a password hash. */
    public record Result(long znodes, long skippedEphemerals, long maskedAcls) {}

    private SubtreeExport(String root) {
        this.root = root;
    }

    /** Exports through the session of {@code client}. Replaces the file only after success. */
    public static Result run(ZooKeeper client, LivePolicy live, String root, Path file)
            throws IOException, KeeperException, InterruptedException {
        boolean isChrooted = live.chroot() != null;
        SubtreeExport export = new SubtreeExport(root);
        try (SubtreeWriter writer = SubtreeWriter.create(file, root, live.privacyOf(root))) {
            export.walk(new PipelinedRequests(client), writer, isChrooted ? "" : ZooDefs.ZOOKEEPER_NODE_SUBTREE);
            writer.commit();
        }
        return new Result(export.exported, export.ephemeral, export.masked);
    }

    /** Writes the subtree without the server's own znodes, whose paths start with {@code reserved} unless that is empty. */
    private void walk(PipelinedRequests requests, SubtreeWriter writer, String reserved)
            throws KeeperException, InterruptedException, IOException {
        requests.retrying(isRetry -> {
            requests.sync();
            return requests.content(root).await();
        });
        listed.add(root);
        while (!listed.isEmpty() || !unlisted.isEmpty()) {
            if (listed.size() < BATCH) {
                listParents(requests, reserved);
            }
            List<String> paths = new ArrayList<>();
            while (paths.size() < BATCH && !listed.isEmpty()) {
                paths.add(listed.remove());
            }
            for (Read read : requests.retrying(isRetry -> read(requests, paths))) {
                Stat stat = read.content.value().stat();
                if (stat.getEphemeralOwner() != 0) {
                    ephemeral++;
                    continue;
                }
                writer.write(
                        SavedZnode.persistent(read.path, read.content.value().data(), read.acl.value()));
                exported++;
                masked += MaskedAcls.isMasked(read.acl.value()) ? 1 : 0;
                if (stat.getNumChildren() > 0) {
                    unlisted.add(new Parent(read.path, stat.getNumChildren()));
                }
            }
        }
    }

    private void listParents(PipelinedRequests requests, String reserved) throws KeeperException, InterruptedException {
        List<String> parents = new ArrayList<>();
        for (long waiting = listed.size();
                waiting < MAX_LISTED && parents.size() < MAX_PARENTS && !unlisted.isEmpty(); ) {
            Parent parent = unlisted.remove();
            parents.add(parent.path);
            waiting += parent.children;
        }
        requests.retrying(isRetry -> childrenOf(requests, parents)).stream()
                .filter(child -> !reserved.equals(child + "/"))
                .forEach(listed::add);
    }

    /** Returns the sorted children of each parent that still exists. */
    private static List<String> childrenOf(PipelinedRequests requests, List<String> parents)
            throws KeeperException, InterruptedException {
        List<Pending<List<String>>> listings =
                parents.stream().map(requests::children).toList();
        List<String> children = new ArrayList<>();
        for (int i = 0; i < parents.size(); i++) {
            String parent = parents.get(i);
            if (listings.get(i).await(Code.NONODE) == Code.OK) {
                listings.get(i).value().stream()
                        .sorted()
                        .forEach(name -> children.add(ZnodePath.childOf(parent, name)));
            }
        }
        return children;
    }

    private static List<Read> read(PipelinedRequests requests, List<String> paths)
            throws KeeperException, InterruptedException {
        List<Read> reads = paths.stream()
                .map(path -> new Read(path, requests.content(path), requests.acl(path)))
                .toList();
        List<Read> existing = new ArrayList<>();
        for (Read read : reads) {
            if (read.await()) {
                existing.add(read);
            }
        }
        return existing;
    }
}
