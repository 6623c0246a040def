package io.matriarch.backup.subtree;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * One conditional write of a plan.
 *
 * @param path the path in the running ensemble
 * @param saved the state to write; null for a delete
 * @param interimAcl the ACL with which to create the znode ({@link InterimAcls}); null for its own
 * @param version the version, or for an ACL the aversion, that the znode had when the plan was made
 * @param czxid the czxid that the znode had then; 0 if it did not exist
 */
public record Change(
        Kind kind,
        String path,
        @Nullable SourceZnode saved,
        @Nullable List<ACL> interimAcl,
        int version,
        long czxid) {
    /** The header, lengths and flags of a create request. */
    private static final int CREATE_BYTES = 24;

    private static final int ACL_ENTRY_BYTES = 12;

    /** An upper bound for what a multi or a TTL adds. */
    private static final int MULTI_BYTES = 32;

    /** The type of request. */
    public enum Kind {
        /** Creates the znode. If it exists, the same transaction first deletes it. */
        CREATE,
        /** Creates a sequential znode under a new number. */
        APPEND,
        SET_DATA,
        SET_ACL,
        DELETE
    }

    static Change of(Kind kind, String path, @Nullable SourceZnode saved, Stat stat) {
        return new Change(
                kind,
                path,
                saved,
                null,
                kind == Kind.SET_ACL ? stat.getAversion() : stat.getVersion(),
                stat.getCzxid());
    }

    static Change append(String path, SourceZnode saved) {
        return new Change(Kind.APPEND, path, saved, null, 0, 0);
    }

    SourceZnode znode() {
        return Objects.requireNonNull(saved);
    }

    boolean isReplacement() {
        return kind == Kind.CREATE && czxid != 0;
    }

    /** Whether this adds a numbered znode, which may be an item of a queue. */
    boolean addsItem() {
        return (kind == Kind.CREATE || kind == Kind.APPEND) && ZnodePaths.sequenceOf(path) >= 0;
    }

    List<ACL> acl() {
        return interimAcl != null ? interimAcl : znode().acl();
    }

    int dataBytes() {
        return saved == null ? 0 : saved.dataBytes();
    }

    /** The size of a request that creates the znode with its data. */
    int createBytes() {
        int bytes = CREATE_BYTES + utf8Bytes(path) + dataBytes();
        for (ACL entry : saved == null ? List.<ACL>of() : acl()) {
            bytes += ACL_ENTRY_BYTES
                    + utf8Bytes(entry.getId().getScheme() + entry.getId().getId());
        }
        return bytes;
    }

    /** An upper bound for the size of {@link #ops}. */
    int multiBytes() {
        return (isReplacement() ? 2 : 1) * (MULTI_BYTES + createBytes());
    }

    private static int utf8Bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    /** Returns the parts of a multi. A multi cannot set an ACL. */
    List<Op> ops() throws IOException {
        return switch (kind) {
            case CREATE -> creation(znode().data(), acl());
            case SET_DATA -> List.of(Op.setData(path, znode().data(), version));
            case DELETE -> List.of(Op.delete(path, version));
            case APPEND, SET_ACL -> throw new IllegalStateException(kind + " of " + path + " in a multi");
        };
    }

    List<Op> creation(byte @Nullable [] data, List<ACL> acl) {
        CreateMode mode = znode().mode();
        Op create =
                mode.isTTL() ? Op.create(path, data, acl, mode, znode().ttlMillis()) : Op.create(path, data, acl, mode);
        return isReplacement() ? List.of(Op.delete(path, version), create) : List.of(create);
    }

    @Override
    public String toString() {
        return path;
    }
}
