package io.matriarch.server.config;

import io.matriarch.core.request.AclScheme;
import java.util.regex.Pattern;
import javax.security.auth.x500.X500Principal;

/** The ACL scheme for clients that authenticate with a certificate (CLIENT-11.4). */
enum CertificateScheme implements AclScheme {
    /** Matches the certificate's identity exactly. */
    SUBJECT {
        /** Compat: ZooKeeper and earlier releases store an empty ID for a certificate without a subject, whose owner must keep access. */
        @Override
        public boolean matches(String entry, String identity) {
            return entry.equals(identity)
                    || (entry.isEmpty() && WITHOUT_SUBJECT.matcher(identity).lookingAt());
        }

        @Override
        public boolean isWellFormed(String id) {
            try {
                new X500Principal(id);
                return true;
            } catch (IllegalArgumentException e) {
                return false;
            }
        }
    };

    /** The start of the identities that {@code PeerCertificate} derives from alternative names. */
    private static final Pattern WITHOUT_SUBJECT =
            Pattern.compile("UID=(other|email|dns|x400|directory|edi|uri|ip|oid|key):");
}
