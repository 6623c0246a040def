package io.matriarch.server.admin;

import io.matriarch.core.request.AclChecks;
import io.matriarch.core.request.acl.OperatorAccess;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.Znode;
import io.matriarch.server.config.ClientTlsSettings;
import io.matriarch.server.config.QuorumTls;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.http.HttpRequest;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Id;
import io.matriarch.wire.Permission;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The caller of an admin request, and the policy that the admin port never gives a caller more than the client port would (SURFACE-4).
 *
 * <p>An <em>administrator</em> is the super user, or an identity to which the root's ACL grants all permissions by name. Administrators
 * are exempt from the policy. Methods that take a tree must be called on the event loop. None of them scans the tree.
 *
 * <p>The rules for each command are in docs/reference/security.md.
 */
final class AdminCaller {
    /** The end of every error message for a request that the policy denies. */
    static final String REMEDY = "Send 'Authorization: digest USER:PASSWORD' for the super user"
            + " (DigestAuthenticationProvider.superDigest) or for a user to whom the ACL of / grants all permissions by name,"
            + " or present such a user's client certificate over HTTPS. SASL does not identify a caller on this port."
            + " admin.enforceClientAccess=false disables this check.";

    private static final String IP = "ip";
    private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d{1,3}){3}|\\[?(::|(0:){7})1]?");

    private final ServerConfig config;
    private final OperatorAccess access;
    private final String address;
    private final boolean isLocal;
    private final List<Id> identities = new ArrayList<>();

    /**
     * Creates a caller without identities.
     *
     * @param isLocal whether the caller runs on this machine
     */
    AdminCaller(ServerConfig config, String address, boolean isLocal) {
        this.config = config;
        this.access = new OperatorAccess(config.znodes(), config.clientAccess().rules());
        this.address = address;
        this.isLocal = isLocal;
    }

    /**
     * Returns the sender of {@code request}, identified only by its certificate. Compat: a trusted proxy may set X-Forwarded-For. Only the
     * last address counts, because the sender chooses all others.
     */
    static AdminCaller at(ServerConfig config, HttpRequest request) {
        String forwarded = config.admin().isForwardedTrusted() ? request.lastHeader("X-Forwarded-For") : null;
        boolean isPeerLocal = request.remote().getAddress().isLoopbackAddress();
        if (forwarded == null) {
            return new AdminCaller(config, request.remote().getAddress().getHostAddress(), isPeerLocal)
                    .with(request.identities());
        }
        String address = forwarded.substring(forwarded.lastIndexOf(',') + 1).strip();
        return new AdminCaller(config, address, isPeerLocal && isLoopback(address));
    }

    /** Returns the sender of {@code request} as a client: identified by its address, and by its credentials if they are valid. */
    static AdminCaller asClient(ServerConfig config, HttpRequest request) {
        AdminCaller caller = at(config, request).withAddress();
        caller.authenticate(request.header("Authorization"));
        return caller;
    }

    /** Adds verified identities. */
    AdminCaller with(List<Id> verified) {
        identities.addAll(verified);
        return this;
    }

    boolean isAnonymous() {
        return identities.isEmpty();
    }

    /** Adds the {@code ip} identity, which every client has. */
    AdminCaller withAddress() {
        authenticate(IP, null);
        return this;
    }

    /** Adds the identities from an Authorization header. Returns false if the header is missing or invalid. */
    boolean authenticate(@Nullable String header) {
        String[] words = header == null ? new String[0] : header.split(" ");
        return (words.length == 1 || words.length == 2) && authenticate(words[0], words.length == 2 ? words[1] : null);
    }

    /** Adds the identities from these credentials. Returns false if they are invalid. */
    boolean authenticate(String scheme, @Nullable String proof) {
        List<Id> gained = access.identities(scheme, proof, address);
        if (gained != null) {
            identities.addAll(gained);
        }
        return gained != null;
    }

    /** Names the users among another client's identities. */
    List<String> names(List<Id> others) {
        return access.names(others);
    }

    boolean isLocal() {
        return isLocal;
    }

    /** Whether {@code acl} grants the caller all of {@code permissions}. */
    boolean has(int permissions, List<Acl> acl) {
        return access.permits(acl, permissions, identities);
    }

    /** Whether the caller has all permissions on the root, which is all that ZooKeeper requires for snapshot and restore. */
    boolean controlsRoot(DataTree tree) {
        return has(Permission.ALL, aclOf(tree, "/"));
    }

    /** Whether the caller is an administrator, or the policy is disabled. */
    boolean isExempt(DataTree tree) {
        return !config.admin().enforcesClientAccess() || access.isAdministrator(aclOf(tree, "/"), identities);
    }

    /** Whether the caller is exempt, or could send the four-letter word to a client port. Such words need no authentication. */
    boolean isExempt(DataTree tree, @Nullable String word) {
        Set<String> whitelist = config.fourLetterWords();
        return isExempt(tree)
                || (word != null && (whitelist.contains("*") || whitelist.contains(word)) && canConnect());
    }

    /** Whether the caller can reach a client port that requires no certificate. */
    boolean canConnect() {
        return config.clientAddress().filter(port -> canReach(port.host())).isPresent()
                || config.clientTls()
                        .filter(tls -> tls.keys().clientAuth() != QuorumTls.ClientAuth.NEED)
                        .map(ClientTlsSettings::address)
                        .filter(port -> canReach(port.host()))
                        .isPresent();
    }

    private boolean canReach(String host) {
        return isLocal || !isLoopback(host);
    }

    /** Returns why the client port would not serve the caller without credentials, or null if it would. */
    @Nullable
    String whyNotAdmitted() {
        Set<String> required = config.clientAccess().rules().required();
        if (!required.isEmpty() && !required.contains(IP)) {
            return "clients must authenticate";
        }
        return canConnect()
                ? null
                : "the client ports require a certificate or listen only on loopback, and the caller is not an administrator";
    }

    /** Returns why the caller may not change statistics or read the server's settings, or null if it may. Ignores exemptions. */
    @Nullable
    String whyNotOperate(DataTree tree) {
        return controlsRoot(tree) ? whyNotAdmitted() : "the ACL of / restricts access";
    }

    /** Returns why the caller may not read the whole database, or null if it may. */
    @Nullable
    String whyNotReadAll(DataTree tree) {
        if (isExempt(tree)) {
            return null;
        }
        return checksAcls() && tree.aclRestrictions().hasConfidential()
                ? "ACLs restrict reading some znodes"
                : whyNotAdmitted();
    }

    /** Returns why the caller may not change or delete arbitrary znodes, or null if it may. */
    @Nullable
    String whyNotChangeAll(DataTree tree) {
        if (isExempt(tree)) {
            return null;
        }
        // The configuration znode is read-only in every tree, and the server maintains its data.
        int reserved = aclOf(tree, DataTree.CONFIG).equals(Acl.READ) && tree.aclUses(Acl.READ) == 1 ? 1 : 0;
        return checksAcls() && tree.aclRestrictions().limitedCount() > reserved
                ? "ACLs restrict changing some znodes"
                : whyNotAdmitted();
    }

    /** Returns why the caller may not replace {@code tree} with {@code uploaded}, or null if it may. */
    @Nullable
    String whyNotReplace(DataTree tree, DataTree uploaded) {
        List<Acl> before = aclOf(tree, DataTree.CONFIG);
        boolean grantsReconfig = config.isReconfigEnabled()
                && !has(Permission.ADMIN, before)
                && !before.equals(aclOf(uploaded, DataTree.CONFIG));
        return grantsReconfig && !isExempt(tree)
                ? "the snapshot changes the ACL of " + DataTree.CONFIG + ", which controls reconfiguration"
                : whyNotChangeAll(tree);
    }

    boolean checksAcls() {
        return config.znodes().aclChecks() != AclChecks.SKIPPED;
    }

    /** Returns an {@code ip} id in some ACL that matches {@code other} but not this caller, or null if there is none. */
    @Nullable
    Id addressOnlyOf(AdminCaller other, DataTree tree) {
        return tree.aclRestrictions()
                .addresses()
                .filter(id -> {
                    List<Acl> acl = List.of(new Acl(Permission.READ, id));
                    return other.has(Permission.READ, acl) && !has(Permission.READ, acl);
                })
                .findFirst()
                .orElse(null);
    }

    /**
     * Returns a filter for the paths that the caller could discover as a client: it may read the znode, if that exists, and all its
     * ancestors. The filter is valid until the tree changes.
     *
     * @param word the four-letter word that lists the same paths without any check
     */
    Predicate<String> visiblePaths(DataTree tree, String word) {
        if (isExempt(tree, word)) {
            return path -> true;
        } else if (whyNotAdmitted() != null) {
            return path -> false;
        } else if (!tree.aclRestrictions().hasUnreadable()) {
            return path -> true;
        }
        return path -> mayReadUpToRoot(tree.nearest(path));
    }

    private boolean mayReadUpToRoot(Znode node) {
        for (Znode at = node; at != null; at = at.parent()) {
            if (!has(Permission.READ, at.acl())) {
                return false;
            }
        }
        return true;
    }

    private static List<Acl> aclOf(DataTree tree, String reservedPath) {
        return Objects.requireNonNull(tree.find(reservedPath), reservedPath).acl();
    }

    private static boolean isLoopback(String host) {
        return LOOPBACK.matcher(host).matches();
    }

    /** Returns the error message for a request that the policy denies for {@code reason}. */
    static String denial(String reason) {
        return "Not authorized: " + reason + ". " + REMEDY;
    }

    /** Signals that the policy denies a request that is already in progress. */
    static final class DeniedException extends RuntimeException {
        private static final long serialVersionUID = 1;

        DeniedException(String reason) {
            super(denial(reason));
        }
    }
}
