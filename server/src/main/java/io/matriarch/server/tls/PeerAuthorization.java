package io.matriarch.server.tls;

import io.matriarch.server.config.CertificateKeys;
import io.matriarch.server.config.QuorumSasl;
import io.matriarch.server.config.QuorumTls;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.link.AddressBook;
import io.matriarch.server.link.Gate;
import io.matriarch.server.link.NameLookup;
import io.matriarch.server.link.PeerCertificate;
import io.matriarch.server.link.RepeatedWarnings;
import io.matriarch.wire.election.HostPort;
import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/**
 * Admits only members and named identities to the ports between servers. A trusted certificate is not enough, because the same CA often
 * issues those of applications, and an observer receives all data regardless of ACLs. Call its methods only on the core thread.
 *
 * <p>The rule applies to each certificate that the client port trusts too, and with {@code membersOnly} to all. If it applies to none,
 * {@code server --check}, {@code adopt} and {@code ensemble status} print a note that does not change their exit codes. The leader always
 * logs the address and subject of a learner without a member's id.
 */
public final class PeerAuthorization implements Gate {
    private static final AttributeKey<Boolean> BACKUP = AttributeKey.valueOf(PeerAuthorization.class, "backup");

    private final PeerTls tls;
    private final boolean isMembersOnly;
    /** The context whose trust store identifies the certificates of applications, or null if they cannot be recognized. */
    private final @Nullable TlsContext applications;

    private final List<X500Principal> allowed;
    private final List<X500Principal> backups;
    private final AddressBook book;
    private final NameLookup lookup;
    private final RepeatedWarnings warnings;

    /**
     * Creates the gate that follows {@code tls}.
     *
     * @param clients the keys of the client port, or null if it has no TLS
     */
    public PeerAuthorization(
            PeerTls tls,
            ServerConfig config,
            @Nullable TlsContext clients,
            AddressBook book,
            NameLookup lookup,
            RepeatedWarnings warnings) {
        this.tls = tls;
        this.isMembersOnly = config.get(CertificateKeys.MEMBERS_ONLY);
        this.applications = reliesOnCertificates(config) && recognizesApplications(config) ? clients : null;
        this.allowed = CertificateKeys.allowedSubjects(config);
        this.backups = CertificateKeys.backupSubjects(config);
        this.book = book;
        this.lookup = lookup;
        this.warnings = warnings;
    }

    /** Whether a server needs a certificate to join, and nothing else. */
    private static boolean reliesOnCertificates(ServerConfig config) {
        return !config.isStandalone()
                && config.quorumTls()
                        .filter(tls -> !tls.isUnified() && tls.clientAuth() == QuorumTls.ClientAuth.NEED)
                        .isPresent()
                && config.quorumSasl().filter(QuorumSasl::requires).isEmpty();
    }

    /** Without host name verification, a member's certificate need not name its host, and so looks like an application's. */
    private static boolean recognizesApplications(ServerConfig config) {
        return config.quorumTls().filter(QuorumTls::verifiesClients).isPresent()
                && config.clientTls()
                        .filter(tls -> tls.keys().clientAuth() != QuorumTls.ClientAuth.NONE)
                        .isPresent();
    }

    /** Returns the advice for an ensemble that any trusted certificate can join; otherwise an empty list. */
    public static List<String> advisories(ServerConfig config) {
        boolean isOpen = reliesOnCertificates(config)
                && !recognizesApplications(config)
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
        tls.accepted(
                channel,
                authorizing(channel, passage, certificate -> whyNotMember(channel, certificate)),
                this::hasListedSubject);
    }

    /** Guards the ports for learners. */
    @Override
    public void acceptedToStay(Channel channel, Passage passage) {
        tls.acceptedToStay(
                channel,
                authorizing(channel, passage, certificate -> admitLearner(channel, certificate)),
                this::hasListedSubject);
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
                String objection = certificate != null
                        ? rule.objection(certificate)
                        : isMembersOnly ? "it presented no certificate" : null;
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

    /** The operator has named such a certificate, so it may connect from any host. */
    private boolean hasListedSubject(X509Certificate certificate) {
        return hasBackupSubject(certificate)
                || allowed.contains(new X500Principal(PeerCertificate.identity(certificate)));
    }

    private boolean hasBackupSubject(X509Certificate certificate) {
        return backups.contains(new X500Principal(PeerCertificate.identity(certificate)));
    }

    private @Nullable String admitLearner(Channel channel, X509Certificate certificate) {
        if (!hasBackupSubject(certificate)) {
            return whyNotMember(channel, certificate);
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

    private @Nullable String whyNotMember(Channel channel, X509Certificate certificate) {
        if (hasBackupSubject(certificate)) {
            return whyNotServer(certificate);
        }
        CertificateNames names = CertificateNames.of(certificate);
        boolean isAdmitted = namesMember(certificate, book.hosts(), allowed)
                || (!isMembersOnly && (!isOfApplication(channel) || matchesMemberAddress(channel, names)));
        return isAdmitted
                ? null
                : "its certificate " + PeerCertificate.identity(certificate) + " is for " + names
                        + ", which is not the host of a server line; add a server to the configuration or to"
                        + " matriarch.quorum.allowedSubjects, and a backup to matriarch.quorum.backupSubjects";
    }

    private boolean isOfApplication(Channel channel) {
        return applications != null
                && CallerCertificates.isTrusted(applications.material(), PeerCertificate.chainOf(channel));
    }

    /** Whether the certificate, whose host is verified, names a member's address or comes from one. */
    private boolean matchesMemberAddress(Channel channel, CertificateNames names) {
        InetAddress remote = ((InetSocketAddress) channel.remoteAddress()).getAddress();
        return book.hosts().stream()
                .map(lookup::knownAddress)
                .filter(Objects::nonNull)
                .anyMatch(address -> address.equals(remote) || names.include(address.getHostAddress()));
    }
}
