package io.matriarch.core.request.acl;

import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.core.request.AclChecks;
import io.matriarch.core.request.AuthenticationRules;
import io.matriarch.core.request.ZnodeConfig;
import io.matriarch.core.tree.DataTree;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.Permission;
import io.matriarch.wire.client.Request;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks the permissions of an operator who authenticates over HTTP, using the same schemes as clients (CLIENT-11). */
public final class OperatorAccess {
    private final AccessControl access;
    /** Evaluates ACLs even if the server skips them for clients. */
    private final AccessControl enforced;

    private final Authentication authentication;

    /** Creates a checker that uses the settings for clients. */
    public OperatorAccess(ZnodeConfig znodes, AuthenticationRules rules) {
        this.access = AccessControl.of(znodes);
        this.enforced = new AccessControl(AclChecks.ENFORCED, znodes.schemes());
        this.authentication = new Authentication(rules);
    }

    /**
     * Returns the identities that the credentials yield, or null if the scheme is unknown or the credentials are missing.
     *
     * @param proof the credentials, such as {@code user:password}; null if the scheme needs none
     * @param address the operator's address, without the port
     */
    public @Nullable List<Id> identities(String scheme, @Nullable String proof, String address) {
        Bytes auth = proof == null ? null : Bytes.utf8(proof);
        return authentication.identities(new Request.Auth(0, scheme, auth), address);
    }

    /** Whether {@code acl} grants all of {@code permissions} to {@code identities}. */
    public boolean permits(List<Acl> acl, int permissions, List<Id> identities) {
        return permitsEach(access, acl, permissions, identities);
    }

    /** Names those of {@code identities} that identify a user, as {@code scheme:user}. It omits addresses and password hashes. */
    public List<String> names(List<Id> identities) {
        return access.shown(identities).stream()
                .filter(id -> !AccessControl.IP.equals(id.scheme()) && !"".equals(id.id()))
                .map(id -> id.scheme() + ":" + id.id())
                .toList();
    }

    /** Returns the isolation policy that this server applies to {@code tree}. */
    public IsolationPolicy policyOf(DataTree tree) {
        return access.policyOf(tree);
    }

    /** Whether a client with {@code identities} could read a znode at {@code path} that has {@code acl}. */
    public boolean permitsReading(IsolationPolicy policy, String path, List<Acl> acl, List<Id> identities) {
        return access.permitsReading(policy, path, acl, identities);
    }

    /** Whether {@code identities} include the super user, or {@code acl} grants them all permissions through entries other than world. */
    public boolean isAdministrator(List<Acl> acl, List<Id> identities) {
        // An empty ACL would grant everything.
        List<Acl> named = new ArrayList<>(List.of(new Acl(0, Id.ANYONE)));
        for (Acl entry : acl) {
            if (!AccessControl.WORLD.equals(entry.id().scheme())) {
                named.add(entry);
            }
        }
        return permitsEach(enforced, named, Permission.ALL, identities);
    }

    private static boolean permitsEach(AccessControl control, List<Acl> acl, int permissions, List<Id> identities) {
        for (int permission = 1; permission <= permissions; permission <<= 1) {
            if ((permissions & permission) != 0 && !control.permits(acl, permission, identities)) {
                return false;
            }
        }
        return true;
    }
}
