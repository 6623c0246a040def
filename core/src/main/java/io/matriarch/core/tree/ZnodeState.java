package io.matriarch.core.tree;

import io.matriarch.wire.disk.NodeRecord;

/** The state of a znode before it changed. */
final class ZnodeState {
    private final byte[] content;
    private final AclTable.Entry acl;
    private final long czxid;
    private final long mzxid;
    private final long ctime;
    private final long mtime;
    private final int version;
    private final int cversion;
    private final int aversion;
    private final int childCount;
    private final long owner;
    private final long pzxid;

    ZnodeState(Znode node) {
        content = node.content;
        acl = node.aclEntry();
        czxid = node.czxid;
        mzxid = node.mzxid();
        ctime = node.ctime;
        mtime = node.mtime();
        version = node.version();
        cversion = node.createdChildren();
        aversion = node.aversion();
        childCount = node.childCount();
        owner = node.owner();
        pzxid = node.pzxid();
    }

    byte[] content() {
        return content;
    }

    NodeRecord record(String path) {
        return new NodeRecord(
                path,
                ZnodeContent.data(content),
                acl.id,
                czxid,
                mzxid,
                ctime,
                mtime,
                version,
                cversion,
                aversion,
                owner,
                pzxid);
    }

    /** Returns a znode with this state. It shares the parent and the child list of {@code live}, but is not in the tree. */
    Znode toZnode(Znode live) {
        Znode node = new Znode(live.parent, content, acl, czxid, ctime);
        ZnodeDetails details = node.mutableDetails();
        details.firstChild = live.firstChild();
        details.mzxid = mzxid;
        details.mtime = mtime;
        details.version = version;
        details.cversion = cversion;
        details.aversion = aversion;
        details.childCount = childCount;
        details.owner = owner;
        details.pzxid = pzxid;
        return node;
    }
}
