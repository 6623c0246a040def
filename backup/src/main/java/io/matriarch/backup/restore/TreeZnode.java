package io.matriarch.backup.restore;

import io.matriarch.backup.subtree.SavedZnode;
import io.matriarch.backup.subtree.SourceZnode;
import io.matriarch.backup.subtree.SourceZnode.Role;
import io.matriarch.backup.subtree.ZnodePaths;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.NodeOwner;
import io.matriarch.core.tree.Znode;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.ZnodePath;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.jspecify.annotations.Nullable;

/**
 * A znode of a tree that was loaded from the source.
 *
 * @param name decoded once, because sorting, planning and writing each need it several times
 * @param below the znodes on the way from this one to the restored subtree; empty within that subtree
 * @param laterSequences the counters that znodes reached after the restore point
 */
record TreeZnode(Znode znode, String name, List<Znode> below, Map<Znode, Long> laterSequences) implements SourceZnode {
    private TreeZnode(Znode znode, List<Znode> below, Map<Znode, Long> laterSequences) {
        this(znode, znode.name(), below, laterSequences);
    }

    /** Returns the root of {@code tree}, from which only the ancestors of {@code path} lead to its subtree. */
    static TreeZnode leadingTo(DataTree tree, String path, Map<Znode, Long> laterSequences) {
        Deque<Znode> way = new ArrayDeque<>();
        for (String step = path; !step.equals(ZnodePaths.ROOT); step = ZnodePath.parentOrRoot(step)) {
            way.push(Objects.requireNonNull(tree.find(step)));
        }
        return new TreeZnode(Objects.requireNonNull(tree.find(ZnodePaths.ROOT)), List.copyOf(way), laterSequences);
    }

    static TreeZnode of(Znode znode) {
        return new TreeZnode(znode, List.of(), Map.of());
    }

    /** Returns the present content, which outlives later changes to the tree. */
    PastContent content() {
        return new PastContent(znode.data(), acl(), mode(), ttlMillis(), czxid());
    }

    @Override
    public Role role() {
        return !below.isEmpty() ? Role.ANCESTOR : znode.ephemeralOwner() != 0 ? Role.EPHEMERAL : Role.RESTORED;
    }

    @Override
    public byte @Nullable [] data() {
        Bytes data = znode.data();
        return data == null ? null : data.toByteArray();
    }

    @Override
    public int dataBytes() {
        Bytes data = znode.data();
        return data == null ? 0 : data.length();
    }

    @Override
    public List<ACL> acl() {
        if (znode.acl().equals(Acl.OPEN)) {
            return Ids.OPEN_ACL_UNSAFE;
        }
        List<ACL> acl = new ArrayList<>(znode.acl().size());
        znode.acl()
                .forEach(entry -> acl.add(new ACL(
                        entry.perms(),
                        new Id(
                                Objects.toString(entry.id().scheme(), ""),
                                Objects.toString(entry.id().id(), "")))));
        return acl;
    }

    @Override
    public CreateMode mode() {
        if (NodeOwner.isTtl(znode.owner())) {
            return CreateMode.PERSISTENT_WITH_TTL;
        }
        return znode.isContainer() ? CreateMode.CONTAINER : CreateMode.PERSISTENT;
    }

    @Override
    public long ttlMillis() {
        return mode().isTTL() ? NodeOwner.ttlMillis(znode.owner()) : SavedZnode.NO_TTL;
    }

    @Override
    public long czxid() {
        return znode.czxid();
    }

    @Override
    public long nextSequence() {
        return Math.max(znode.createdChildren(), laterSequences.getOrDefault(znode, 0L));
    }

    @Override
    public List<TreeZnode> children() {
        if (!below.isEmpty()) {
            return List.of(new TreeZnode(below.get(0), below.subList(1, below.size()), laterSequences));
        }
        boolean isRoot = znode.childCount() > 0 && name.isEmpty();
        List<TreeZnode> children = new ArrayList<>(znode.childCount());
        znode.forEachChild(child -> {
            if (!isRoot || !ZnodePaths.isReserved(child.path())) {
                children.add(new TreeZnode(child, List.of(), laterSequences));
            }
        });
        children.sort(Comparator.comparing(TreeZnode::name));
        return children;
    }
}
