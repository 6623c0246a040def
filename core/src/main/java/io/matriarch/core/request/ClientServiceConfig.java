package io.matriarch.core.request;

import io.matriarch.core.session.LocalSessions;
import io.matriarch.core.session.SessionPasswords;
import io.matriarch.core.session.SessionRules;
import io.matriarch.wire.ServerId;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a {@code ClientService}.
 *
 * @param self the id of this server, which is the top byte of its session ids; 1 if standalone
 * @param tickMillis how long a handshake may wait for this server to start serving
 * @param minSessionTimeoutMillis the lower limit of a negotiated session timeout
 * @param maxSessionTimeoutMillis the upper limit of a negotiated session timeout
 * @param handshakeMillis the timeout for receiving the connect request
 * @param bounds the limits on buffered requests and responses
 * @param maxLocalSessions the maximum number of local sessions
 * @param sessionRules the session settings
 * @param authentication the authentication settings
 * @param znodes the znode settings
 * @param isAudited whether audit events are reported to the host
 * @param reportsWriters whether the clients that write are reported for the host's session record
 * @param passwords issues and verifies the passwords of sessions
 */
public record ClientServiceConfig(
        ServerId self,
        int tickMillis,
        int minSessionTimeoutMillis,
        int maxSessionTimeoutMillis,
        int handshakeMillis,
        ClientQueueLimits bounds,
        int maxLocalSessions,
        SessionRules sessionRules,
        AuthenticationRules authentication,
        ZnodeConfig znodes,
        boolean isAudited,
        boolean reportsWriters,
        SessionPasswords passwords) {
    private static final int DEFAULT_HANDSHAKE_MILLIS = 10_000;

    /** Returns the default configuration with the given session timeouts. */
    public static ClientServiceConfig of(
            ServerId self, int tickMillis, int minSessionTimeoutMillis, int maxSessionTimeoutMillis) {
        return new ClientServiceConfig(
                self,
                tickMillis,
                minSessionTimeoutMillis,
                maxSessionTimeoutMillis,
                DEFAULT_HANDSHAKE_MILLIS,
                ClientQueueLimits.DEFAULT,
                LocalSessions.MAX_SESSIONS,
                SessionRules.DEFAULT,
                AuthenticationRules.DEFAULT,
                ZnodeConfig.DEFAULT,
                false,
                false,
                SessionPasswords.DERIVABLE);
    }

    /** Returns a copy with the given super user digest and znode settings. */
    public ClientServiceConfig withAccess(@Nullable String digest, ZnodeConfig config) {
        return withRules(authentication.withSuperDigest(digest), config);
    }

    /** Returns a copy with the given authentication and znode settings. */
    public ClientServiceConfig withRules(AuthenticationRules rules, ZnodeConfig config) {
        return new ClientServiceConfig(
                self,
                tickMillis,
                minSessionTimeoutMillis,
                maxSessionTimeoutMillis,
                handshakeMillis,
                bounds,
                maxLocalSessions,
                sessionRules,
                rules,
                config,
                isAudited,
                reportsWriters,
                passwords);
    }

    /** Returns a copy with the given limits. */
    public ClientServiceConfig withBounds(ClientQueueLimits other) {
        return new ClientServiceConfig(
                self,
                tickMillis,
                minSessionTimeoutMillis,
                maxSessionTimeoutMillis,
                handshakeMillis,
                other,
                maxLocalSessions,
                sessionRules,
                authentication,
                znodes,
                isAudited,
                reportsWriters,
                passwords);
    }

    /** Returns a copy with the given session settings and maximum number of local sessions. */
    public ClientServiceConfig withSessions(SessionRules granted, int localSessions) {
        return new ClientServiceConfig(
                self,
                tickMillis,
                minSessionTimeoutMillis,
                maxSessionTimeoutMillis,
                handshakeMillis,
                bounds,
                localSessions,
                granted,
                authentication,
                znodes,
                isAudited,
                reportsWriters,
                passwords);
    }

    /** Returns a copy with the given timeout for the connect request. */
    public ClientServiceConfig withHandshakeMillis(int millis) {
        return new ClientServiceConfig(
                self,
                tickMillis,
                minSessionTimeoutMillis,
                maxSessionTimeoutMillis,
                millis,
                bounds,
                maxLocalSessions,
                sessionRules,
                authentication,
                znodes,
                isAudited,
                reportsWriters,
                passwords);
    }

    /** Returns a copy with auditing enabled or disabled. */
    public ClientServiceConfig withAudit(boolean isWanted) {
        return new ClientServiceConfig(
                self,
                tickMillis,
                minSessionTimeoutMillis,
                maxSessionTimeoutMillis,
                handshakeMillis,
                bounds,
                maxLocalSessions,
                sessionRules,
                authentication,
                znodes,
                isWanted,
                reportsWriters,
                passwords);
    }

    /** Returns a copy with reports for the session record enabled or disabled. */
    public ClientServiceConfig withWriterReports(boolean isWanted) {
        return new ClientServiceConfig(
                self,
                tickMillis,
                minSessionTimeoutMillis,
                maxSessionTimeoutMillis,
                handshakeMillis,
                bounds,
                maxLocalSessions,
                sessionRules,
                authentication,
                znodes,
                isAudited,
                isWanted,
                passwords);
    }

    /** Returns a copy with the given session passwords. */
    public ClientServiceConfig withPasswords(SessionPasswords others) {
        return new ClientServiceConfig(
                self,
                tickMillis,
                minSessionTimeoutMillis,
                maxSessionTimeoutMillis,
                handshakeMillis,
                bounds,
                maxLocalSessions,
                sessionRules,
                authentication,
                znodes,
                isAudited,
                reportsWriters,
                others);
    }
}
