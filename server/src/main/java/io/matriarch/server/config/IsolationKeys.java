package io.matriarch.server.config;

import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.core.request.AclChecks;
import io.matriarch.core.session.SessionPasswords;
import io.matriarch.server.config.Key.Feature;
import io.matriarch.server.internal.Internal;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The settings that protect applications from each other (ADR 21).
 *
 * @hidden
 */
@Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that @hidden applies to classes
public final class IsolationKeys {
    static final Section SECTION = new Section("Security", Feature.ALWAYS);

    static final Key<Boolean> ISOLATION = SECTION.bool("matriarch.isolation", false)
            .protectiveIf(true)
            .doc("If true, the server enforces the [private subtrees, roles and revocations](isolation.md) in"
                    + " `/zookeeper/isolation`. Use the same value on all servers.")
            .explain(
                    "private subtrees, roles and revocations are enforced; use the same value on all servers",
                    "only the ACL of each znode protects it");

    public static final Key<Optional<SessionPasswords>> SESSION_SECRETS = SECTION.key(
                    "matriarch.session.secretFile", SecretFileSyntax.INSTANCE, Optional.empty())
            .protective()
            .shownDefault("none")
            .doc("This file has the [secrets for session passwords](isolation.md#session-passwords), one per line."
                    + " Without it, a new ensemble generates a secret, and a migrated one keeps ZooKeeper's passwords.")
            .explain(Effect.SECRETS);

    private IsolationKeys() {}

    static AclChecks aclChecks(Settings settings) {
        boolean isSkipped = settings.get(AuthenticationKeys.SKIP_ACL);
        if (!settings.get(ISOLATION)) {
            return isSkipped ? AclChecks.SKIPPED : AclChecks.ENFORCED;
        } else if (isSkipped) {
            settings.add(ISOLATION, "contradicts " + AuthenticationKeys.SKIP_ACL + "=yes; remove one of the two");
        }
        return AclChecks.ISOLATED;
    }

    /** Warns if nobody could create the policy, or repair one that has lost its last administrator. */
    static void checkSuperuser(Settings settings, @Nullable ClientSasl sasl, boolean hasClientTls) {
        boolean hasSuperuser = !settings.get(AuthenticationKeys.SUPER_DIGEST).isEmpty()
                || (hasClientTls && !settings.get(ClientTlsKeys.X509_SUPER_USER).isEmpty())
                || (sasl != null && !sasl.superUsers().isEmpty());
        if (settings.get(ISOLATION) && !hasSuperuser) {
            settings.warn(
                    ISOLATION,
                    "no superuser is configured, so only an administrator that " + IsolationPolicy.PATH
                            + " already names can change the policy; set " + ClientTlsKeys.X509_SUPER_USER + " or "
                            + AuthenticationKeys.SUPER_DIGEST);
        }
    }

    private enum Effect implements Explanation {
        SECRETS;

        @Override
        public String of(ServerConfig config, String name) {
            var secrets = config.get(SESSION_SECRETS)
                    .map(SessionPasswords::fingerprints)
                    .orElse(null);
            if (secrets == null) {
                return "session passwords follow from the secret that a new ensemble generates";
            }
            return secrets.contains(SessionPasswords.ZOOKEEPER)
                    ? "passwords that anyone can derive are accepted; the secrets are " + String.join(", ", secrets)
                    : "session passwords cannot be derived; the secrets are " + String.join(", ", secrets);
        }
    }
}
