package io.matriarch.core.tree;

import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Stat;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A znode. The accessors are public, but only {@link DataTree} modifies it.
 *
 * <p>On a 64-bit JVM with compressed references it takes 48 bytes plus its {@link ZnodeContent}, and 72 more once it needs its own {@link
 * ZnodeDetails}. Children form an intrusive doubly linked list, oldest first, so adding or removing one takes constant time. The first child's
 * {@code prev} is the last child, and the last child's {@code next} is null.
 */
public final class Znode {
    /** Null for the root only. */
    final @Nullable Znode parent;

    /** See {@link ZnodeContent}; the root's name is empty. */
    byte[] content;

    private ZnodeDetails details;

    @Nullable
    Znode next;

    @Nullable
    Znode prev;

    long czxid;
    long ctime;

    /** Creates an unmodified znode without an owner. */
    Znode(@Nullable Znode parent, byte[] content, AclTable.Entry acl, long czxid, long ctime) {
        this.parent = parent;
        this.content = content;
        this.details = acl.untouched;
        this.czxid = czxid;
        this.ctime = ctime;
    }

    /** A root without children, data or history. */
    static Znode root() {
        return new Znode(null, ZnodeContent.of("", 0, Bytes.EMPTY), AclTable.OPEN, 0, 0);
    }

    /** Returns the details for modification. Shared details are first replaced by a private instance. */
    ZnodeDetails mutableDetails() {
        if (details.isShared()) {
            details = new ZnodeDetails(details.acl, czxid, ctime);
        }
        return details;
    }

    /** Whether {@link #mutableDetails} has never been called. */
    boolean isUntouched() {
        return details.isShared();
    }

    /** Copies the state of another root. Neither may have children. */
    void become(Znode like) {
        content = like.content;
        details = like.details;
        czxid = like.czxid;
        ctime = like.ctime;
    }

    /** The data; null if it was created with null. Shared, not a copy. */
    public @Nullable Bytes data() {
        return ZnodeContent.data(content);
    }

    /** The ACL; never null, but possibly empty. */
    public List<Acl> acl() {
        return details.acl.list;
    }

    AclTable.Entry aclEntry() {
        return details.acl;
    }

    void putAcl(AclTable.Entry acl) {
        if (details.isShared()) {
            details = acl.untouched;
        } else {
            details.acl = acl;
        }
    }

    /** The parent; null for the root. */
    public @Nullable Znode parent() {
        return parent;
    }

    /** The last element of the path. */
    public String name() {
        return ZnodeContent.name(content);
    }

    /** The full path; "/" for the root. */
    public String path() {
        if (parent == null) {
            return "/";
        }
        int length = 0;
        boolean isWide = false;
        for (Znode at = this; at.parent != null; at = at.parent) {
            length += ZnodeContent.nameLength(at.content) + 1;
            isWide |= ZnodeContent.isWide(at.content);
        }
        return isWide ? widePath(length) : latin1Path(length);
    }

    private String latin1Path(int length) {
        byte[] path = new byte[length];
        int end = length;
        for (Znode at = this; at.parent != null; at = at.parent) {
            end = ZnodeContent.copyLatin1Name(at.content, path, end) - 1;
            path[end] = '/';
        }
        return new String(path, StandardCharsets.ISO_8859_1);
    }

    private String widePath(int length) {
        char[] path = new char[length];
        int end = length;
        for (Znode at = this; at.parent != null; at = at.parent) {
            int start = end - ZnodeContent.nameLength(at.content);
            ZnodeContent.copyName(at.content, path, start);
            path[start - 1] = '/';
            end = start - 1;
        }
        return new String(path);
    }

    public int childCount() {
        return details.childCount;
    }

    @Nullable
    Znode firstChild() {
        return details.firstChild;
    }

    /** Passes the children to {@code action}, oldest first. The action must not change the tree. */
    public void forEachChild(Consumer<Znode> action) {
        for (Znode child = details.firstChild; child != null; child = child.next) {
            if (!child.isDeleted()) {
                action.accept(child);
            }
        }
    }

    /** The names of the children, oldest first. */
    public List<String> childNames() {
        List<String> names = new ArrayList<>(details.childCount);
        for (Znode child = details.firstChild; child != null; child = child.next) {
            if (!child.isDeleted()) {
                names.add(child.name());
            }
        }
        return names;
    }

    /** The size of {@link #childNames} in a response, without building it. Takes time in proportion to the children. */
    public long childNamesBytes() {
        long bytes = 0;
        for (Znode child = details.firstChild; child != null; child = child.next) {
            bytes += child.isDeleted() ? 0 : child.listedBytes();
        }
        return bytes;
    }

    /** The size of the name in a list. It is exact for ASCII, and within a factor of two otherwise. */
    int listedBytes() {
        return Integer.BYTES + ZnodeContent.nameAndDataBytes(content) - dataLength();
    }

    public int version() {
        return details.version;
    }

    /** The number of children ever created, as stored in transactions and snapshots. It differs from the cversion in {@link #stat}. */
    public int createdChildren() {
        return details.cversion;
    }

    public int aversion() {
        return details.aversion;
    }

    public long czxid() {
        return czxid;
    }

    public long mzxid() {
        return details.isShared() ? czxid : details.mzxid;
    }

    public long pzxid() {
        return details.isShared() ? czxid : details.pzxid;
    }

    /** The session that owns it, 0 if it is not ephemeral. */
    public long ephemeralOwner() {
        return NodeOwner.sessionOf(details.owner);
    }

    /** The owner as stored in transactions and snapshots: 0, a session id, or a marker (ZAB-6.5). */
    public long owner() {
        return details.owner;
    }

    /** The creation time, in wall-clock milliseconds. */
    public long ctime() {
        return ctime;
    }

    /** The time of the last data change, in wall-clock milliseconds. */
    public long mtime() {
        return details.isShared() ? ctime : details.mtime;
    }

    public boolean isContainer() {
        return details.owner == NodeOwner.CONTAINER;
    }

    /** Returns the stat that clients see (CLIENT-9.1, CLIENT-9.2). */
    public Stat stat() {
        return new Stat(
                czxid,
                mzxid(),
                ctime,
                mtime(),
                details.version,
                2 * details.cversion - details.childCount,
                details.aversion,
                NodeOwner.sessionOf(details.owner),
                dataLength(),
                details.childCount,
                pzxid());
    }

    /** See {@link ZnodeDetails#digest}. */
    long cachedDigest() {
        return Integer.toUnsignedLong(details.digest);
    }

    int dataLength() {
        return ZnodeContent.dataLength(content);
    }

    /** Whether the znode is deleted but still linked to its parent, because an open {@link TreeView} contains it. */
    boolean isDeleted() {
        return details.childCount == ZnodeDetails.DELETED;
    }

    void linkChild(Znode child) {
        ZnodeDetails own = mutableDetails();
        Znode first = own.firstChild;
        if (first == null) {
            own.firstChild = child;
            child.prev = child;
        } else {
            Znode last = first.prev;
            last.next = child;
            child.prev = last;
            first.prev = child;
        }
        child.next = null;
    }

    void unlinkChild(Znode child) {
        ZnodeDetails own = mutableDetails();
        Znode first = own.firstChild;
        Znode before = child.prev;
        Znode after = child.next;
        if (child == first) {
            own.firstChild = after;
        } else {
            before.next = after;
        }
        if (after != null) {
            after.prev = before;
        } else if (child != first) {
            first.prev = before;
        }
        child.prev = null;
        child.next = null;
    }
}
