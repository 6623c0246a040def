package io.matriarch.server.internal.inspection;

import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.core.peer.PeerInspection;
import io.matriarch.core.request.AclChecks;
import io.matriarch.core.request.ClientServiceMetrics;
import io.matriarch.core.request.ClientStats;
import io.matriarch.core.request.acl.AccessControl;
import io.matriarch.core.request.acl.OperatorAccess;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.Znode;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Id;
import io.matriarch.wire.ZnodePath;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The role of a caller outside the client protocol: of a four-letter word, the admin port, the metrics port or the console. It is the only
 * place that applies the isolation policy to them (docs/reference/isolation.md). Without {@code matriarch.isolation}, it restricts
 * nothing. Immutable.
 */
public final class CallerAccess {
    private static final String IP = "ip";

    private final ServerConfig config;
    private final OperatorAccess access;
    private final @Nullable IsolationPolicy policy;
    private final String address;
    private final List<Id> identities;
    private final Role role;

    private enum Role {
        /** Everyone has this role on a server without isolation. */
        UNRESTRICTED,
        ADMINISTRATOR,
        MONITOR,
        OTHER,
        REVOKED
    }

    /**
     * Assigns the role.
     *
     * @param stored the policy in the server's tree, or null while the tree is not loaded; no caller has a privilege then
     * @param issuedSeconds when the validity of the caller's certificate starts, or {@link IsolationPolicy#NOT_ISSUED}
     */
    public CallerAccess(
            ServerConfig config,
            @Nullable IsolationPolicy stored,
            String address,
            List<Id> identities,
            long issuedSeconds) {
        this.config = config;
        this.access = new OperatorAccess(config.znodes(), config.clientAccess().rules());
        this.policy = isolates(config) ? stored : IsolationPolicy.OFF;
        this.address = address;
        this.identities = List.copyOf(identities);
        this.role = roleOf(policy, identities, issuedSeconds);
    }

    /** Returns the access of a caller that the policy does not restrict. */
    public static CallerAccess unrestricted(ServerConfig config) {
        return new CallerAccess(config, IsolationPolicy.OFF, "", List.of(), IsolationPolicy.NOT_ISSUED);
    }

    /** Whether the server has {@code matriarch.isolation}. */
    public static boolean isolates(ServerConfig config) {
        return config.znodes().aclChecks() == AclChecks.ISOLATED;
    }

    private static Role roleOf(@Nullable IsolationPolicy policy, List<Id> identities, long issuedSeconds) {
        if (policy == null) {
            return Role.OTHER;
        } else if (!policy.isOn()) {
            return Role.UNRESTRICTED;
        } else if (policy.isRevoked(identities, issuedSeconds)) {
            return Role.REVOKED;
        } else if (AccessControl.isAdministrator(policy, identities)) {
            return Role.ADMINISTRATOR;
        }
        return policy.namesMonitor(identities) ? Role.MONITOR : Role.OTHER;
    }

    /** Whether the policy applies to this caller. */
    public boolean isIsolated() {
        return role != Role.UNRESTRICTED;
    }

    public boolean isRevoked() {
        return role == Role.REVOKED;
    }

    /** Whether the policy lets the caller see every path, reset statistics and change the server's state. */
    public boolean mayAdminister() {
        return role == Role.UNRESTRICTED || role == Role.ADMINISTRATOR;
    }

    /** Whether the policy lets the caller see all sessions, client addresses, tree digests and metrics. */
    public boolean mayMonitor() {
        return mayAdminister() || role == Role.MONITOR;
    }

    /** Whether the policy lets the caller learn that a client with this certificate subject is connected. */
    public boolean mayNameCertificate(String subject) {
        return mayMonitor() || identities.contains(new Id("x509", subject));
    }

    /** Whether the caller, who has {@code proven} identities, is an administrator or a monitor, or without isolation the superuser. */
    public boolean isOperator(List<Id> proven) {
        return isIsolated() ? mayMonitor() : proven.stream().anyMatch(id -> "super".equals(id.scheme()));
    }

    public String address() {
        return address;
    }

    public List<Id> identities() {
        return identities;
    }

    /** Whether a client with the caller's identities could read a znode at {@code path} that has {@code acl}. */
    public boolean mayRead(String path, List<Acl> acl) {
        return policy != null && !isRevoked() && access.permitsReading(policy, path, acl, identities);
    }

    /** Returns the sessions and paths that the policy lets the caller see. Event loop only. */
    public VisibleEntries entries(@Nullable PeerInspection core) {
        if (mayAdminister()) {
            return VisibleEntries.ALL;
        } else if (core == null || isRevoked()) {
            return VisibleEntries.NONE;
        }
        boolean isAdmitted = isAdmitted();
        return new VisibleEntries(
                mayMonitor() ? session -> true : ownSessions(core.clients())::contains,
                path -> isAdmitted && mayDiscover(core.tree(), path));
    }

    /** Returns the sessions on this server that have authenticated as the caller has. Applications may share an address. */
    private Set<Long> ownSessions(ClientServiceMetrics clients) {
        List<Id> own = identities.stream().filter(id -> !IP.equals(id.scheme())).toList();
        return own.isEmpty()
                ? Set.of()
                : clients.detailed().links().stream()
                        .map(ClientStats.Link::sessionId)
                        .filter(session -> session != 0 && !Collections.disjoint(own, clients.identitiesOf(session)))
                        .collect(Collectors.toSet());
    }

    /** Whether the caller has one of the identities that the client port requires, if it requires any. */
    private boolean isAdmitted() {
        Set<String> required = config.clientAccess().rules().required();
        return required.isEmpty() || identities.stream().map(Id::scheme).anyMatch(required::contains);
    }

    /** Whether the policy admits the caller to {@code path}, and so do the ACLs of the znode, if it exists, and of its ancestors. */
    private boolean mayDiscover(DataTree tree, String path) {
        if (!ZnodePath.isValid(path)) {
            // The path of a rejected request belongs to no subtree, but may still contain a private name.
            return false;
        }
        boolean isReadable = mayRead(path, Acl.OPEN);
        // The policy has decided by the whole path. Building the path of each ancestor would take quadratic time.
        for (Znode at = tree.nearest(path); isReadable && at != null; at = at.parent()) {
            isReadable = at.acl().equals(Acl.OPEN) || mayRead(path, at.acl());
        }
        return isReadable;
    }
}
