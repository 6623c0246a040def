package io.matriarch.candidate;

import org.apache.zookeeper.data.Stat;

/** An event of a {@link TreeWatch}. A parent is added before its children and removed after them. */
public sealed interface TreeEvent {
    /** Returns the path of the znode, or of the root for {@link Complete}. */
    String path();

    /** A znode was found or created. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Added(String path, byte[] content, Stat stat) implements TreeEvent {}

    /** A znode was written, possibly with the same content. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Changed(String path, byte[] content, Stat stat) implements TreeEvent {}

    /** A znode was deleted or became unreadable. */
    record Removed(String path) implements TreeEvent {}

    /** The whole tree has been reported, initially or after a reconnect. */
    record Complete(String path) implements TreeEvent {}
}
