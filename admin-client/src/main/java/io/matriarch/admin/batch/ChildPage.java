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
        RequestWindow window = new RequestWindow(client);
        Optional<ChildPage> page = new Request(window, parent).await();
        return page.isPresent() ? page.get() : ofAll(window.children(parent, false));
    }

    static ChildPage of(List<String> all) {
        return new ChildPage(all, all.size());
    }

    /** Waits for a full listing. A missing parent has no children. */
    static ChildPage ofAll(RequestWindow.Response<List<String>> all) throws KeeperException, InterruptedException {
        return of(all.code() == Code.NONODE ? List.of() : all.value());
    }

    /** The requests in flight for one page. */
    static final class Request {
        private final RequestWindow.Response<Stat> self;
        private final RequestWindow.Response<Stat> namesake;
        private final RequestWindow.Response<List<String>> first;

        Request(RequestWindow window, String parent) {
            String virtual = PartialListing.pathFor(parent);
            self = window.stat(parent);
            namesake = window.stat(virtual);
            first = window.children(virtual, false);
        }

        /** Whether {@link #await} will return empty. */
        boolean needsFullListing() throws InterruptedException {
            return self.code() == Code.OK && namesake.code() == Code.NONODE && first.code() != Code.OK;
        }

        /** Returns empty if the caller needs a full listing. */
        Optional<ChildPage> await() throws KeeperException, InterruptedException {
            if (self.code() == Code.NONODE) {
                return Optional.of(of(List.of()));
            }
            int total = self.value().getNumChildren();
            if (namesake.code() != Code.NONODE) {
                // A real child hides the partial listing until it is deleted.
                return Optional.of(new ChildPage(List.of(PartialListing.NAME), total));
            }
            return first.code() == Code.OK ? Optional.of(new ChildPage(first.value(), total)) : Optional.empty();
        }
    }

    /** Returns {@code root} and its descendants, level by level, unless their paths have more than {@code maxChars} characters. */
    public static Optional<List<String>> smallSubtree(ZooKeeper client, String root, int maxChars)
            throws KeeperException, InterruptedException {
        // Breadth-first, so that an unreadable znode near the root stops a deletion before a large branch starts it.
        List<String> paths = new ArrayList<>(List.of(root));
        long chars = root.length();
        PageReader pages = new PageReader(client, paths);
        for (int i = 0; i < paths.size(); i++) {
            ChildPage page = pages.next();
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
