package io.matriarch.core.request.acl;

import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.core.isolation.IsolationRule;
import io.matriarch.core.isolation.PrivateSubtree;
import io.matriarch.core.request.AclChecks;
import io.matriarch.core.request.AclScheme;
import io.matriarch.core.request.AclSchemes;
import io.matriarch.core.request.ZnodeConfig;
import io.matriarch.core.tree.DataTree;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Id;
import io.matriarch.wire.Permission;
import io.matriarch.wire.ZnodePath;
import io.matriarch.wire.client.ErrorCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates ACLs and the isolation policy. It also normalizes ACLs when they are set, and redacts them when they are read (CLIENT-11). The
 * schemes world and auth and the identity super are always available. All other schemes come from {@link AclSchemes}.
 */
public final class AccessControl {
    static final String WORLD = "world";
    static final String AUTH = "auth";
    static final String DIGEST = "digest";
    static final String IP = "ip";
    static final String SUPER = "super";

    private static final String ANYONE = "anyone";

    /** A client can choose entries with equal hash codes, with which a hash set would take quadratic time. */
    private static final Comparator<Acl> ENTRY_ORDER = Comparator.comparingInt(Acl::perms)
            .thenComparing(entry -> entry.id().scheme(), Comparator.nullsFirst(Comparator.naturalOrder()))
            .thenComparing(entry -> entry.id().id(), Comparator.nullsFirst(Comparator.naturalOrder()));

    private final AclChecks checks;
    private final AclSchemes schemes;

    /** The last lookup that found an owner. Pipelined reads are so cheap that a lookup for each would add a fifth to their cost. */
    private @Nullable Owned lastOwned;

    /** A subtree, without another inside it, in which the policy gives a client every permission. Any thread may replace it. */
    private record Owned(IsolationPolicy policy, List<Id> identities, PrivateSubtree subtree) {
        @SuppressWarnings("ReferenceEquality") // both are immutable, and the comparison must be cheap
        boolean covers(IsolationPolicy current, List<Id> client, String path) {
            return current == policy && client == identities && ZnodePath.isAtOrBelow(path, subtree.root());
        }
    }

    AccessControl(AclChecks checks, AclSchemes schemes) {
        this.checks = checks;
        this.schemes = schemes;
    }

    /** Returns the evaluator for these settings. */
    public static AccessControl of(ZnodeConfig config) {
        return new AccessControl(config.aclChecks(), config.schemes());
    }

    /** Returns the isolation policy that this server applies to {@code tree}. */
    public IsolationPolicy policyOf(DataTree tree) {
        return isolates() ? tree.isolation() : IsolationPolicy.OFF;
    }

    /** Whether the server has {@code matriarch.isolation}. */
    public boolean isolates() {
        return checks == AclChecks.ISOLATED;
    }

    /**
     * Decides whether a client may use {@code permission} on a znode. This is the one rule for requests, watch events and operators:
     *
     * <ol>
     *   <li>In a private subtree, the policy must grant the permission. Otherwise the result is NO_AUTH even if the znode is missing.
     *   <li>The znode must exist.
     *   <li>Its ACL must grant the permission to the client, or to an owner of its subtree.
     * </ol>
     *
     * An administrator has every permission.
     *
     * @param acl the znode's ACL, or null if there is no such znode
     * @return OK, NO_AUTH or NO_NODE
     */
    public int check(
            IsolationPolicy policy, String path, @Nullable List<Acl> acl, int permission, List<Id> identities) {
        Owned last = lastOwned;
        PrivateSubtree owned = last != null && last.covers(policy, identities, path) ? last.subtree : null;
        PrivateSubtree subtree = owned != null ? owned : policy.subtreeOf(path);
        boolean isPermitted =
                (subtree == null || owned != null || admits(policy, subtree, path, permission, identities))
                        && (acl == null
                                || permits(acl, permission, identities)
                                || (subtree != null && grants(acl, permission, subtree.owners())));
        if (!isPermitted && !isAdministrator(policy, identities)) {
            return ErrorCode.NO_AUTH;
        }
        return acl == null ? ErrorCode.NO_NODE : ErrorCode.OK;
    }

    /** Whether the policy grants one of {@code permissions} at {@code path}: the first step of {@link #check}. */
    public boolean reaches(IsolationPolicy policy, String path, int permissions, List<Id> identities) {
        return check(policy, path, null, permissions, identities) != ErrorCode.NO_AUTH;
    }

    /** Whether {@link #check} grants READ on an existing znode. */
    public boolean permitsReading(IsolationPolicy policy, String path, List<Acl> acl, List<Id> identities) {
        return check(policy, path, acl, Permission.READ, identities) == ErrorCode.OK;
    }

    /** Whether {@code identities} include the super user, or an administrator that {@code policy} names. */
    public static boolean isAdministrator(IsolationPolicy policy, List<Id> identities) {
        return isSuper(identities) || policy.namesAdministrator(identities);
    }

    private boolean admits(
            IsolationPolicy policy, PrivateSubtree subtree, String path, int permission, List<Id> identities) {
        for (Id owner : subtree.owners()) {
            if ((subtree.permissions() & permission) != 0 && matches(owner, identities)) {
                if (subtree.permissions() == Permission.ALL && !policy.hasPrivateBelow(subtree.root())) {
                    lastOwned = new Owned(policy, List.copyOf(identities), subtree);
                }
                return true;
            }
        }
        for (IsolationRule.Grant grant : subtree.grants()) {
            if ((grant.permissions() & permission) != 0
                    && ZnodePath.isAtOrBelow(path, grant.path())
                    && matches(grant.identity(), identities)) {
                return true;
            }
        }
        return false;
    }

    /** Whether {@code acl} grants {@code permission} to a client with {@code identities} (CLIENT-11.2). */
    boolean permits(List<Acl> acl, int permission, List<Id> identities) {
        return checks == AclChecks.SKIPPED
                || acl == Acl.OPEN
                || acl.isEmpty()
                || isSuper(identities)
                || grants(acl, permission, identities);
    }

    private boolean grants(List<Acl> acl, int permission, List<Id> identities) {
        for (int i = 0; i < acl.size(); i++) {
            Acl entry = acl.get(i);
            if ((entry.perms() & permission) != 0 && matches(entry.id(), identities)) {
                return true;
            }
        }
        return false;
    }

    /** Whether every line of {@code policy} has an effect on this server. */
    public boolean isValid(IsolationPolicy policy) {
        return policy.problems().isEmpty() && policy.rules().stream().allMatch(rule -> isWellFormed(rule.identity()));
    }

    /**
     * Returns the ACL to store for the one that a client sent (CLIENT-11.3). Duplicates are removed, and "auth" is replaced by the client's
     * identities.
     *
     * @return null if the ACL is invalid, which the client receives as INVALID_ACL. If the ACL exceeds {@code maxBytes}, the result is only a
     *     part of it that also exceeds the limit, because a request of 1 MB could expand to gigabytes
     */
    public @Nullable List<Acl> fixUp(@Nullable List<Acl> given, List<Id> identities, long maxBytes) {
        if (given == null || given.isEmpty()) {
            return null;
        }
        if (given.equals(Acl.OPEN)) {
            return Acl.OPEN;
        }
        List<Acl> fixed = new ArrayList<>(given.size());
        long expandedBytes = 0;
        Set<Acl> seen = new TreeSet<>(ENTRY_ORDER);
        for (Acl entry : given) {
            Id id = entry.id();
            if (!seen.add(entry)) {
                continue;
            }
            if (!AUTH.equals(id.scheme())) {
                if (!isWellFormed(id)) {
                    return null;
                }
                fixed.add(entry);
            } else if (expandedBytes <= maxBytes) {
                List<Acl> own = grantToOwn(entry.perms(), identities);
                if (own.isEmpty()) {
                    return null;
                }
                fixed.addAll(own);
                expandedBytes += Acl.sizeOf(own) - Acl.sizeOf(List.of());
            }
        }
        return fixed;
    }

    /** Returns the ACL without password hashes, for a client that has READ but not ADMIN permission (CLIENT-6.4). */
    @SuppressWarnings("NullAway") // predates the check
    public static List<Acl> redacted(List<Acl> acl) {
        List<Acl> shown = new ArrayList<>(acl.size());
        for (Acl entry : acl) {
            Id id = entry.id();
            int colon = DIGEST.equals(id.scheme()) ? id.id().indexOf(':') : -1;
            shown.add(
                    colon < 0
                            ? entry
                            : new Acl(entry.perms(), new Id(DIGEST, id.id().substring(0, colon + 1) + "x")));
        }
        return shown;
    }

    /** Returns the identities for a whoAmI response, without password hashes. Compat: the id is empty if the scheme is unknown. */
    public List<Id> shown(List<Id> identities) {
        Set<Id> shown = new LinkedHashSet<>();
        for (Id id : identities) {
            AclScheme scheme = schemes.find(id.scheme());
            shown.add(new Id(id.scheme(), scheme == null ? "" : scheme.userOf(id.id())));
        }
        return List.copyOf(shown);
    }

    /** Names a client's identities for the log, without its address and without password hashes. */
    public String describe(List<Id> identities) {
        String names = shown(identities).stream()
                .filter(id -> !IP.equals(id.scheme()) && schemes.find(id.scheme()) != null)
                .map(id -> id.scheme() + ":" + id.id())
                .collect(Collectors.joining(" and "));
        return names.isEmpty() ? "an unauthenticated client" : names;
    }

    private static boolean isSuper(List<Id> identities) {
        for (int i = 0; i < identities.size(); i++) {
            if (SUPER.equals(identities.get(i).scheme())) {
                return true;
            }
        }
        return false;
    }

    @SuppressWarnings("NullAway") // predates the check
    private boolean matches(Id entry, List<Id> identities) {
        if (WORLD.equals(entry.scheme())) {
            return ANYONE.equals(entry.id());
        }
        AclScheme scheme = schemes.find(entry.scheme());
        if (scheme == null || entry.id() == null) {
            return false;
        }
        for (int i = 0; i < identities.size(); i++) {
            Id identity = identities.get(i);
            if (entry.scheme().equals(identity.scheme())
                    && identity.id() != null
                    && scheme.matches(entry.id(), identity.id())) {
                return true;
            }
        }
        return false;
    }

    private boolean isWellFormed(Id id) {
        if (id.scheme() == null || id.id() == null) {
            return false;
        }
        if (WORLD.equals(id.scheme())) {
            return id.id().equals(ANYONE);
        }
        AclScheme scheme = schemes.find(id.scheme());
        return scheme != null && scheme.isWellFormed(id.id());
    }

    private List<Acl> grantToOwn(int perms, List<Id> identities) {
        List<Acl> own = new ArrayList<>();
        for (Id identity : identities) {
            AclScheme scheme = schemes.find(identity.scheme());
            if (scheme != null && scheme.isAuthenticated()) {
                own.add(new Acl(perms, identity));
            }
        }
        return own;
    }
}
