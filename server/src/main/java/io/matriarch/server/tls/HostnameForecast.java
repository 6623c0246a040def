package io.matriarch.server.tls;

import io.matriarch.core.quorum.MemberAddress;
import io.matriarch.server.config.KeyStoreFile;
import io.matriarch.server.config.MemberConfig;
import io.matriarch.server.config.QuorumTls;
import io.matriarch.server.config.ServerConfig;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Predicts which certificates {@link PeerHostnameVerifier} will reject, from a server's stores and without connecting to other servers.
 * ZooKeeper 3.9.5 verifies no host names between servers in its default FIPS mode, so a working ensemble can have such certificates.
 *
 * <p>The other servers' certificates are checked only if the trust store holds them instead of a CA.
 */
public final class HostnameForecast {
    private static final int LOOKUP_MILLIS = 2000;

    private static final String FIX =
            ". Issue a certificate with the host as a subject alternative name. If the certificate has the reverse DNS name of an address, and you trust"
                    + " DNS, set ssl.quorum.allowReverseDnsLookup=true. Otherwise, set"
                    + " ssl.quorum.hostnameVerification=false on all servers. ZooKeeper up to 3.9.5 skips this check unless fips-mode=false";

    private final QuorumTls tls;
    private final List<Mismatch> mismatches = new ArrayList<>();

    /**
     * A host without a matching certificate.
     *
     * @param description the host, the certificate's names and the fix
     * @param isCertain false if the result depends on a DNS lookup that failed, or if TLS is not used yet
     */
    public record Mismatch(String description, boolean isCertain) {}

    private enum Match {
        YES,
        NO,
        UNKNOWN
    }

    private HostnameForecast(QuorumTls tls) {
        this.tls = tls;
    }

    /** Returns the mismatches, or none if the stores cannot be loaded. May block on DNS for two seconds per host that does not match. */
    public static List<Mismatch> of(ServerConfig config) {
        QuorumTls tls = config.quorumTls().orElse(null);
        if (tls == null || !tls.verifiesServers() || config.isStandalone()) {
            return List.of();
        }
        HostnameForecast forecast = new HostnameForecast(tls);
        try {
            forecast.checkMembers(config);
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            // Starting the server, or a dry run of it, reports unusable stores.
            return List.of();
        }
        return List.copyOf(forecast.mismatches);
    }

    /** Returns a host that clients can verify with this server's certificate, if the key store is readable and names one. */
    public static Optional<String> clientHost(ServerConfig config) {
        return config.clientTls().flatMap(client -> firstHost(client.keys().keyStore()));
    }

    /** Returns a host for which the certificate of the quorum port is valid. */
    public static Optional<String> quorumHost(ServerConfig config) {
        return config.quorumTls().flatMap(quorum -> firstHost(quorum.keyStore()));
    }

    private static Optional<String> firstHost(KeyStoreFile keyStore) {
        try {
            for (X509Certificate own : certificates(keyStore, true)) {
                Collection<List<?>> names = own.getSubjectAlternativeNames();
                for (List<?> name : names == null ? List.<List<?>>of() : names) {
                    if (name.get(1) instanceof String host
                            && !host.contains("*")
                            && CertificateNames.of(own).include(host)) {
                        return Optional.of(host);
                    }
                }
            }
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            // A dry run reports unusable stores.
        }
        return Optional.empty();
    }

    private void checkMembers(ServerConfig config) throws GeneralSecurityException, IOException {
        List<X509Certificate> own = certificates(tls.keyStore(), true);
        QuorumTls outgoing = config.outgoingQuorumTls().orElseThrow();
        List<X509Certificate> trusted = certificates(outgoing.trustStore(), false);
        // Without a CA, the trust store holds the certificates of all servers, so those of the others are known too.
        boolean areAllKnown =
                trusted.containsAll(own) && trusted.stream().allMatch(each -> each.getBasicConstraints() < 0);
        for (MemberConfig member : config.members()) {
            if (member.sid().equals(config.self())) {
                check(
                        member,
                        own,
                        "this server's certificate in " + tls.keyStore().location() + " is",
                        "other Matriarch servers will reject it",
                        true);
                checkOutgoing(config, member, outgoing.keyStore());
            } else if (areAllKnown) {
                check(
                        member,
                        trusted,
                        "the certificates in " + outgoing.trustStore().location() + " are",
                        "this server will reject that server",
                        true);
            }
        }
    }

    /** On an incoming connection, a server accepts the host of any member. */
    private void checkOutgoing(ServerConfig config, MemberConfig self, KeyStoreFile keyStore)
            throws GeneralSecurityException, IOException {
        if (keyStore.equals(tls.keyStore())
                || !tls.verifiesClients()
                || tls.clientAuth() == QuorumTls.ClientAuth.NONE) {
            return;
        }
        List<X509Certificate> own = certificates(keyStore, true);
        List<CertificateNames> names = own.stream().map(CertificateNames::of).toList();
        if (config.members().stream()
                .flatMap(member -> member.addresses().stream())
                .noneMatch(address -> include(names, address.host()))) {
            // The source address of a connection can differ from the host of the server line, so the result is not
            // certain.
            check(
                    self,
                    own,
                    "this server's certificate in " + keyStore.location() + " is",
                    "other Matriarch servers will reject it unless it matches the source address of the connection",
                    false);
        }
    }

    private void check(
            MemberConfig member,
            List<X509Certificate> certificates,
            String subject,
            String consequence,
            boolean isCertain) {
        List<CertificateNames> names =
                certificates.stream().map(CertificateNames::of).toList();
        for (String host :
                member.addresses().stream().map(MemberAddress::host).distinct().toList()) {
            Match match = match(names, host);
            if (match != Match.YES) {
                String condition = match == Match.UNKNOWN ? " unless DNS maps the host to one of those" : "";
                mismatches.add(new Mismatch(
                        subject + " for "
                                + names.stream()
                                        .map(Object::toString)
                                        .distinct()
                                        .collect(Collectors.joining(", ")) + ", not for " + host
                                + ", the host of server." + member.sid() + ": with sslQuorum=true, " + consequence
                                + condition + FIX,
                        isCertain && match == Match.NO && tls.isSpoken()));
            }
        }
    }

    private Match match(List<CertificateNames> names, String host) {
        byte[] address = NetUtil.createByteArrayFromIpAddressString(host);
        // A server whose own line says 0.0.0.0 has its real host only in the configurations of the others.
        boolean isAnyAddress = address != null && Arrays.equals(address, new byte[address.length]);
        if (isAnyAddress || include(names, host)) {
            return Match.YES;
        }
        boolean canDnsHelp =
                address != null ? tls.allowsReverseLookup() : names.stream().anyMatch(CertificateNames::hasAddresses);
        if (!canDnsHelp) {
            return Match.NO;
        }
        return CompletableFuture.supplyAsync(
                        () -> matchByDns(names, host, address != null), HostnameForecast::startDaemon)
                .completeOnTimeout(Match.UNKNOWN, LOOKUP_MILLIS, TimeUnit.MILLISECONDS)
                .join();
    }

    private static Match matchByDns(List<CertificateNames> names, String host, boolean isAddress) {
        try {
            return Stream.of(InetAddress.getAllByName(host))
                            .anyMatch(found ->
                                    include(names, isAddress ? found.getCanonicalHostName() : found.getHostAddress()))
                    ? Match.YES
                    : Match.NO;
        } catch (UnknownHostException e) {
            return Match.UNKNOWN;
        }
    }

    private static boolean include(List<CertificateNames> names, String host) {
        return names.stream().anyMatch(each -> each.include(host));
    }

    /** An unresponsive DNS server can block a lookup for minutes, which must not keep the process alive. */
    private static void startDaemon(Runnable lookup) {
        Thread thread = new Thread(lookup, "matriarch-certificate-names");
        thread.setDaemon(true);
        thread.start();
    }

    private static List<X509Certificate> certificates(KeyStoreFile file, boolean needsKey)
            throws GeneralSecurityException, IOException {
        KeyStore store = StoreContent.load(file, !needsKey);
        List<X509Certificate> found = new ArrayList<>();
        for (String alias : Collections.list(store.aliases())) {
            if ((!needsKey || store.isKeyEntry(alias))
                    && store.getCertificate(alias) instanceof X509Certificate certificate) {
                found.add(certificate);
            }
        }
        return found;
    }
}
