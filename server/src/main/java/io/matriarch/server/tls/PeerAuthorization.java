package io.matriarch.server.tls;

import io.matriarch.server.config.CertificateKeys;
import io.matriarch.server.config.QuorumSasl;
import io.matriarch.server.config.QuorumTls;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.internal.Internal;
import io.matriarch.server.link.AddressBook;
import io.matriarch.server.link.Gate;
import io.matriarch.server.link.PeerCertificate;
import io.matriarch.server.link.RepeatedWarnings;
import io.matriarch.wire.election.HostPort;
import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/**
 * Admits only members and named identities to the ports between servers. A trusted certificate is not enough, because the same CA often
 * issues those of applications, and an observer receives all data regardless of ACLs. Call its methods only on the core thread.
 *
 * <p>Without {@code membersOnly} or required SASL, {@code server --check}, {@code adopt} and {@code ensemble status} print a note that
 * does not change their exit codes. The leader always logs the address and subject of a learner without a member's id.
 */
@Internal
public final class PeerAuthorization implements Gate {
    private static final AttributeKey<Boolean> BACKUP = AttributeKey.valueOf(PeerAuthorization.class, "backup");

    private final PeerTls tls;
    private final List<X500Principal> allowed;
    private final List<X500Principal> backups;
    private final AddressBook book;
    private final RepeatedWarnings warnings;

    private PeerAuthorization(PeerTls tls, ServerConfig config, AddressBook book, RepeatedWarnings warnings) {
        this.tls = tls;
        this.allowed = CertificateKeys.allowedSubjects(config);
        this.backups = CertificateKeys.backupSubjects(config);
        this.book = book;
        this.warnings = warnings;
    }

    /** Returns {@code tls}, followed by the authorization if that is enabled. */
    public static Gate after(PeerTls tls, ServerConfig config, AddressBook book, RepeatedWarnings warnings) {
        return config.get(CertificateKeys.MEMBERS_ONLY) ? new PeerAuthorization(tls, config, book, warnings) : tls;
    }

    /** Returns the advice for an ensemble that any trusted certificate can join; otherwise an empty list. */
    public static List<String> advisories(ServerConfig config) {
        boolean isOpen = !config.isStandalone()
                && config.quorumTls()
                        .filter(tls -> !tls.isUnified() && tls.clientAuth() == QuorumTls.ClientAuth.NEED)
                        .isPresent()
                && config.quorumSasl().filter(QuorumSasl::requires).isEmpty()
                && !config.get(CertificateKeys.MEMBERS_ONLY);
        boolean isSeparate = !config.quorumTls()
                .map(QuorumTls::trustStore)
                .equals(config.outgoingQuorumTls().map(QuorumTls::trustStore));
        return isOpen
                ? List.of("any certificate that ssl.quorum." + (isSeparate ? "server." : "")
                        + "trustStore trusts can join as an observer and copy all data, regardless of ACLs;"
                        + " set matriarch.quorum.membersOnly=true on all servers,"
                        + " and list the subjects of backups in matriarch.quorum.backupSubjects")
                : List.of();
    }

    /** Whether the connection was admitted only to copy data. Its protocol handler must enforce that. */
    public static boolean isBackup(Channel channel) {
        return channel.hasAttr(BACKUP);
    }

    /** Guards the election port, which backups may not use. */
    @Override
    public void accepted(Channel channel, Passage passage) {
        tls.accepted(channel, authorizing(channel, passage, this::whyNotMember));
    }

    /** Guards the ports for learners. */
    @Override
    public void acceptedToStay(Channel channel, Passage passage) {
        tls.acceptedToStay(
                channel,
                authorizing(channel, passage, certificate -> admitLearner(channel, certificate)),
                this::hasBackupSubject);
    }

    /** Host name verification covers the server at the other end, unless it has a backup's certificate. */
    @Override
    public void dialled(Channel channel, HostPort address, Passage passage) {
        tls.dialled(channel, address, authorizing(channel, passage, this::whyNotServer));
    }

    private interface Rule {
        /** Returns why the certificate is rejected, or null. */
        @Nullable
        String objection(X509Certificate certificate);
    }

    private Passage authorizing(Channel channel, Passage passage, Rule rule) {
        return new Passage() {
            @Override
            @SuppressWarnings("FutureReturnValueIgnored") // the result of closing a rejected connection does not matter
            public void ready() {
                X509Certificate certificate = PeerCertificate.of(channel);
                String objection = certificate == null ? "it presented no certificate" : rule.objection(certificate);
                if (objection == null) {
                    passage.ready();
                    return;
                }
                String why = "refused a server or backup at " + Handshakes.hostOf(channel) + ": " + objection;
                warnings.warn(why);
                passage.refused(why);
                channel.close();
            }

            @Override
            public void refused(String why) {
                passage.refused(why);
            }
        };
    }

    private boolean hasBackupSubject(X509Certificate certificate) {
        return backups.contains(new X500Principal(PeerCertificate.identity(certificate)));
    }

    private @Nullable String admitLearner(Channel channel, X509Certificate certificate) {
        if (!hasBackupSubject(certificate)) {
            return whyNotMember(certificate);
        }
        channel.attr(BACKUP).set(true);
        return null;
    }

    private @Nullable String whyNotServer(X509Certificate certificate) {
        return hasBackupSubject(certificate)
                ? "its certificate " + PeerCertificate.identity(certificate)
                        + " is in matriarch.quorum.backupSubjects, so it may only copy data; give a server its own certificate"
                : null;
    }

    /** Whether the certificate is for the host of a member, or has an allowed subject. */
    static boolean namesMember(X509Certificate certificate, Collection<String> hosts, List<X500Principal> allowed) {
        return hosts.stream().anyMatch(CertificateNames.of(certificate)::include)
                || allowed.contains(new X500Principal(PeerCertificate.identity(certificate)));
    }

    private @Nullable String whyNotMember(X509Certificate certificate) {
        if (hasBackupSubject(certificate)) {
            return whyNotServer(certificate);
        }
        CertificateNames names = CertificateNames.of(certificate);
        String subject = PeerCertificate.identity(certificate);
        return namesMember(certificate, book.hosts(), allowed)
                ? null
                : "its certificate " + subject + " is for " + names
                        + ", which is not the host of a server line; add a server to the configuration or to"
                        + " matriarch.quorum.allowedSubjects, and a backup to matriarch.quorum.backupSubjects";
    }
}
