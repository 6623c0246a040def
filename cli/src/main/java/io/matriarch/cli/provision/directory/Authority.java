package io.matriarch.cli.provision.directory;

import io.matriarch.cli.provision.directory.Inventory.Rotation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** The certificate authority for servers or for clients. It has two generations during a rotation. */
final class Authority {
    static final String SERVERS = "servers";
    static final String CLIENTS = "clients";

    private final List<CertifiedKey> generations = new ArrayList<>();
    private final Inventory inventory;
    private final boolean renews;

    /** If {@code renews} is set, the authority also replaces certificates that are in order. */
    Authority(Path root, String kind, Inventory inventory, boolean renews) throws IOException {
        this.inventory = inventory;
        this.renews = renews;
        for (Path file : files(root, kind, inventory)) {
            generations.add(CertifiedKey.read(file));
        }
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
        Path current = file(root, kind, inventory.generation());
        return inventory.rotation() == Rotation.NONE
                ? List.of(current)
                : List.of(current, file(root, kind, inventory.generation() + 1));
    }

    static Path file(Path root, String kind, int generation) {
        return root.resolve("authority/" + kind + "-" + generation + ".pem");
    }

    void writeTrustStore(Path file) throws GeneralSecurityException, IOException {
        StringBuilder text = new StringBuilder();
        for (CertifiedKey generation : generations) {
            text.append(generation.certificatePem());
        }
        PrivateFiles.write(file, text.toString());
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
        CertifiedKey issuer = generations.get(isNextDue ? 1 : 0);
        CertifiedKey old = Files.exists(file) ? CertifiedKey.read(file) : null;
        if (renews || old == null || !issuer.hasIssued(old, name)) {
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
