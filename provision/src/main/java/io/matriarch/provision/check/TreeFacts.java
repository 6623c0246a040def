package io.matriarch.provision.check;

import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.TreeView;
import io.matriarch.core.tree.Znode;
import io.matriarch.server.admin.AdminPort;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.metrics.SequenceMonitor;
import io.matriarch.wire.Acl;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.Permission;
import io.matriarch.wire.text.Hex;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The measurements of a recovered tree that the limits apply to.
 *
 * @param listing the request that has the largest response
 * @param meanPathLength the average length of a path, in characters
 * @param hasUnreadableZnodes whether an ACL hides data or a password digest from anonymous clients
 * @param adminDenial why the admin port would deny commands to an anonymous caller, or null
 */
record TreeFacts(
        long heapBytes,
        int sessions,
        String listing,
        long listingBytes,
        int meanPathLength,
        List<String> sequenceWarnings,
        List<String> aclWarnings,
        boolean hasUnreadableZnodes,
        @Nullable String adminDenial) {
    static TreeFacts of(ServerConfig config, DataTree tree) {
        Znode root = Objects.requireNonNull(tree.find("/"));
        String listing = "getChildren of /";
        long listingBytes = root.childNamesBytes();
        long pathLengths = listingBytes;
        long emptyIds = hasEmptyId(root) ? 1 : 0;
        Znode example = root;
        boolean hasUnreadableZnodes = !isWorldReadable(root);
        try (TreeView view = tree.view()) {
            for (Iterator<Znode> nodes = view.below(root, true); nodes.hasNext(); ) {
                Znode node = nodes.next();
                hasUnreadableZnodes = hasUnreadableZnodes || !isWorldReadable(node);
                if (hasEmptyId(node) && emptyIds++ == 0) {
                    example = node;
                }
                long bytes = node.childNamesBytes();
                if (bytes > 0) {
                    pathLengths +=
                            bytes + (long) node.childCount() * (node.path().length() + 1 - Integer.BYTES);
                }
                if (bytes > listingBytes) {
                    listing = "getChildren of " + node.path();
                    listingBytes = bytes;
                }
            }
        }
        for (long session : tree.ephemeralOwners()) {
            long bytes = tree.ephemeralNodes(session).stream()
                    .mapToLong(node -> JuteWriter.sizeOf(node.path()))
                    .sum();
            if (bytes > listingBytes) {
                listing = "getEphemerals of session " + Hex.of(session);
                listingBytes = bytes;
            }
        }
        return new TreeFacts(
                tree.heapBytes(),
                tree.sessionCount(),
                listing,
                listingBytes,
                (int) (pathLengths / tree.nodeCount()),
                SequenceMonitor.warningsFor(tree),
                emptyIds == 0 ? List.of() : List.of(emptyIdWarning(emptyIds, example)),
                hasUnreadableZnodes,
                AdminPort.whyRestricted(config, tree));
    }

    /** A client without the permission ADMIN gets the ACL with its password digests masked. */
    private static boolean isWorldReadable(Znode node) {
        int perms = node.acl().isEmpty() ? Permission.ALL : 0;
        boolean hasDigest = false;
        for (Acl entry : node.acl()) {
            perms |= "world".equals(entry.id().scheme()) ? entry.perms() : 0;
            hasDigest |= "digest".equals(entry.id().scheme());
        }
        return (perms & Permission.READ) != 0 && (!hasDigest || (perms & Permission.ADMIN) != 0);
    }

    private static boolean hasEmptyId(Znode node) {
        for (Acl entry : node.acl()) {
            if ("x509".equals(entry.id().scheme())
                    && Objects.toString(entry.id().id(), "").isEmpty()) {
                return true;
            }
        }
        return false;
    }

    private static String emptyIdWarning(long count, Znode example) {
        return (count == 1
                        ? "The ACL of " + example.path() + " has"
                        : "The ACLs of " + count + " znodes, such as " + example.path() + ", have")
                + " the empty x509 ID, which matches every certificate without a subject. Set matriarch.x509.emptyIdentity=true"
                + " while older servers run, and follow the steps in docs/reference/security.md#certificates-without-a-subject.";
    }
}
