package io.matriarch.cli.provision.directory;

import io.matriarch.cli.provision.directory.Inventory.Rotation;
import io.matriarch.cli.provision.directory.Inventory.Server;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x509.GeneralName;

/** Collects the files from which a lost directory is created again. They come from the hosts, which have no key of an authority. */
public final class RecoveredFiles {
    private final Inventory described;
    private final Map<String, String> files = new HashMap<>();
    private final Map<String, Set<X509Certificate>> trusted = new HashMap<>();
    private Revisions revisions = Revisions.parse(null);

    public RecoveredFiles(Inventory described) {
        this.described = described;
    }

    /** Adds the files of one host. The hosts come in the order of their revisions, oldest first. */
    public void add(String host, Map<String, String> onHost) throws IOException {
        for (String name : HostFiles.CERTIFICATES) {
            String text = onHost.get(name);
            if (text == null) {
                continue;
            }
            files.put("hosts/" + host + "/" + name, text);
            if (name.equals(ClientFiles.TRUST) || name.equals(HostFiles.CLIENT_TRUST)) {
                trusted.computeIfAbsent(
                                name.equals(ClientFiles.TRUST) ? Authority.SERVERS : Authority.CLIENTS,
                                kind -> new LinkedHashSet<>())
                        .addAll(parse(text, name + " on " + host));
            }
        }
        String secrets = onHost.getOrDefault("deployed/" + HostFiles.SECRETS, onHost.get(HostFiles.SECRETS));
        if (secrets != null) {
            files.put(HostFiles.SECRETS, secrets);
        }
        revisions = revisions.withAll(Revisions.parse(onHost.get(Revisions.NAME)));
    }

    /** Creates the directory. With authorities of its own, it is in the first stage of a rotation. */
    public void create(Path root) throws IOException {
        Blueprint blueprint = described.blueprint();
        boolean rotates = blueprint.tls() && !blueprint.companyCa();
        // An interrupted rotation has left two generations on the hosts. All that they trust becomes the old one.
        int generation = trusted.values().stream()
                .flatMap(Set::stream)
                .map(authority -> Authority.generationOf(authority, blueprint))
                .reduce(described.generation(), Math::max);
        Inventory inventory = new Inventory(
                described.format(),
                blueprint,
                described.transport(),
                described.founded(),
                generation,
                rotates ? Rotation.TRUSTED : Rotation.NONE,
                described.servers(),
                described.apps(),
                described.policyRevision());
        for (String kind : blueprint.tls() ? List.of(Authority.SERVERS, Authority.CLIENTS) : List.<String>of()) {
            Set<X509Certificate> certificates = trusted.get(kind);
            if (certificates == null) {
                throw new IOException("no host has the trust store for " + kind
                        + ". Restore ca.pem and client-ca.pem on one of them.");
            }
            try {
                files.put(
                        Authority.files(Path.of(""), kind, inventory).get(0).toString(),
                        PemCertificates.format(List.copyOf(certificates)));
            } catch (GeneralSecurityException e) {
                throw new IOException("cannot store the hosts' authorities: " + e.getMessage(), e);
            }
        }
        files.put(Revisions.NAME, revisions.text());
        EnsembleDirectory.create(root, inventory, files);
    }

    /** Gives {@code directory} the key of a host that did not respond at first, so that clients with the old trust store accept it. */
    public static void keepKey(EnsembleDirectory directory, Server server, Map<String, String> onHost)
            throws IOException {
        String key = onHost.get(HostFiles.KEY);
        if (key != null) {
            PrivateFiles.write(directory.of(server).resolve(HostFiles.KEY), key);
        }
    }

    /** Returns the names in a server's key store that {@code --alt-name} has added. */
    public static List<String> altNames(String keyStore, String host) throws IOException {
        Set<GeneralName> usual = Stream.of(host, "localhost", "127.0.0.1")
                .map(PemCertificates::nameOf)
                .collect(Collectors.toSet());
        try {
            return Objects.requireNonNullElse(
                            parse(keyStore, host).get(0).getSubjectAlternativeNames(), List.<List<?>>of())
                    .stream()
                    .map(entry -> String.valueOf(entry.get(1)))
                    .filter(name -> !usual.contains(PemCertificates.nameOf(name)))
                    .toList();
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot read the certificate of " + host + ": " + e.getMessage(), e);
        }
    }

    /** Returns the value of {@code --valid-for} with which a server's key store was issued, to the hour. */
    public static long validMillis(String keyStore, String host) throws IOException {
        X509Certificate certificate = parse(keyStore, host).get(0);
        Duration validity = Duration.between(
                certificate.getNotBefore().toInstant(),
                CertifiedKey.backdated(certificate.getNotAfter().toInstant()));
        return Duration.ofHours(Math.max(1, validity.plusMinutes(30).toHours())).toMillis();
    }

    private static List<X509Certificate> parse(String text, String source) throws IOException {
        try {
            return PemCertificates.parse(text);
        } catch (GeneralSecurityException e) {
            throw new IOException(source + " has a damaged certificate: " + e.getMessage(), e);
        }
    }
}
