package io.matriarch.server.tls;

import io.netty.util.NetUtil;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;

/**
 * The hosts for which a certificate is valid: the DNS names and IP addresses in its subject alternative names, or its common name if it has
 * neither.
 */
final class CertificateNames {
    private static final int DNS = 2;
    private static final int ADDRESS = 7;

    private final List<String> hosts = new ArrayList<>();
    private final List<byte[]> addresses = new ArrayList<>();
    private boolean isCommonName;

    private CertificateNames() {}

    static CertificateNames of(X509Certificate certificate) {
        Collection<List<?>> alternatives;
        try {
            alternatives = certificate.getSubjectAlternativeNames();
        } catch (CertificateParsingException e) {
            alternatives = null;
        }
        return of(certificate.getSubjectX500Principal(), alternatives == null ? List.of() : alternatives);
    }

    /** Takes the alternative names in the form of {@link X509Certificate#getSubjectAlternativeNames}. */
    static CertificateNames of(X500Principal subject, Collection<List<?>> alternatives) {
        CertificateNames names = new CertificateNames();
        names.readAlternatives(alternatives);
        if (names.hosts.isEmpty() && names.addresses.isEmpty()) {
            names.readCommonName(subject);
        }
        return names;
    }

    private void readAlternatives(Collection<List<?>> alternatives) {
        for (List<?> each : alternatives) {
            if (each.size() < 2 || !(each.get(0) instanceof Integer kind) || !(each.get(1) instanceof String text)) {
                continue;
            }
            if (kind == DNS) {
                hosts.add(text.toLowerCase(Locale.ROOT));
            } else if (kind == ADDRESS) {
                add(text);
            }
        }
    }

    /** Deviation: ZooKeeper matches only the first of several common names. The issuer has signed all of them. */
    private void readCommonName(X500Principal subject) {
        try {
            for (Rdn rdn : new LdapName(subject.getName()).getRdns()) {
                // One component can have several attributes, as in CN=zk1+OU=ops.
                Attribute name = rdn.toAttributes().get("CN");
                if (name != null) {
                    add(String.valueOf(name.get()));
                }
            }
            isCommonName = true;
        } catch (NamingException e) {
            // An unparsable subject matches no host.
            hosts.clear();
        }
    }

    private void add(String text) {
        byte[] address = NetUtil.createByteArrayFromIpAddressString(text);
        if (address != null) {
            addresses.add(address);
        } else {
            hosts.add(text.toLowerCase(Locale.ROOT));
        }
    }

    /** Returns whether the certificate is valid for {@code host}, a DNS name or an IP address literal. */
    boolean include(String host) {
        byte[] address = NetUtil.createByteArrayFromIpAddressString(host);
        if (address != null && addresses.stream().anyMatch(each -> Arrays.equals(each, address))) {
            return true;
        }
        // Compat: a wildcard in the common name, such as 10.0.0.*, also matches addresses.
        String wanted = host.toLowerCase(Locale.ROOT);
        return (address == null || isCommonName) && hosts.stream().anyMatch(pattern -> matches(pattern, wanted));
    }

    /** Returns whether the certificate may be valid for some IP address. */
    boolean hasAddresses() {
        return !addresses.isEmpty() || (isCommonName && hosts.stream().anyMatch(name -> name.matches("[0-9.*]+")));
    }

    /** Compat: the first asterisk matches any text without a dot, in any label and also as part of a label (RFC 2818). */
    private static boolean matches(String pattern, String host) {
        int wildcard = pattern.indexOf('*');
        if (wildcard < 0) {
            return pattern.equals(host);
        }
        String suffix = pattern.substring(wildcard + 1);
        int end = host.length() - suffix.length();
        return end >= wildcard
                && host.startsWith(pattern.substring(0, wildcard))
                && host.endsWith(suffix)
                && !host.substring(wildcard, end).contains(".");
    }

    /** Lists all names and addresses, for log messages. */
    @Override
    public String toString() {
        List<String> all = new ArrayList<>(hosts);
        addresses.forEach(address -> all.add(NetUtil.bytesToIpAddress(address)));
        return all.isEmpty() ? "no host" : String.join(", ", all);
    }

    /** Returns the name for messages, such as "certificate CN=zk1". */
    static String describe(X509Certificate certificate) {
        String subject = certificate.getSubjectX500Principal().getName();
        return "certificate " + (subject.isEmpty() ? "for " + of(certificate) : subject);
    }
}
