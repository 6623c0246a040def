package io.matriarch.server.history;

import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Permission;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.txn.CloseSessionTxn;
import io.matriarch.wire.txn.CreateContainerTxn;
import io.matriarch.wire.txn.CreateTtlTxn;
import io.matriarch.wire.txn.CreateTxn;
import io.matriarch.wire.txn.DeleteTxn;
import io.matriarch.wire.txn.MultiTxn;
import io.matriarch.wire.txn.SetAclTxn;
import io.matriarch.wire.txn.SetDataTxn;
import io.matriarch.wire.txn.SubTxn;
import io.matriarch.wire.txn.Txn;
import io.matriarch.wire.txn.TxnBody;
import io.matriarch.wire.txn.TxnHeader;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One change to one znode, derived from a transaction without access to the tree.
 *
 * @param header the header of the whole transaction
 * @param detail the type of a created znode, unless it is persistent, or the cause of a deletion that no client requested
 * @param data the new data of a create or setData
 * @param acl the new ACL of a create or setAcl
 */
public record ZnodeChange(
        TxnHeader header,
        Operation operation,
        String path,
        @Nullable Detail detail,
        @Nullable Bytes data,
        @Nullable List<Acl> acl) {
    /** The type of a change, named as in the audit log. */
    public enum Operation {
        CREATE("create"),
        SET_DATA("setData"),
        SET_ACL("setAcl"),
        DELETE("delete");

        private final String label;

        Operation(String label) {
            this.label = label;
        }

        public String label() {
            return label;
        }
    }

    /** Qualifies a create or a delete. */
    public enum Detail {
        EPHEMERAL("ephemeral"),
        CONTAINER("container"),
        TTL("ttl"),
        SESSION_CLOSED("session closed"),
        /** A server ended the session, at its timeout or for an operator. */
        SESSION_EXPIRED("session expired"),
        /** The log does not tell these two apart. */
        UNUSED("empty container or expired TTL"),
        EMPTY_CONTAINER("empty container"),
        TTL_EXPIRED("TTL expired");

        private final String label;

        Detail(String label) {
            this.label = label;
        }

        public String label() {
            return label;
        }
    }

    /**
     * Passes the changes in {@code txn} to {@code consumer}, in order.
     *
     * @return false if the transaction does not list its changes, as in a closeSession from a ZooKeeper 3.5 leader
     */
    public static boolean forEach(Txn txn, Consumer<ZnodeChange> consumer) {
        TxnHeader header = txn.header();
        if (txn.body() instanceof CloseSessionTxn close) {
            List<String> paths = close.paths();
            if (paths == null) {
                return false;
            }
            paths.forEach(path -> consumer.accept(withSession(header, path)));
        } else if (txn.body() instanceof MultiTxn multi) {
            for (SubTxn part : multi.isFailed() ? List.<SubTxn>of() : multi.parts()) {
                single(header, part.type(), part.body(), consumer);
            }
        } else {
            single(header, header.type(), txn.body(), consumer);
        }
        return true;
    }

    /** Returns the deletion of an ephemeral znode by the closeSession with this header. */
    public static ZnodeChange withSession(TxnHeader header, String path) {
        // Compat: a closeSession that no client sent has cxid 0.
        return new ZnodeChange(
                header,
                Operation.DELETE,
                path,
                header.cxid() == 0 ? Detail.SESSION_EXPIRED : Detail.SESSION_CLOSED,
                null,
                null);
    }

    private static void single(TxnHeader header, int type, TxnBody body, Consumer<ZnodeChange> consumer) {
        if (body instanceof CreateTxn t) {
            consumer.accept(new ZnodeChange(
                    header, Operation.CREATE, t.path(), t.ephemeral() ? Detail.EPHEMERAL : null, t.data(), t.acl()));
        } else if (body instanceof CreateContainerTxn t) {
            consumer.accept(new ZnodeChange(header, Operation.CREATE, t.path(), Detail.CONTAINER, t.data(), t.acl()));
        } else if (body instanceof CreateTtlTxn t) {
            consumer.accept(new ZnodeChange(header, Operation.CREATE, t.path(), Detail.TTL, t.data(), t.acl()));
        } else if (body instanceof SetDataTxn t) {
            consumer.accept(new ZnodeChange(header, Operation.SET_DATA, t.path(), null, t.data(), null));
        } else if (body instanceof SetAclTxn t) {
            consumer.accept(new ZnodeChange(header, Operation.SET_ACL, t.path(), null, null, t.acl()));
        } else if (body instanceof DeleteTxn t) {
            consumer.accept(new ZnodeChange(
                    header,
                    Operation.DELETE,
                    t.path(),
                    type == OpCode.DELETE_CONTAINER ? Detail.UNUSED : null,
                    null,
                    null));
        }
    }

    /** Whether {@code path} is {@code root} or one of its descendants. */
    public static boolean isWithin(String path, String root) {
        return path.startsWith(root)
                && (root.length() == 1 || path.length() == root.length() || path.charAt(root.length()) == '/');
    }

    public boolean isInMulti() {
        return header.type() == OpCode.MULTI;
    }

    /** Whether the operation writes data, which may be null. */
    public boolean hasData() {
        return operation == Operation.CREATE || operation == Operation.SET_DATA;
    }

    public ZnodeChange withDetail(Detail other) {
        return new ZnodeChange(header, operation, path, other, data, acl);
    }

    /** Returns a copy without the data, which keeps the whole log record in memory. */
    ZnodeChange withoutData() {
        return data == null ? this : new ZnodeChange(header, operation, path, detail, null, acl);
    }

    ZnodeChange withoutAcl() {
        return new ZnodeChange(header, operation, path, detail, data, null);
    }

    /** Returns the new ACL as {@code scheme:id:perms} entries with password hashes masked; empty if there is none. */
    public List<String> aclText() {
        return acl == null ? List.of() : text(acl);
    }

    /** Formats an ACL as {@code scheme:id:perms} entries with password hashes masked. */
    public static List<String> text(List<Acl> acl) {
        return acl.stream().map(ZnodeChange::text).toList();
    }

    private static String text(Acl entry) {
        String id = String.valueOf(entry.id().id());
        StringBuilder text = new StringBuilder(entry.id().scheme() + ":");
        text.append("digest".equals(entry.id().scheme()) ? id.replaceFirst("(?s):.*", ":***") : id)
                .append(':');
        return text.append(Permission.letters(entry.perms())).toString();
    }
}
