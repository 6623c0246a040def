package io.matriarch.backup.subtree;

import io.matriarch.backup.subtree.SourceZnode.Role;
import io.matriarch.wire.ZnodePath;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.data.ACL;
import org.jspecify.annotations.Nullable;

/** A source that holds chosen znodes, and connects them to the root. There can be millions, so it stores names and no paths. */
public final class SparseTree {
    private final Node root = new Node(new byte[0]);

    /** The content of a znode; see {@link SourceZnode}. */
    public interface Content {
        byte @Nullable [] data() throws IOException;

        int dataBytes();

        List<ACL> acl();

        CreateMode mode();

        long ttlMillis();

        long czxid();
    }

    /** One znode. It is {@link SourceZnode.Role#REQUIRED} until it gets its content. */
    public static final class Node implements SourceZnode {
        private final byte[] name;
        private @Nullable Children children;
        private Role role = Role.REQUIRED;
        private @Nullable Content content;
        private long nextSequence;

        private Node(byte[] name) {
            this.name = name;
        }

        public void set(Role newRole, Content newContent) {
            role = newRole;
            content = newContent;
        }

        public void markDelivered() {
            role = Role.DELIVERED;
        }

        public void raiseSequence(long next) {
            nextSequence = Math.max(nextSequence, next);
        }

        private Content content() {
            return Objects.requireNonNull(content, this::name);
        }

        @Override
        public String name() {
            return new String(name, StandardCharsets.UTF_8);
        }

        @Override
        public Role role() {
            return role;
        }

        @Override
        public byte @Nullable [] data() throws IOException {
            return content().data();
        }

        @Override
        public int dataBytes() {
            return content().dataBytes();
        }

        @Override
        public List<ACL> acl() {
            return content().acl();
        }

        @Override
        public CreateMode mode() {
            return content().mode();
        }

        @Override
        public long ttlMillis() {
            return content().ttlMillis();
        }

        @Override
        public long czxid() {
            return content == null ? 0 : content.czxid();
        }

        @Override
        public long nextSequence() {
            return nextSequence;
        }

        @Override
        public List<Node> children() {
            return children == null ? List.of() : children;
        }
    }

    /** The children of one znode in the order of their addition. A HashMap would need more memory than the children themselves. */
    private static final class Children extends AbstractList<Node> implements RandomAccess {
        private final List<Node> nodes = new ArrayList<>(1);

        /** A hash table with linear probing that is at most half full. A slot holds an index into {@link #nodes} plus 1, or 0. */
        private int[] slots = new int[2];

        @Nullable
        Node find(byte[] name) {
            int entry = slots[slotOf(name)];
            return entry == 0 ? null : nodes.get(entry - 1);
        }

        Node addNamed(byte[] name) {
            if (2 * nodes.size() == slots.length) {
                slots = new int[2 * slots.length];
                for (int i = 0; i < nodes.size(); i++) {
                    slots[slotOf(nodes.get(i).name)] = i + 1;
                }
            }
            int slot = slotOf(name);
            nodes.add(new Node(name));
            slots[slot] = nodes.size();
            return nodes.getLast();
        }

        /** Returns the slot that has the name, or else the free slot for it. */
        private int slotOf(byte[] name) {
            // Arrays.hashCode gives numbered names adjacent values, which would form long runs.
            long hash = 0;
            for (byte next : name) {
                hash = (Long.rotateLeft(hash, 23) + next) * 0x9E3779B97F4A7C15L;
            }
            int slot = (int) (hash >>> Long.numberOfLeadingZeros(slots.length - 1L));
            while (slots[slot] != 0 && !Arrays.equals(nodes.get(slots[slot] - 1).name, name)) {
                slot = (slot + 1) & (slots.length - 1);
            }
            return slot;
        }

        @Override
        public Node get(int index) {
            return nodes.get(index);
        }

        @Override
        public int size() {
            return nodes.size();
        }
    }

    /** Returns the paths of all znodes. */
    public List<String> paths() {
        List<String> paths = new ArrayList<>(List.of(ZnodePaths.ROOT));
        List<Node> nodes = new ArrayList<>(List.of(root));
        for (int i = 0; i < nodes.size(); i++) {
            for (Node child : nodes.get(i).children()) {
                nodes.add(child);
                paths.add(ZnodePath.childOf(paths.get(i), child.name()));
            }
        }
        return paths;
    }

    public @Nullable Node find(String path) {
        return descend(path, false);
    }

    /** Returns the znode at {@code path}, and adds it and its ancestors if necessary. */
    public Node at(String path) {
        return Objects.requireNonNull(descend(path, true));
    }

    private @Nullable Node descend(String path, boolean addsMissing) {
        byte[] bytes = path.getBytes(StandardCharsets.UTF_8);
        Node node = root;
        for (int from = 1; from < bytes.length; ) {
            int to = from;
            while (to < bytes.length && bytes[to] != '/') {
                to++;
            }
            byte[] name = Arrays.copyOfRange(bytes, from, to);
            Children children = node.children;
            Node child = children == null ? null : children.find(name);
            if (child == null) {
                if (!addsMissing) {
                    return null;
                }
                children = children == null ? new Children() : children;
                node.children = children;
                child = children.addNamed(name);
            }
            node = child;
            from = to + 1;
        }
        return node;
    }
}
