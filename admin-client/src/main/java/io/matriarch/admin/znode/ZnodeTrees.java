package io.matriarch.admin.znode;

import io.matriarch.admin.batch.BatchClient;
import io.matriarch.admin.batch.SubtreePaths;
import io.matriarch.admin.znode.ZnodeCommandException.Kind;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;

/** Operations on a znode and all its descendants. */
public final class ZnodeTrees {
    private ZnodeTrees() {}

    /** The number of changed znodes, and the stat of the last one. */
    public record AclChange(int znodes, Stat lastStat) {}

    /** Reports all paths depth-first, with siblings in sorted order. Fails for a znode that the caller may not list, but only at the end. */
    public static void list(BatchClient client, String root, boolean isWatching, Consumer<String> paths)
            throws KeeperException, InterruptedException {
        // A recursive list sets no watches.
        Optional<List<String>> subtree = isWatching ? Optional.empty() : client.tryListSubtree(root);
        if (subtree.isEmpty()) {
            SubtreePaths.depthFirst(client, root, isWatching, paths);
            return;
        }
        // With the separator as the lowest character, the order of paths is depth-first.
        subtree.get().stream()
                .map(each -> each.replace('/', '\0'))
                .sorted()
                .forEachOrdered(key -> paths.accept(key.replace('\0', '/')));
    }

    /** Replaces the ACL of each znode, parents first. Each ACL must have {@code version}, unless that is -1. */
    public static AclChange setAcl(ZooKeeper client, String root, List<ACL> acl, int version)
            throws KeeperException, InterruptedException {
        List<String> paths = SubtreePaths.byLevel(client, root);
        Stat stat = new Stat();
        // The first error must leave all later znodes unchanged. A multi cannot set ACLs, and a write in flight cannot
        // be
        // recalled.
        for (String path : paths) {
            stat = client.setACL(path, acl, version);
        }
        return new AclChange(paths.size(), stat);
    }

    /** Deletes the subtree in one transaction, and returns the number of znodes. Returns empty if it needs a {@code SubtreeDeletion}. */
    public static OptionalInt tryDelete(BatchClient client, String root)
            throws ZnodeCommandException, KeeperException, InterruptedException {
        if (root.equals("/")) {
            throw new ZnodeCommandException(
                    Kind.USAGE, "deleteall: the root cannot be deleted; delete its children instead");
        }
        // The attempt would fail too, but only after it has deleted the isolation policy.
        if (root.equals("/zookeeper") && client.getChildren(root, false).contains("isolation")) {
            throw ZnodeCommandException.badArguments(root, "it belongs to the servers, so nothing was deleted");
        }
        return client.tryDeleteSubtree(root, -1);
    }
}
