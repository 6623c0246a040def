package io.matriarch.core.tree;

import io.matriarch.core.table.LongTable;
import io.matriarch.wire.Acl;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.NodeRecord;
import io.matriarch.wire.disk.SnapshotPiece;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Fills an empty tree from a snapshot (DISK-5). */
final class TreeLoader {
    private final DataTree tree;
    /** Exists next to a tree that may be full, and is not counted. */
    private final LongTable<List<Acl>> acls = new LongTable<>();

    private boolean hasTables;
    private boolean hasRoot;
    private SnapshotPiece.@Nullable End end;
    private long newest;
    private long aclBytes;

    private final LoadedZnodes loaded = new LoadedZnodes();
    private Cursor place = new Cursor();

    /**
     * The last loaded znode, its parent, and the end of the parent's path. The next znode's parent is usually one of these two, so only its
     * name has to be hashed. Each piece gets a new instance, to avoid writes to an old-generation object (see {@link LoadedZnodes}).
     */
    private static final class Cursor {
        String lastPath = "";
        int parentEnd = -1;

        @Nullable
        Znode last;

        @Nullable
        Znode parent;

        /** Unmixed hashes of both paths, see {@link PathIndex}. */
        int lastHash = PathIndex.EMPTY;

        int parentHash;

        Cursor() {}

        Cursor(Cursor like) {
            lastPath = like.lastPath;
            parentEnd = like.parentEnd;
            last = like.last;
            parent = like.parent;
            lastHash = like.lastHash;
            parentHash = like.parentHash;
        }
    }

    TreeLoader(DataTree tree) {
        this.tree = tree;
    }

    void accept(SnapshotPiece piece) {
        if (end != null) {
            throw new MalformedException("snapshot has data after its end marker");
        }
        if (piece instanceof SnapshotPiece.Tables tables) {
            takeTables(tables);
        } else if (piece instanceof SnapshotPiece.MoreAcls more) {
            takeAcls(more);
        } else if (piece instanceof SnapshotPiece.Nodes nodes) {
            Cursor at = new Cursor(place);
            place = at;
            for (NodeRecord node : nodes.nodes()) {
                takeNode(at, node);
            }
        } else if (piece instanceof SnapshotPiece.End last) {
            end = last;
        }
    }

    /** Includes the ACLs whose znodes have not arrived yet. */
    long heapBytes() {
        return tree.heapBytes() + Math.max(0, aclBytes - tree.acls.heapBytes());
    }

    DataTree finish(Zxid label) {
        if (end == null || !hasRoot) {
            throw new MalformedException("snapshot " + label + (hasRoot ? " has no end marker" : " has no root"));
        }
        index();
        // Callers keep the loader while they apply later transactions, which may delete all of this.
        acls.clear();
        aclBytes = 0;
        place = new Cursor();
        tree.loaded(label, end, new Zxid(newest));
        return tree;
    }

    private void takeTables(SnapshotPiece.Tables tables) {
        if (hasTables || hasRoot) {
            throw new MalformedException("snapshot has a second session table");
        }
        hasTables = true;
        tree.sessions.putAll(tables.sessions());
        takeAcls(tables);
    }

    private void takeAcls(SnapshotPiece.WithAcls piece) {
        acls.putAll(piece.acls());
        aclBytes += HeapEstimate.ofAcls(piece);
    }

    private void index() {
        tree.index(loaded);
        loaded.clear();
    }

    private void takeNode(Cursor at, NodeRecord record) {
        String path = record.path();
        if (!hasTables) {
            throw new MalformedException("snapshot has znode " + path + " before its session and ACL tables");
        }
        if (path.isEmpty()) {
            takeRoot(at, record);
            return;
        }
        int end = path.lastIndexOf('/');
        if (end < 0 || !hasRoot || !findParent(at, path, end)) {
            throw new MalformedException("snapshot has znode " + path + " without its parent");
        }
        int unmixed = PathIndex.unmixed(at.parentHash, path, end, path.length());
        Znode node = node(at.parent, ZnodeContent.adopt(path, end + 1, record.data()), record);
        loaded.add(node, PathIndex.mixed(unmixed));
        tree.link(node, path);
        at.last = node;
        at.lastPath = path;
        at.lastHash = unmixed;
    }

    /** Sets {@link Cursor#parent} to the znode at the first {@code end} characters of {@code path}. Returns false if there is none. */
    private boolean findParent(Cursor at, String path, int end) {
        if (end == at.lastPath.length() && path.startsWith(at.lastPath)) {
            at.parent = at.last;
            at.parentHash = at.lastHash;
        } else if (end != at.parentEnd || !path.regionMatches(0, at.lastPath, 0, end)) {
            at.parent = otherParent(at, path, end);
            at.parentHash = PathIndex.unmixed(PathIndex.EMPTY, path, 0, end);
        }
        at.parentEnd = end;
        return at.parent != null;
    }

    /** Searches the ancestors of the last znode first, because servers write snapshots depth-first. Other tools may use any order. */
    private @Nullable Znode otherParent(Cursor at, String path, int end) {
        Znode above = at.parent;
        int aboveEnd = at.parentEnd;
        while (aboveEnd > end) {
            aboveEnd -= ZnodeContent.nameLength(above.content) + 1;
            above = above.parent;
        }
        if (aboveEnd == end && path.regionMatches(0, at.lastPath, 0, end)) {
            return above;
        }
        index();
        return tree.find(path, end);
    }

    private void takeRoot(Cursor at, NodeRecord record) {
        if (hasRoot) {
            throw new MalformedException("snapshot has two roots");
        }
        hasRoot = true;
        tree.putRoot(node(null, ZnodeContent.of("", 0, record.data()), record));
        at.last = tree.find("");
    }

    private Znode node(@Nullable Znode above, byte[] content, NodeRecord record) {
        newest = Math.max(newest, record.czxid());
        Znode node = new Znode(above, content, aclOf(record), record.czxid(), record.ctime());
        if (!isUntouched(record)) {
            ZnodeDetails own = node.mutableDetails();
            own.mzxid = record.mzxid();
            own.mtime = record.mtime();
            own.pzxid = record.pzxid();
            own.version = record.version();
            own.cversion = record.cversion();
            own.aversion = record.aversion();
            own.owner = record.ephemeralOwner();
        }
        return node;
    }

    private static boolean isUntouched(NodeRecord record) {
        return (record.version() | record.cversion() | record.aversion()) == 0
                && record.ephemeralOwner() == 0
                && record.mzxid() == record.czxid()
                && record.pzxid() == record.czxid()
                && record.mtime() == record.ctime();
    }

    private AclTable.Entry aclOf(NodeRecord record) {
        if (record.aclId() == NodeRecord.OPEN_ACL_ID) {
            return AclTable.OPEN;
        }
        List<Acl> list = acls.get(record.aclId());
        return list == null ? tree.acls.useUnresolved(record.aclId()) : tree.acls.use(list);
    }
}
