package io.matriarch.server.admin;

import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.core.isolation.IsolationRule;
import io.matriarch.core.peer.PeerInspection;
import io.matriarch.core.request.AclChecks;
import io.matriarch.core.request.acl.AccessControl;
import io.matriarch.core.request.acl.OperatorAccess;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.Znode;
import io.matriarch.server.config.ClientTlsSettings;
import io.matriarch.server.config.QuorumTls;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.http.HttpRequest;
import io.matriarch.server.internal.inspection.CallerAccess;
import io.matriarch.server.internal.inspection.GuardedServer;
import io.matriarch.server.internal.inspection.VisibleEntries;
import io.matriarch.server.metrics.VisibleNames;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Id;
import io.matriarch.wire.Permission;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The caller of an admin request, and the policy that the admin port never gives a caller more than the client port would (SURFACE-4).
 *
 * <p>An <em>administrator</em> is the super user, or an identity to which the root's ACL grants all permissions by name. Administrators
 * are admitted from any host. Only the super user also bypasses the ACLs of znodes, because the default ACL of the root lets any client
 * name itself there. Methods that take a tree must be called on the event loop. None of them scans the znodes.
 *
 * <p>With {@code matriarch.isolation}, {@link CallerAccess} decides instead. The root's ACL, the whitelist and {@code
 * admin.enforceClientAccess} then exempt nobody.
 *
 * <p>The rules for each command are in docs/reference/security.md.
 */
final class AdminCaller {
    /** The end of every error message for a request that the policy denies. */
    private static final String REMEDY = "Send 'Authorization: digest USER:PASSWORD' for the super user"
            + " (DigestAuthenticationProvider.superDigest) or for a user to whom the ACL of / grants all permissions by name,"
            + " or present such a user's client certificate over HTTPS. SASL does not identify a caller on this port."
            + " Only the super user bypasses the ACLs of other znodes. admin.enforceClientAccess=false disables this check.";

    private static final String ISOLATED = "applications are isolated, and the caller is not an administrator";
    private static final String ISOLATED_FROM_MONITORING = ISOLATED + " or a monitor";
    private static final String ISOLATED_REMEDY =
            "Present a client certificate over HTTPS, or send 'Authorization: digest USER:PASSWORD',"
                    + " for the superuser or for an identity that has the role in " + IsolationPolicy.PATH + ".";
    private static final String IP = "ip";
    private static final String X509 = "x509";
    private static final List<String> PROXY_HEADERS = List.of("X-Forwarded-For", "Forwarded", "X-Real-IP", "Via");
    private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d{1,3}){3}|\\[?(::|(0:){7})1]?");

    private final ServerConfig config;
    private final OperatorAccess access;
    private final String address;
    private final boolean isLocal;
    private final Supplier<@Nullable IsolationPolicy> policy;
    private final List<Id> identities = new ArrayList<>();
    private long issuedSeconds = IsolationPolicy.NOT_ISSUED;

    /**
     * Creates a caller without identities.
     *
     * @param policy returns the current isolation policy, or null while the tree is not loaded
     * @param isLocal whether the caller runs on this machine
     */
    AdminCaller(ServerConfig config, Supplier<@Nullable IsolationPolicy> policy, String address, boolean isLocal) {
        this.policy = policy;
        this.config = config;
        this.access = new OperatorAccess(config.znodes(), config.clientAccess().rules());
        this.address = address;
        this.isLocal = isLocal;
    }

    /**
     * Returns the sender of {@code request}, identified only by its certificate. Compat: a trusted proxy may set X-Forwarded-For. Only the
     * last address counts, because the sender chooses all others.
     */
    static AdminCaller at(ServerConfig config, GuardedServer server, HttpRequest request) {
        String forwarded = config.admin().isForwardedTrusted() ? request.lastHeader("X-Forwarded-For") : null;
        InetAddress remote = request.remote().getAddress();
        boolean isProxied = PROXY_HEADERS.stream().anyMatch(name -> request.header(name) != null);
        boolean isLocal =
                isLocal(remote, request.local().getAddress(), isProxied, forwarded == null ? null : lastOf(forwarded));
        if (forwarded == null) {
            return new AdminCaller(config, server::isolationPolicy, remote.getHostAddress(), isLocal)
                    .with(request.identities())
                    .issuedAt(request.issuedSeconds());
        }
        return new AdminCaller(config, server::isolationPolicy, lastOf(forwarded), isLocal);
    }

    private static String lastOf(String addresses) {
        return addresses.substring(addresses.lastIndexOf(',') + 1).strip();
    }

    /**
     * Whether a caller runs on this host. A connection from this host comes from loopback, or from the address to which it connects.
     *
     * @param isProxied whether a header shows that the connection is a proxy's
     * @param forwarded the caller's address according to a trusted proxy, or null
     */
    static boolean isLocal(InetAddress remote, InetAddress local, boolean isProxied, @Nullable String forwarded) {
        if (forwarded != null) {
            return (remote.isLoopbackAddress() || remote.equals(local)) && isLoopback(forwarded);
        }
        return remote.isLoopbackAddress() || (remote.equals(local) && !isProxied);
    }

    /** Returns the sender of {@code request} as a client: identified by its address, and by its credentials if they are valid. */
    static AdminCaller asClient(ServerConfig config, GuardedServer server, HttpRequest request) {
        AdminCaller caller = at(config, server, request).withAddress();
        caller.authenticate(request.header("Authorization"));
        return caller;
    }

    /** Adds verified identities. */
    AdminCaller with(List<Id> verified) {
        identities.addAll(verified);
        return this;
    }

    /** Sets the Unix time at which the validity of the caller's certificate starts. */
    AdminCaller issuedAt(long seconds) {
        issuedSeconds = seconds;
        return this;
    }

    /** Returns the caller's role under the isolation policy of this moment. May be called from any thread. */
    CallerAccess role() {
        return new CallerAccess(config, policy.get(), address, identities, issuedSeconds);
    }

    boolean isIsolated() {
        return CallerAccess.isolates(config);
    }

    /** Whether any rule beyond ZooKeeper's applies to the callers of this server. */
    static boolean isEnforced(ServerConfig config) {
        return config.admin().enforcesClientAccess() || CallerAccess.isolates(config);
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
        return isIsolated() ? role().mayAdminister() : has(Permission.ALL, aclOf(tree, "/"));
    }

    /** Whether the caller is an administrator, or the policy is disabled. */
    boolean isExempt(DataTree tree) {
        if (isIsolated()) {
            return role().mayAdminister();
        }
        return !config.admin().enforcesClientAccess() || access.isAdministrator(aclOf(tree, "/"), identities);
    }

    /** Whether the ACLs of znodes do not limit what the caller may see or replace. */
    boolean bypassesAcls() {
        return !isEnforced(config) || mayReadPastStates();
    }

    /**
     * Whether the caller may read deleted znodes and former data, for which no present ACL can speak. ZooKeeper serves them to nobody, so
     * {@code admin.enforceClientAccess=false} does not either.
     */
    boolean mayReadPastStates() {
        return isIsolated() ? role().mayAdminister() : AccessControl.isAdministrator(IsolationPolicy.OFF, identities);
    }

    /** Whether the caller is exempt, or could send the four-letter word to a client port. Such words need no authentication. */
    boolean isExempt(DataTree tree, @Nullable String word) {
        return isExempt(tree) || (!isIsolated() && canSend(word));
    }

    private boolean canSend(@Nullable String word) {
        return word != null && isWhitelisted(word) && canConnect();
    }

    private boolean isWhitelisted(String word) {
        return config.fourLetterWords().contains("*")
                || config.fourLetterWords().contains(word);
    }

    /** Returns the names that monitoring data may show to the caller. */
    VisibleNames visibleNames(DataTree tree) {
        return visibleNames(aclOf(tree, "/"));
    }

    /** Like {@link #visibleNames(DataTree)}, on any thread. {@code rootAcl} is null if it is unknown. */
    VisibleNames visibleNames(@Nullable List<Acl> rootAcl) {
        if (isIsolated() || bypassesAcls()) {
            return VisibleNames.allIf(role().mayMonitor());
        }
        boolean hasCertificate = identities.stream().anyMatch(id -> X509.equals(id.scheme()));
        boolean connects = hasCertificate || canConnect();
        Set<String> required = config.clientAccess().rules().required();
        boolean isServed = (connects
                        && (required.isEmpty() || required.contains(IP) || (hasCertificate && required.contains(X509))))
                || (rootAcl != null && access.isAdministrator(rootAcl, identities));
        // The words cons and busy exist to list these names, so enabling one publishes them.
        return new VisibleNames(
                isServed || (connects && isWhitelisted("cons")),
                (isServed && rootAcl != null && has(Permission.READ, rootAcl)) || (connects && isWhitelisted("busy")));
    }

    /** Returns why the caller may list no connections, or null if it may. With isolation, every caller may list its own. */
    @Nullable
    String whyNotListConnections(DataTree tree) {
        return isIsolated() || visibleNames(tree).ofClients() ? null : whyNotAdmitted();
    }

    /** Whether the caller may learn the identities of other clients, which the client port never reveals. */
    boolean maySeeIdentities(DataTree tree) {
        return isIsolated() ? role().mayMonitor() : isExempt(tree);
    }

    /** Returns why the isolation policy does not let the caller administer the server, or null if it does. */
    @Nullable
    String whyNotAdminister() {
        return role().mayAdminister() ? null : ISOLATED;
    }

    /** Returns why the isolation policy does not let the caller see all clients and digests, or null if it does. */
    @Nullable
    String whyNotMonitor() {
        return role().mayMonitor() ? null : ISOLATED_FROM_MONITORING;
    }

    /** Returns why the caller may not read the server's settings, or null if it may. {@code word} is the equivalent four-letter word. */
    @Nullable
    String whyNotReadSettings(DataTree tree, @Nullable String word) {
        if (isIsolated()) {
            return canSend(word) ? null : whyNotMonitor();
        }
        return isExempt(tree, word) ? null : whyNotOperate(tree);
    }

    /** Returns why the caller may not request the listing of {@code word}, or null if it may. */
    @Nullable
    String whyNotList(DataTree tree, String word) {
        String reason = isExempt(tree, word) ? null : whyNotAdmitted();
        return reason != null && isIsolated() ? whyNotMonitor() : reason;
    }

    /** Returns the entries that the caller may see in the listing of {@code word}. */
    VisibleEntries entries(PeerInspection core, String word) {
        return isIsolated()
                ? role().entries(core)
                : new VisibleEntries(session -> true, visiblePaths(core.tree(), word));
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

    /** Returns why the caller may not change statistics, or null if it may. Ignores exemptions. */
    @Nullable
    String whyNotOperate(DataTree tree) {
        if (isIsolated()) {
            return whyNotAdminister();
        }
        return controlsRoot(tree) ? whyNotAdmitted() : "the ACL of / restricts access";
    }

    /** Returns why the caller may not copy or replace the database, whatever its ACLs, or null if it may. Any password is some identity. */
    @Nullable
    String whyNotTransfer(DataTree tree) {
        return isLocal || isExempt(tree)
                ? null
                : "snapshot and restore need a caller on the server's own host or an administrator, and the request came from "
                        + address;
    }

    /** Returns why the caller may not read the whole database, or null if it may. */
    @Nullable
    String whyNotReadAll(DataTree tree) {
        if (isIsolated() || bypassesAcls()) {
            return whyNotAdminister();
        }
        boolean isOpen = !checksAcls() || !tree.aclRestrictions().hasConfidential();
        return whyNotAll(tree, isOpen, this::maySeeWhole, "ACLs restrict reading some znodes");
    }

    /** A client sees the password hashes in an ACL only with the permission to change it (CLIENT-6.4). */
    private boolean maySeeWhole(List<Acl> acl) {
        boolean hasHash =
                acl.stream().anyMatch(entry -> "digest".equals(entry.id().scheme()));
        return has(Permission.READ | (hasHash ? Permission.ADMIN : 0), acl);
    }

    /** Decides for an operation on all znodes. Only an administrator can make the event loop read every ACL. */
    private @Nullable String whyNotAll(DataTree tree, boolean isOpen, Predicate<List<Acl>> permits, String reason) {
        if (isExempt(tree)) {
            return isOpen || tree.aclRestrictions().acls().allMatch(permits) ? null : reason;
        }
        return isOpen ? whyNotAdmitted() : reason;
    }

    /** Returns why the caller may not change or delete arbitrary znodes, or null if it may. */
    @Nullable
    String whyNotChangeAll(DataTree tree) {
        if (isIsolated() || bypassesAcls()) {
            return whyNotAdminister();
        }
        // The configuration znode is read-only in every tree, and the server maintains its data.
        int reserved = aclOf(tree, DataTree.CONFIG).equals(Acl.READ) && tree.aclUses(Acl.READ) == 1 ? 1 : 0;
        boolean isOpen = !checksAcls() || tree.aclRestrictions().limitedCount() <= reserved;
        Predicate<List<Acl>> permits = acl -> has(Permission.ALL, acl) || (reserved > 0 && acl.equals(Acl.READ));
        return whyNotAll(tree, isOpen, permits, "ACLs restrict changing some znodes");
    }

    /**
     * Returns why a caller that {@link #controlsRoot} may not close another client's session, or null if it may. That deletes the
     * session's ephemeral znodes, whatever the ACLs of their parents.
     */
    @Nullable
    String whyNotCloseSession(DataTree tree) {
        String reason = whyNotChangeAll(tree);
        return reason != null || isLocal || isExempt(tree)
                ? reason
                : "closing a session needs a caller on the server's own host or an administrator, and the request came from "
                        + address;
    }

    /** Returns why the caller may not replace {@code tree} with {@code uploaded}, or null if it may. */
    @Nullable
    String whyNotReplace(DataTree tree, DataTree uploaded) {
        List<Acl> before = aclOf(tree, DataTree.CONFIG);
        boolean grantsReconfig = config.isReconfigEnabled()
                && !has(Permission.ADMIN, before)
                && !before.equals(aclOf(uploaded, DataTree.CONFIG));
        if (grantsReconfig && !bypassesAcls()) {
            return "the snapshot changes the ACL of " + DataTree.CONFIG + ", which controls reconfiguration";
        }
        String reason = whyNotChangeAll(tree);
        return reason == null ? whyNotTransfer(tree) : reason;
    }

    boolean checksAcls() {
        return config.znodes().aclChecks() != AclChecks.SKIPPED;
    }

    /** Returns an {@code ip} id in an ACL or the isolation policy that matches {@code other} but not this caller, or null. */
    @Nullable
    Id addressOnlyOf(AdminCaller other, DataTree tree) {
        Stream<Id> ofPolicy = access.policyOf(tree).rules().stream()
                .filter(rule -> !(rule instanceof IsolationRule.Revocation))
                .map(IsolationRule::identity)
                .filter(id -> IP.equals(id.scheme()));
        return Stream.concat(tree.aclRestrictions().addresses(), ofPolicy)
                .filter(id -> {
                    List<Acl> acl = List.of(new Acl(Permission.READ, id));
                    return other.has(Permission.READ, acl) && !has(Permission.READ, acl);
                })
                .findFirst()
                .orElse(null);
    }

    /**
     * Returns a filter for the paths that the caller could discover as a client: it may read the znode, if that exists, and all its
     * ancestors. The filter is valid until the tree changes. It knows nothing of the isolation policy; see {@link #entries}.
     *
     * @param word the four-letter word that lists the same paths without any check
     */
    Predicate<String> visiblePaths(DataTree tree, String word) {
        if (bypassesAcls() || (!isIsolated() && canSend(word))) {
            return path -> true;
        } else if (!isExempt(tree) && whyNotAdmitted() != null) {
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
        return "Not authorized: " + withRemedy(reason);
    }

    static String withRemedy(String reason) {
        return reason + ". " + (reason.startsWith(ISOLATED) ? ISOLATED_REMEDY : REMEDY);
    }

    /** Signals that the policy denies a request that is already in progress. */
    static final class DeniedException extends RuntimeException {
        private static final long serialVersionUID = 1;

        DeniedException(String reason) {
            super(denial(reason));
        }
    }
}
