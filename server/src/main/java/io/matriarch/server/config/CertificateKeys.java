package io.matriarch.server.config;

import io.matriarch.server.config.Key.Feature;
import io.matriarch.server.internal.Internal;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/**
 * The settings for the identity and the rights of a trusted certificate.
 *
 * @hidden
 */
@Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that @hidden applies to classes
public final class CertificateKeys {
    static final Section CLIENTS = new Section("TLS for clients", Feature.CLIENT_TLS);
    public static final Key<Boolean> EMPTY_IDENTITY = CLIENTS.bool("matriarch.x509.emptyIdentity", false)
            .doc("If true, all [certificates without a subject](security.md#certificates-without-a-subject)"
                    + " are the same user, as in ZooKeeper.")
            .explain(
                    "all certificates without a subject are the same user",
                    "a certificate without a subject is identified by its alternative names");

    static final Section SERVERS = new Section("TLS and SASL between servers", Feature.ENSEMBLE);
    public static final Key<Boolean> MEMBERS_ONLY = SERVERS.bool("matriarch.quorum.membersOnly", false)
            .protectiveIf(true)
            .doc(
                    "If true, a certificate [may join](security.md#who-may-join) only if it names a member's host"
                            + " or has a listed subject. Otherwise that applies only to certificates that the client port trusts.")
            .explain("only members and backup subjects may join", "servers that are not members may join as observers");
    static final Key<String> ALLOWED_SUBJECTS = SERVERS.text("matriarch.quorum.allowedSubjects", "")
            .doc("Certificates with these subjects count as members." + " Separate them with semicolons.")
            .explain("certificates with these subjects count as members");
    static final Key<String> BACKUP_SUBJECTS = SERVERS.text("matriarch.quorum.backupSubjects", "")
            .doc("Certificates with these subjects may copy all data from any host, but cannot vote or write."
                    + " Separate them with semicolons.")
            .explain("certificates with these subjects may only copy the data");

    private CertificateKeys() {}

    /** Returns the subjects that may only copy the data. */
    public static List<X500Principal> backupSubjects(ServerConfig config) {
        return parse(config.get(BACKUP_SUBJECTS));
    }

    /** Returns the subjects of members whose certificates do not name the host of their server line. */
    public static List<X500Principal> allowedSubjects(ServerConfig config) {
        return parse(config.get(ALLOWED_SUBJECTS));
    }

    private static List<X500Principal> parse(String subjects) {
        return Stream.of(subjects.split("(?<!\\\\);"))
                .filter(subject -> !subject.isBlank())
                .map(X500Principal::new)
                .toList();
    }

    /** Rejects settings with which a connection could avoid the authorization. {@code tls} is null if TLS is off or invalid. */
    static void checkAuthorization(Settings settings, @Nullable QuorumTls tls) {
        if (!Collections.disjoint(checked(settings, ALLOWED_SUBJECTS), checked(settings, BACKUP_SUBJECTS))) {
            settings.add(
                    BACKUP_SUBJECTS,
                    "shares a subject with matriarch.quorum.allowedSubjects; list members there and backups here");
        }
        boolean isOptional = !settings.get(QuorumTlsKeys.SSL_QUORUM_ENABLED)
                || (tls != null && (tls.isUnified() || tls.clientAuth() != QuorumTls.ClientAuth.NEED));
        if (settings.get(MEMBERS_ONLY) && isOptional) {
            settings.add(
                    MEMBERS_ONLY,
                    "needs a certificate on every connection: set sslQuorum=true, portUnification=false and ssl.quorum.clientAuth=need");
        }
    }

    private static List<X500Principal> checked(Settings settings, Key<String> key) {
        try {
            return parse(settings.get(key));
        } catch (IllegalArgumentException e) {
            settings.add(key, "must list subjects separated by semicolons, such as CN=backup,O=Example;CN=ops");
            return List.of();
        }
    }
}
