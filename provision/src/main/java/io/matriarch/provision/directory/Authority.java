package io.matriarch.provision.directory;

import io.matriarch.provision.directory.Inventory.Rotation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The certificate authority for servers or for clients. It has two generations during a rotation. After {@code init --from}, the older one
 * has certificates but no key: it is trusted, and cannot issue.
 */
final class Authority {
    static final String SERVERS = "servers";
    static final String CLIENTS = "clients";

    private final List<Path> generations;
    private final Inventory inventory;
    private final boolean renews;

    /** If {@code renews} is set, the authority also replaces certificates that are in order. */
    Authority(Path root, String kind, Inventory inventory, boolean renews) {
        this.inventory = inventory;
        this.renews = renews;
        this.generations = files(root, kind, inventory);
    }

    /** Creates both authorities of one generation, before the inventory refers to them. */
    static void create(Path root, Blueprint blueprint, int generation) throws GeneralSecurityException, IOException {
        for (String kind : List.of(SERVERS, CLIENTS)) {
            Path file = file(root, kind, generation);
            if (!Files.exists(file)) {
                PrivateFiles.write(
                        file,
                        CertifiedKey.authority("Matriarch " + blueprint.id() + " " + kind + " CA " + generation)
                                .pem());
            }
        }
    }

    /** Returns the files of the trusted generations, oldest first. */
    static List<Path> files(Path root, String kind, Inventory inventory) {
        if (inventory.blueprint().companyCa()) {
            return List.of(root.resolve("authority/" + kind + ".pem"));
        }
        Path current = file(root, kind, inventory.generation());
        return inventory.rotation() == Rotation.NONE
                ? List.of(current)
                : List.of(current, file(root, kind, inventory.generation() + 1));
    }

    static Path file(Path root, String kind, int generation) {
        return root.resolve("authority/" + kind + "-" + generation + ".pem");
    }

    /** Returns the generation of this ensemble's authority that has issued {@code certificate}, or 0 if another CA has. */
    static int generationOf(X509Certificate certificate, Blueprint blueprint) {
        Matcher name = Pattern.compile(
                        "CN=Matriarch " + Pattern.quote(blueprint.id()) + " (?:servers|clients) CA (\\d{1,9})")
                .matcher(certificate.getIssuerX500Principal().getName());
        return name.matches() ? Integer.parseInt(name.group(1)) : 0;
    }

    static boolean hasKey(Path file) throws IOException {
        return PrivateFiles.read(file).contains("PRIVATE KEY-----");
    }

    private List<X509Certificate> trusted() throws IOException {
        List<X509Certificate> certificates = new ArrayList<>();
        for (Path generation : generations) {
            certificates.addAll(PemCertificates.read(generation));
        }
        return certificates;
    }

    void writeTrustStore(Path file) throws GeneralSecurityException, IOException {
        PrivateFiles.write(file, PemCertificates.format(trusted()));
    }

    /** Returns whether a present or earlier generation has created {@code key}, which may then be replaced. */
    boolean hasCreated(CertifiedKey key) throws IOException {
        return key.key().getAlgorithm().equals("EC")
                && (generationOf(key.certificate(), inventory.blueprint()) > 0
                        || trusted().stream().anyMatch(key::isSignedBy));
    }

    /** Returns null if there is no such file. Throws if it has a key that must not be replaced. */
    @Nullable
    CertifiedKey readOwn(Path file) throws IOException {
        CertifiedKey key = Files.exists(file) ? CertifiedKey.read(file) : null;
        if (key != null && !hasCreated(key)) {
            throw foreign(file.toString());
        }
        return key;
    }

    static IOException foreign(String file) {
        return new IOException(
                file + " has a key that this ensemble's authorities did not create, and is left unchanged."
                        + " Move it away to get a new key. Certificates from your own CA need 'matriarch init --company-ca'.");
    }

    /**
     * Makes sure that {@code file} has a certificate from the generation that is due. A client has no {@code hosts}.
     *
     * <p>A new certificate starts after {@code revokedUpToSeconds}, and after the one that it replaces, so that a revocation can tell
     * them apart.
     */
    void writeKeyStore(Path file, String name, List<String> hosts, long revokedUpToSeconds)
            throws GeneralSecurityException, IOException {
        boolean isNextDue = inventory.rotation() == Rotation.SERVERS_ISSUED
                || (inventory.rotation() == Rotation.CLIENTS_ISSUED && hosts.isEmpty());
        Path due = generations.get(isNextDue ? 1 : 0);
        CertifiedKey old = readOwn(file);
        if (!hasKey(due) && generations.size() > 1) {
            // The clients may trust only the lost authority, so its certificates stay for as long as they work.
            if (old != null
                    && old.certificate().getNotAfter().toInstant().isAfter(Instant.now())
                    && !(renews && hosts.isEmpty())) {
                return;
            }
            due = generations.get(1);
        }
        CertifiedKey issuer = CertifiedKey.read(due);
        if (renews || old == null || !old.isSignedBy(issuer.certificate()) || !old.isFor(name, hosts)) {
            // A certificate that a clock in the future has issued must not delay its successor.
            long previous =
                    old == null || old.issuedSeconds() >= Instant.now().getEpochSecond() ? -1 : old.issuedSeconds();
            Duration validity = Duration.ofMillis(inventory.blueprint().validMillis());
            PrivateFiles.write(
                    file,
                    issuer.issue(name, hosts, validity, Math.max(revokedUpToSeconds, previous))
                            .pem());
        }
    }
}
