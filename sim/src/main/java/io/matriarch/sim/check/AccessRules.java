package io.matriarch.sim.check;

import static io.matriarch.sim.check.InvariantViolation.require;
import static java.util.Objects.requireNonNull;

import io.matriarch.wire.Acl;
import io.matriarch.wire.Id;
import io.matriarch.wire.Permission;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.OpResult;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.Response;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Predicts the error code of each request on the subtree {@link #ROOT} from the ACLs in the reference tree (CLIENT-11). A request must be
 * denied exactly if its connection lacked the permission at the request's zxid.
 */
public final class AccessRules {
    /** The subtree in which clients set ACLs and persistent watches. */
    public static final String ROOT = "/acl";

    private static final int ANY_VERSION = -1;
    /** The most bytes by which a transaction exceeds its request, including the expansion of an {@code auth} entry. */
    private static final int GROWTH_BYTES = 200;

    private final DeliveredHistory history;
    private final int maxTxnBytes;

    AccessRules(DeliveredHistory history, int maxTxnBytes) {
        this.history = history;
        this.maxTxnBytes = maxTxnBytes;
    }

    static boolean covers(Request request) {
        String path = pathOf(request);
        return path != null && covers(path);
    }

    static boolean covers(String path) {
        return path.startsWith(ROOT);
    }

    static boolean permits(List<Acl> acl, int permissions, List<Id> identities) {
        return acl.stream()
                .anyMatch(entry -> (entry.perms() & permissions) != 0
                        && (entry.id().equals(Id.ANYONE) || identities.contains(entry.id())));
    }

    void checkRead(Operation operation, Reply reply) {
        NodeState state =
                history.tree().node(requireNonNull(pathOf(operation.request()))).at(reply.zxid());
        boolean isGetAcl = operation.request() instanceof Request.GetAcl;
        int needed = isGetAcl ? Permission.READ | Permission.ADMIN : Permission.READ;
        requireOutcome(operation, reply, reply.err(), whyNot(state, needed, operation.identities()));
        if (reply.body() instanceof Response.AclList found) {
            boolean isAdmin = permits(state.acl(), Permission.ADMIN, operation.identities());
            List<Acl> shown = state.acl().stream()
                    .map(entry -> isAdmin ? entry : withoutHash(entry))
                    .toList();
            require(
                    found.acl().equals(shown) && ReplyRules.isStatOf(state, found.stat()),
                    Invariant.ACL_STORED,
                    () -> operation + " reads " + found + " instead of " + shown + " of " + state);
        }
    }

    /** Checks the write that became the transaction {@code zxid}. */
    void checkWrite(Operation operation, Reply reply, long zxid) {
        Request request = operation.request();
        int err = errorOf(reply);
        if ((err == ErrorCode.BAD_ARGUMENTS && request.encode().length() + GROWTH_BYTES > maxTxnBytes)
                || (err == ErrorCode.SESSION_EXPIRED && history.isClosing(operation.sessionId()))) {
            return;
        }
        Model model = new Model(zxid - 1, operation.identities());
        List<Request> parts = request instanceof Request.Multi multi ? multi.ops() : List.of(request);
        int expected = ErrorCode.OK;
        for (int i = 0; i < parts.size() && expected == ErrorCode.OK; i++) {
            expected = model.execute(parts.get(i));
        }
        requireOutcome(operation, reply, err, expected);
        if (err == ErrorCode.OK) {
            model.changed.forEach((path, state) -> {
                NodeState stored = history.tree().node(path).at(zxid);
                require(
                        stored.access().equals(state.access()),
                        Invariant.ACL_STORED,
                        () -> operation + " leaves " + path + " with " + stored.access() + " instead of "
                                + state.access());
            });
        }
    }

    /** Returns the error of a reply, or of the part at which its multi failed. */
    static int errorOf(Reply reply) {
        return reply.body() instanceof Response.MultiResults multi
                ? multi.results().stream()
                        .mapToInt(OpResult::err)
                        .filter(code -> code != ErrorCode.OK)
                        .findFirst()
                        .orElse(ErrorCode.OK)
                : reply.err();
    }

    private static void requireOutcome(Operation operation, Reply reply, int err, int expected) {
        require(
                err == expected,
                err == ErrorCode.NO_AUTH || expected == ErrorCode.NO_AUTH
                        ? Invariant.ACL_ENFORCED
                        : Invariant.CORRECT_REPLY,
                () -> operation + " of " + operation.identities() + " gets " + reply + " instead of "
                        + ErrorCode.name(expected));
    }

    private static int whyNot(NodeState state, int permissions, List<Id> identities) {
        if (!state.exists()) {
            return ErrorCode.NO_NODE;
        }
        return permits(state.acl(), permissions, identities) ? ErrorCode.OK : ErrorCode.NO_AUTH;
    }

    private static Acl withoutHash(Acl entry) {
        return new Acl(
                entry.perms(),
                new Id(entry.id().scheme(), requireNonNull(entry.id().id()).replaceFirst(":.*", ":x")));
    }

    private static @Nullable String pathOf(Request request) {
        if (request instanceof Request.Multi multi) {
            return multi.ops().isEmpty() ? null : pathOf(multi.ops().get(0));
        } else if (request instanceof Request.Create create) {
            return create.path();
        } else if (request instanceof Request.Delete delete) {
            return delete.path();
        } else if (request instanceof Request.SetData set) {
            return set.path();
        } else if (request instanceof Request.SetAcl set) {
            return set.path();
        } else if (request instanceof Request.GetAcl get) {
            return get.path();
        }
        return ReplyRules.pathOf(request);
    }

    /** Executes the parts of one write on the state at a zxid. It tracks only existence and ACLs. */
    private final class Model {
        private final long zxid;
        private final List<Id> identities;
        private final Map<String, NodeState> changed = new HashMap<>();

        Model(long zxid, List<Id> identities) {
            this.zxid = zxid;
            this.identities = identities;
        }

        int execute(Request request) {
            String path = requireNonNull(pathOf(request));
            if (request instanceof Request.Create create) {
                return create(path, expanded(create.acl()));
            } else if (request instanceof Request.SetAcl set) {
                return setAcl(path, expanded(set.acl()), set.version());
            } else if (request instanceof Request.Delete) {
                return delete(path);
            }
            return whyNot(at(path), Permission.WRITE, identities);
        }

        private int create(String path, List<Acl> acl) {
            if (acl.isEmpty()) {
                return ErrorCode.INVALID_ACL;
            }
            int err = whyNot(at(ReferenceTree.parentOf(path)), Permission.CREATE, identities);
            if (err != ErrorCode.OK || at(path).exists()) {
                return err != ErrorCode.OK ? err : ErrorCode.NODE_EXISTS;
            }
            changed.put(path, NodeState.created(null, acl, zxid, 0, 0, 0));
            return ErrorCode.OK;
        }

        private int setAcl(String path, List<Acl> acl, int version) {
            NodeState state = at(path);
            int err = acl.isEmpty() ? ErrorCode.INVALID_ACL : whyNot(state, Permission.ADMIN, identities);
            if (err != ErrorCode.OK
                    || (version != ANY_VERSION && version != state.access().version())) {
                return err != ErrorCode.OK ? err : ErrorCode.BAD_VERSION;
            }
            changed.put(path, state.withAcl(acl));
            return ErrorCode.OK;
        }

        private int delete(String path) {
            int err = whyNot(at(ReferenceTree.parentOf(path)), Permission.DELETE, identities);
            if (err != ErrorCode.OK || !at(path).exists()) {
                return err != ErrorCode.OK ? err : ErrorCode.NO_NODE;
            }
            if (at(path).children() > 0) {
                return ErrorCode.NOT_EMPTY;
            }
            changed.put(path, NodeState.ABSENT);
            return ErrorCode.OK;
        }

        /** Replaces {@code auth} entries (CLIENT-11.3). Returns an empty list if the connection has no identity for them. */
        private List<Acl> expanded(@Nullable List<Acl> given) {
            List<Acl> acl = new ArrayList<>();
            for (Acl entry : requireNonNull(given)) {
                if (!requireNonNull(entry.id().scheme()).equals("auth")) {
                    acl.add(entry);
                } else if (identities.isEmpty()) {
                    return List.of();
                } else {
                    identities.forEach(identity -> acl.add(new Acl(entry.perms(), identity)));
                }
            }
            return acl;
        }

        private NodeState at(String path) {
            return changed.getOrDefault(path, history.tree().node(path).at(zxid));
        }
    }
}
