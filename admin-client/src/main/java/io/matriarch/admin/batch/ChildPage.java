package io.matriarch.admin.batch;

import io.matriarch.wire.ZnodePath;
import io.matriarch.wire.client.PartialListing;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/**
 * The first children of a znode. A server without {@link PartialListing} returns all of them.
 *
 * @param total the number of all children
 */
public record ChildPage(List<String> names, int total) {
    /** Reads the first children of {@code parent}. A missing parent has none. */
    public static ChildPage first(ZooKeeper client, String parent) throws KeeperException, InterruptedException {
        String virtual = PartialListing.pathFor(parent);
        RequestWindow window = new RequestWindow(client);
        RequestWindow.Response<Stat> self = window.stat(parent);
        RequestWindow.Response<Stat> namesake = window.stat(virtual);
        RequestWindow.Response<List<String>> first = window.children(virtual);
        if (self.code() == Code.NONODE) {
            return new ChildPage(List.of(), 0);
        }
        int total = self.value().getNumChildren();
        if (namesake.code() != Code.NONODE) {
            // A real child hides the partial listing until it is deleted.
            return new ChildPage(List.of(PartialListing.NAME), total);
        } else if (first.code() == Code.OK) {
            return new ChildPage(first.value(), total);
        }
        RequestWindow.Response<List<String>> all = window.children(parent);
        List<String> names = all.code() == Code.NONODE ? List.of() : all.value();
        return new ChildPage(names, names.size());
    }

    /** Returns {@code root} and its descendants, level by level, unless their paths have more than {@code maxChars} characters. */
    public static Optional<List<String>> smallSubtree(ZooKeeper client, String root, int maxChars)
            throws KeeperException, InterruptedException {
        List<String> paths = new ArrayList<>(List.of(root));
        long chars = root.length();
        for (int i = 0; i < paths.size(); i++) {
            ChildPage page = first(client, paths.get(i));
            List<String> names = page.names;
            if (page.isPartial()) {
                double meanChars = Integer.BYTES
                        + names.stream().mapToInt(String::length).average().orElse(0);
                if (chars + meanChars * page.total > maxChars) {
                    return Optional.empty();
                }
                try {
                    names = client.getChildren(paths.get(i), false);
                } catch (KeeperException.BadArgumentsException e) {
                    return Optional.empty();
                }
            }
            for (String name : names) {
                String path = ZnodePath.childOf(paths.get(i), name);
                chars += path.length();
                if (chars > maxChars) {
                    return Optional.empty();
                }
                paths.add(path);
            }
        }
        return Optional.of(paths);
    }

    boolean isPartial() {
        return names.size() < total;
    }
}
