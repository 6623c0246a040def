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
import java.util.List;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;

/** Writes a subtree to a file, level by level. Ephemeral znodes and the server's own are left out. */
public final class SubtreeExport {
    /** The number of znodes in flight. Each can hold a megabyte. */
    private static final int BATCH = 64;

    private final String root;
    private long exported;
    private long ephemeral;
    private long masked;

    private record Read(String path, Pending<Content> content, Pending<List<ACL>> acl, Pending<List<String>> children) {
        /** Returns whether the znode still exists. */
        boolean await() throws KeeperException, InterruptedException {
            return content.await(Code.NONODE) == Code.OK
                    && acl.await(Code.NONODE) == Code.OK
                    && children.await(Code.NONODE) == Code.OK;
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
        ArrayDeque<String> queue = new ArrayDeque<>(List.of(root));
        while (!queue.isEmpty()) {
            List<String> paths = new ArrayList<>();
            while (paths.size() < BATCH && !queue.isEmpty()) {
                paths.add(queue.remove());
            }
            for (Read read : requests.retrying(isRetry -> read(requests, paths))) {
                if (read.content.value().stat().getEphemeralOwner() != 0) {
                    ephemeral++;
                    continue;
                }
                writer.write(
                        SavedZnode.persistent(read.path, read.content.value().data(), read.acl.value()));
                exported++;
                masked += MaskedAcls.isMasked(read.acl.value()) ? 1 : 0;
                read.children.value().stream()
                        .sorted()
                        .map(name -> ZnodePath.childOf(read.path, name))
                        .filter(child -> !reserved.equals(child + "/"))
                        .forEach(queue::add);
            }
        }
    }

    private static List<Read> read(PipelinedRequests requests, List<String> paths)
            throws KeeperException, InterruptedException {
        List<Read> reads = paths.stream()
                .map(path -> new Read(path, requests.content(path), requests.acl(path), requests.children(path)))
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
