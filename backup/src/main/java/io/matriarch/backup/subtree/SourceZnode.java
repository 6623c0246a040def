package io.matriarch.backup.subtree;

import java.io.IOException;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.data.ACL;
import org.jspecify.annotations.Nullable;

/** A znode of the tree that a restore or an import writes. */
public interface SourceZnode {
    /** The way in which the writer treats a znode. */
    enum Role {
        /** Creates it, or compares it with the existing one. */
        RESTORED,
        /** Creates it if it is missing, because it leads to a restored znode. */
        ANCESTOR,
        /** Expects it to exist, because the source does not have its content. */
        REQUIRED,
        /** Skips it. Only its owner can create it again. */
        EPHEMERAL,
        /** Skips it. An earlier run has restored this item of a queue, and a consumer may have taken it since. */
        DELIVERED
    }

    String name();

    Role role();

    /** Returns the data, which may be read from a file. */
    byte @Nullable [] data() throws IOException;

    int dataBytes();

    /** Returns a list that accepts {@code contains(null)}, as ZooKeeper's client requires. */
    List<ACL> acl();

    CreateMode mode();

    /** Returns the TTL, or {@link SavedZnode#NO_TTL}. */
    long ttlMillis();

    /** Returns the czxid in the source's history; 0 if that is unknown. */
    long czxid();

    /** Returns a sequence number above all that this znode is known to have issued. */
    long nextSequence();

    List<? extends SourceZnode> children();
}
