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
import java.security.cert.X509Certificate;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/**
 * Admits only members and named identities to the ports between servers. A trusted certificate is not enough, because the same CA often
 * issues those of applications, and an observer receives all data regardless of ACLs. Call its methods only on the core thread.
 */
@Internal
public final class PeerAuthorization implements Gate {
    private final PeerTls tls;
    private final List<X500Principal> allowed;
    private final AddressBook book;
    private final RepeatedWarnings warnings;

    private PeerAuthorization(PeerTls tls, List<X500Principal> allowed, AddressBook book, RepeatedWarnings warnings) {
        this.tls = tls;
        this.allowed = allowed;
        this.book = book;
        this.warnings = warnings;
    }

    /** Returns {@code tls}, followed by the authorization if that is enabled. */
    public static Gate after(PeerTls tls, ServerConfig config, AddressBook book, RepeatedWarnings warnings) {
        return config.get(CertificateKeys.MEMBERS_ONLY)
                ? new PeerAuthorization(tls, CertificateKeys.allowedSubjects(config), book, warnings)
                : tls;
    }

    /** Returns the advice for an ensemble that any trusted certificate can join; otherwise an empty list. */
    public static List<String> advisories(ServerConfig config) {
        boolean isOpen = !config.isStandalone()
                && config.quorumTls()
                        .filter(tls -> !tls.isUnified() && tls.clientAuth() == QuorumTls.ClientAuth.NEED)
                        .isPresent()
                && config.quorumSasl().filter(QuorumSasl::requires).isEmpty()
                && !config.get(CertificateKeys.MEMBERS_ONLY);
        return isOpen
                ? List.of(
                        "any certificate that ssl.quorum.trustStore trusts can join as an observer and copy all data, regardless of ACLs;"
                                + " set matriarch.quorum.membersOnly=true on all servers,"
                                + " and list the subjects of backups in matriarch.quorum.allowedSubjects")
                : List.of();
    }

    @Override
    public void accepted(Channel channel, Passage passage) {
        tls.accepted(channel, authorizing(channel, passage));
    }

    @Override
    public void acceptedToStay(Channel channel, Passage passage) {
        tls.acceptedToStay(channel, authorizing(channel, passage));
    }

    /** Host name verification covers the server at the other end. */
    @Override
    public void dialled(Channel channel, HostPort address, Passage passage) {
        tls.dialled(channel, address, passage);
    }

    private Passage authorizing(Channel channel, Passage passage) {
        return new Passage() {
            @Override
            @SuppressWarnings("FutureReturnValueIgnored") // the result of closing a rejected connection does not matter
            public void ready() {
                String objection = objection(PeerCertificate.of(channel));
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

    private @Nullable String objection(@Nullable X509Certificate certificate) {
        if (certificate == null) {
            return "it presented no certificate";
        }
        CertificateNames names = CertificateNames.of(certificate);
        String subject = PeerCertificate.identity(certificate);
        return book.hosts().stream().anyMatch(names::include) || allowed.contains(new X500Principal(subject))
                ? null
                : "its certificate " + subject + " is for " + names
                        + ", which is not the host of a server line; if it should have all data,"
                        + " add it as a member, or add its subject to matriarch.quorum.allowedSubjects";
    }
}
