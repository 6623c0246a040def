package io.matriarch.server.config;

import io.matriarch.core.request.AclScheme;
import javax.security.auth.x500.X500Principal;

/** The ACL scheme for clients that authenticate with a certificate (CLIENT-11.4). */
enum CertificateScheme implements AclScheme {
    /** Matches the certificate's subject exactly. */
    SUBJECT {
        @Override
        public boolean isWellFormed(String id) {
            try {
                new X500Principal(id);
                return true;
            } catch (IllegalArgumentException e) {
                return false;
            }
        }
    }
}
