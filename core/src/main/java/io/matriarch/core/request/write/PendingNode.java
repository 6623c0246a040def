package io.matriarch.core.request.write;

import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.core.request.ZnodeConfig;
import io.matriarch.core.tree.HeapEstimate;
import io.matriarch.core.tree.NodeOwner;
import io.matriarch.core.tree.Znode;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Stat;
import io.matriarch.wire.disk.NodeRecord;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of a znode after a transaction that is prepared but not yet applied. It contains the fields needed for later checks and for the
 * digest (DISK-9). It must not be modified after it is added to a {@link PendingTree}.
 */
final class PendingNode {
    final String path;
    final long zxid;
    boolean exists = true;
    List<Acl> acl;

    @Nullable
    Bytes data;

    int version;
    int aversion;
    int createdChildren;
    int childCount;
    long ephemeralOwner;
    boolean isContainer;

    private long owner;
    private long czxid;
    private long mzxid;
    private long pzxid;
    private long ctime;
    private long mtime;

    /** The pending state that this one replaced. Set only while the change can be undone. */
    @Nullable
    PendingNode before;

    /** The position among the changes of its transaction. */
    int position;

    /** The digest, computed when the znode is added to the pending tree; 0 if the znode does not exist. */
    long digest;

    /** Set on first use, and only for the znode of the isolation policy. */
    private @Nullable IsolationPolicy policy;

    private PendingNode(String path, long zxid, List<Acl> acl) {
        this.path = path;
        this.zxid = zxid;
        this.acl = acl;
    }

    /** Returns a znode created by transaction {@code zxid} at {@code wallMillis}. The caller sets the remaining fields. */
    static PendingNode created(String path, long zxid, long wallMillis, List<Acl> acl) {
        PendingNode node = new PendingNode(path, zxid, acl);
        node.czxid = zxid;
        node.mzxid = zxid;
        node.pzxid = zxid;
        node.ctime = wallMillis;
        node.mtime = wallMillis;
        return node;
    }

    /** Returns a copy of an applied znode. */
    static PendingNode of(String path, Znode node) {
        PendingNode copy = new PendingNode(path, node.mzxid(), node.acl());
        copy.data = node.data();
        copy.version = node.version();
        copy.aversion = node.aversion();
        copy.createdChildren = node.createdChildren();
        copy.childCount = node.childCount();
        copy.ephemeralOwner = node.ephemeralOwner();
        copy.isContainer = node.isContainer();
        copy.owner = node.owner();
        copy.czxid = node.czxid();
        copy.mzxid = node.mzxid();
        copy.pzxid = node.pzxid();
        copy.ctime = node.ctime();
        copy.mtime = node.mtime();
        return copy;
    }

    /** Returns a copy for transaction {@code byZxid} to modify. */
    PendingNode changed(long byZxid) {
        PendingNode copy = new PendingNode(path, byZxid, acl);
        copy.data = data;
        copy.version = version;
        copy.aversion = aversion;
        copy.createdChildren = createdChildren;
        copy.childCount = childCount;
        copy.ephemeralOwner = ephemeralOwner;
        copy.isContainer = isContainer;
        copy.owner = owner;
        copy.czxid = czxid;
        copy.mzxid = mzxid;
        copy.pzxid = pzxid;
        copy.ctime = ctime;
        copy.mtime = mtime;
        return copy;
    }

    /** Returns the tombstone for a deletion by transaction {@code byZxid}. */
    PendingNode deleted(long byZxid) {
        PendingNode gone = new PendingNode(path, byZxid, acl);
        gone.exists = false;
        gone.ephemeralOwner = ephemeralOwner;
        return gone;
    }

    /** Sets the owner: a session id, a {@link NodeOwner} marker, or 0. */
    void own(long ownerOrMark) {
        owner = ownerOrMark;
        ephemeralOwner = NodeOwner.sessionOf(ownerOrMark);
        isContainer = ownerOrMark == NodeOwner.CONTAINER;
    }

    /**
     * Whether the znode can be removed automatically at {@code wallMillis}, provided that it has no children (CLIENT-9.5). This applies to
     * a container that once had children, a container that has been unused for too long, and an expired TTL znode.
     */
    boolean isUnneeded(long wallMillis, ZnodeConfig.Removal removal) {
        long ageMillis = wallMillis - mtime;
        if (isContainer) {
            return createdChildren > 0 || removal.endsUnused(ageMillis);
        }
        return NodeOwner.isTtl(owner) && ageMillis > NodeOwner.ttlMillis(owner);
    }

    /** Applies a setData at {@code wallMillis}. */
    void setData(@Nullable Bytes newData, long wallMillis) {
        data = newData;
        mzxid = zxid;
        mtime = wallMillis;
        version++;
    }

    /** Applies the creation of a child. {@code created} is the parent's creation count after it. */
    void countChild(int created) {
        childCount++;
        if (created > createdChildren) {
            createdChildren = created;
            pzxid = zxid;
        }
    }

    /** Applies the deletion of a child. */
    void uncountChild() {
        uncountChildren(1, zxid);
    }

    /** Applies the deletion of {@code count} children, the last of them by transaction {@code byZxid}. */
    void uncountChildren(int count, long byZxid) {
        childCount -= count;
        pzxid = Math.max(pzxid, byZxid);
    }

    /** The estimated heap use without the ACL; 0 if the znode does not exist. */
    long heapBytes() {
        return exists ? HeapEstimate.ofZnode(path, data, owner != 0, isModified()) : 0;
    }

    /** The memory that any change of this znode takes because it is the first. */
    long firstChangeBytes() {
        return isModified() ? 0 : HeapEstimate.ofZnode(path, data, owner != 0, true) - heapBytes();
    }

    private boolean isModified() {
        return (version | aversion | createdChildren | childCount) != 0;
    }

    /** Parses the data as the isolation policy. */
    IsolationPolicy asPolicy() {
        policy = policy == null ? IsolationPolicy.parse(data) : policy;
        return policy;
    }

    int dataLength() {
        return data == null ? 0 : data.length();
    }

    /** Returns the stat that clients will see. */
    Stat stat() {
        int cversion = 2 * createdChildren - childCount;
        return new Stat(
                czxid,
                mzxid,
                ctime,
                mtime,
                version,
                cversion,
                aversion,
                ephemeralOwner,
                dataLength(),
                childCount,
                pzxid);
    }

    /** Whether this is a state of {@code applied}, and not of a later znode with the same path. */
    boolean isStateOf(Znode applied) {
        return czxid == applied.czxid();
    }

    /** Returns the fields from which the digest is computed. */
    NodeRecord record() {
        return new NodeRecord(
                path.equals("/") ? "" : path,
                data,
                0,
                czxid,
                mzxid,
                ctime,
                mtime,
                version,
                createdChildren,
                aversion,
                owner,
                pzxid);
    }
}
