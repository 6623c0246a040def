package io.matriarch.backup.subtree;

import io.matriarch.backup.subtree.SourceZnode.Role;
import io.matriarch.wire.ZnodePath;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.data.ACL;
import org.jspecify.annotations.Nullable;

/** A source that holds chosen znodes, and connects them to the root. */
public final class SparseTree {
    private final Map<String, Node> nodes = new HashMap<>();

    /** Supplies a znode's data when it is compared or written. */
    @FunctionalInterface
    public interface Data {
        byte @Nullable [] read() throws IOException;
    }

    /** The content of a znode; see {@link SourceZnode}. */
    public record Content(Data data, int dataBytes, List<ACL> acl, CreateMode mode, long ttlMillis, long czxid) {}

    /** One znode. It is {@link SourceZnode.Role#REQUIRED} until it gets its content. */
    public static final class Node implements SourceZnode {
        private final String name;
        private List<Node> children = List.of();
        private Role role = Role.REQUIRED;
        private @Nullable Content content;
        private long nextSequence;

        private Node(String name) {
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
            return Objects.requireNonNull(content, name);
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public Role role() {
            return role;
        }

        @Override
        public byte @Nullable [] data() throws IOException {
            return content().data().read();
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
            return children;
        }
    }

    /** Creates a tree that has only the root. */
    public SparseTree() {
        nodes.put(ZnodePaths.ROOT, new Node(""));
    }

    /** Returns the paths of all znodes. */
    public Set<String> paths() {
        return Collections.unmodifiableSet(nodes.keySet());
    }

    public @Nullable Node find(String path) {
        return nodes.get(path);
    }

    /** Returns the znode at {@code path}, and adds it and its ancestors if necessary. */
    public Node at(String path) {
        Deque<String> missing = new ArrayDeque<>();
        String known = path;
        for (; !nodes.containsKey(known); known = ZnodePath.parentOrRoot(known)) {
            missing.push(known);
        }
        Node node = Objects.requireNonNull(nodes.get(known));
        for (String added : missing) {
            Node child = new Node(ZnodePath.nameOf(added));
            node.children = node.children.isEmpty() ? new ArrayList<>() : node.children;
            node.children.add(child);
            nodes.put(added, child);
            node = child;
        }
        return node;
    }
}
