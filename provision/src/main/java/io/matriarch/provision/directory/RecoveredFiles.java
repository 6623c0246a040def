package io.matriarch.provision.directory;

import io.matriarch.provision.directory.Inventory.Rotation;
import io.matriarch.provision.directory.Inventory.Server;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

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

    private static List<X509Certificate> parse(String text, String source) throws IOException {
        try {
            return PemCertificates.parse(text);
        } catch (GeneralSecurityException e) {
            throw new IOException(source + " has a damaged certificate: " + e.getMessage(), e);
        }
    }
}
