package io.matriarch.core.request.keeper;

import io.matriarch.core.request.read.ReadWork;
import io.matriarch.core.request.read.SlicedRead;
import io.matriarch.core.tree.Znode;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.EncodedStrings;
import io.matriarch.wire.Stat;
import io.matriarch.wire.client.KeeperRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The visitors that fill the responses of Keeper's lists in slices (KEEPER-3). One instance serves one request. */
final class KeeperListings {
    /** The heap that a listed znode takes beyond its encoding, weighted as for the lists of a standard multi-read. */
    private static final long ENTRY_BYTES = 24;

    private final SlicedRead read;
    private final Predicate<Znode> isReadable;
    private int visitsLeft = ReadWork.MAX_VISITED_ZNODES;

    KeeperListings(SlicedRead read, Predicate<Znode> isReadable) {
        this.read = read;
        this.isReadable = isReadable;
    }

    /** Lists children. {@code denied} runs if the list would reveal something about a child that the client may not read. */
    Children children(Znode parent, KeeperRequest.ListWithData list, Runnable denied) {
        Children children = new Children(list, denied);
        read.visitBelow(parent, false, children);
        return children;
    }

    /** Returns the list that receives the paths of up to {@code limit} descendants, level by level. */
    List<String> descendants(Znode root, long limit) {
        Descendants descendants = new Descendants(limit);
        read.visitBelow(root, false, descendants);
        return descendants.paths;
    }

    final class Children implements SlicedRead.Visitor {
        final List<String> names = new EncodedStrings();
        final List<Stat> stats = new ArrayList<>();
        final List<Bytes> data = new ArrayList<>();
        private final KeeperRequest.ListWithData list;
        private final Runnable denied;
        private boolean isDenied;

        private Children(KeeperRequest.ListWithData list, Runnable denied) {
            this.list = list;
            this.denied = denied;
        }

        @Override
        public long visit(Znode child) {
            boolean revealsChildren = list.filter() != KeeperRequest.Filter.ALL || list.withStat() || list.withData();
            if (revealsChildren && !isReadable.test(child)) {
                isDenied = true;
                denied.run();
                return 0;
            }
            if (!list.filter().accepts(child.ephemeralOwner() != 0)) {
                return ENTRY_BYTES;
            }
            String name = child.name();
            names.add(name);
            long bytes = ENTRY_BYTES + Integer.BYTES + name.length();
            if (list.withStat()) {
                stats.add(child.stat());
                bytes += Stat.SIZE_BYTES;
            }
            if (list.withData()) {
                Bytes own = child.data();
                data.add(own == null ? Bytes.EMPTY : own);
                bytes += ENTRY_BYTES + (own == null ? 0 : own.length());
            }
            return bytes;
        }

        @Override
        public boolean isSatisfied() {
            return isDenied;
        }
    }

    /** Only the client's limit cuts the list. Beyond this server's limits the request fails, because a cut list looks complete. */
    private final class Descendants implements SlicedRead.Visitor {
        private final List<String> paths = new EncodedStrings();
        private final long limit;

        Descendants(long limit) {
            this.limit = limit;
        }

        @Override
        public long visit(Znode node) {
            if (--visitsLeft < 0) {
                read.reject();
            }
            if (!isReadable.test(node)) {
                return 0;
            }
            String path = node.path();
            paths.add(path);
            if (node.childCount() > 0) {
                read.visitBelow(node, false, this);
            }
            return ENTRY_BYTES + path.length();
        }

        @Override
        public boolean isSatisfied() {
            return paths.size() >= limit;
        }
    }
}
