package io.matriarch.provision.directory;

import io.matriarch.provision.directory.Inventory.Server;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Issues and lists the certificates of an {@link EnsembleDirectory} with TLS. */
public final class Certificates {
    private static final long NOT_REVOKED = -1;

    private final EnsembleDirectory directory;

    public Certificates(EnsembleDirectory directory) {
        this.directory = directory;
    }

    /** Replaces every key and certificate, except those of the authorities and of revoked names. */
    public void renew() throws IOException {
        write(true);
        directory.save(directory.inventory()); // derives the new revision
    }

    void renew(App app) throws IOException {
        try {
            new Authority(directory.root(), Authority.CLIENTS, directory.inventory(), true)
                    .writeKeyStore(
                            directory.of(app).resolve(ClientFiles.KEY),
                            app.name(),
                            List.of(),
                            app.revokedUpToSeconds());
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot issue a certificate: " + e.getMessage(), e);
        }
    }

    /** Returns whether the directory is in the rotation that {@code init --from} has started. */
    public boolean lacksOldAuthority() throws IOException {
        return directory.inventory().rotation() != Inventory.Rotation.NONE
                && !Authority.hasKey(Authority.file(
                        directory.root(),
                        Authority.SERVERS,
                        directory.inventory().generation()));
    }

    /** Throws if one of a host's {@code files} has a key that this directory must not replace. */
    public void requireOwnKeys(String host, Map<String, String> files) throws IOException {
        Blueprint blueprint = directory.inventory().blueprint();
        if (!blueprint.tls() || blueprint.companyCa()) {
            return;
        }
        for (String name : List.of(HostFiles.KEY, ClientFiles.KEY)) {
            CertifiedKey key;
            try {
                key = CertifiedKey.parse(files.getOrDefault(name, "").getBytes(StandardCharsets.UTF_8));
            } catch (GeneralSecurityException | IOException missingOrDamaged) {
                continue;
            }
            String kind = name.equals(HostFiles.KEY) ? Authority.SERVERS : Authority.CLIENTS;
            if (!new Authority(directory.root(), kind, directory.inventory(), false).hasCreated(key)) {
                throw Authority.foreign(blueprint.configDirOn(host) + "/" + name + " on " + host);
            }
        }
    }

    void createAuthorities(int generation) throws IOException {
        try {
            Authority.create(directory.root(), directory.inventory().blueprint(), generation);
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot create a certificate authority: " + e.getMessage(), e);
        }
    }

    /** Writes the files of the next stage of a rotation. */
    public void advanceRotation() throws IOException {
        if (directory.inventory().rotation() == Inventory.Rotation.NONE) {
            createAuthorities(directory.inventory().generation() + 1);
        }
        directory.save(directory.inventory().rotated());
    }

    void write(boolean renews) throws IOException {
        Inventory inventory = directory.inventory();
        if (inventory.blueprint().companyCa()) {
            new CompanyCertificates(directory).copyTrustStores(clientNames().keySet());
            return;
        }
        Authority servers = new Authority(directory.root(), Authority.SERVERS, inventory, renews);
        Authority clients = new Authority(directory.root(), Authority.CLIENTS, inventory, renews);
        try {
            for (Map.Entry<Path, String> client : clientNames().entrySet()) {
                // The trust store comes first, so that a new certificate proves that its holder trusts the new servers.
                servers.writeTrustStore(client.getKey().resolve(ClientFiles.TRUST));
                clients.writeKeyStore(
                        client.getKey().resolve(ClientFiles.KEY),
                        client.getValue(),
                        List.of(),
                        inventory
                                .app(client.getValue())
                                .map(App::revokedUpToSeconds)
                                .orElse(NOT_REVOKED));
            }
            for (Path file : observerFiles()) {
                servers.writeKeyStore(file, ClientFiles.BACKUP, List.of(), NOT_REVOKED);
            }
            for (Server server : directory.hosted()) {
                List<String> names = new ArrayList<>(List.of(server.host(), "localhost", "127.0.0.1"));
                names.addAll(inventory.blueprint().altNames());
                clients.writeTrustStore(directory.of(server).resolve(HostFiles.CLIENT_TRUST));
                servers.writeKeyStore(
                        directory.of(server).resolve(HostFiles.KEY), "server-" + server.id(), names, NOT_REVOKED);
            }
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot issue a certificate: " + e.getMessage(), e);
        }
        for (String kind : List.of(Authority.SERVERS, Authority.CLIENTS)) {
            Path former = Authority.file(directory.root(), kind, inventory.generation() - 1);
            if (Files.exists(former)
                    && (!Authority.hasKey(former)
                            || Authority.generationOf(
                                            PemCertificates.read(former).get(0), inventory.blueprint())
                                    > 0)) {
                Files.delete(former);
            }
        }
    }

    private Map<Path, String> clientNames() {
        Map<Path, String> names = new LinkedHashMap<>();
        names.put(directory.admin(), ClientFiles.ADMIN);
        names.put(directory.backup(), ClientFiles.BACKUP);
        for (App app : directory.inventory().activeApps()) {
            names.put(directory.of(app), app.name());
        }
        directory.hosted().forEach(server -> names.put(directory.of(server), ClientFiles.LOCAL));
        return names;
    }

    private List<Path> observerFiles() {
        return List.of(
                directory.admin().resolve(ClientFiles.QUORUM_KEY),
                directory.backup().resolve(ClientFiles.QUORUM_KEY));
    }

    public IssuedCertificate of(Server server) throws IOException {
        return IssuedCertificate.read(directory.of(server).resolve(HostFiles.KEY));
    }

    public List<IssuedCertificate> ofClients() throws IOException {
        return read(Stream.concat(
                        clientNames().keySet().stream().map(client -> client.resolve(ClientFiles.KEY)),
                        observerFiles().stream())
                .filter(Files::exists)
                .toList());
    }

    public List<IssuedCertificate> serverAuthorities() throws IOException {
        return authorities(Authority.SERVERS);
    }

    public List<IssuedCertificate> clientAuthorities() throws IOException {
        return authorities(Authority.CLIENTS);
    }

    private List<IssuedCertificate> authorities(String kind) throws IOException {
        List<IssuedCertificate> certificates = new ArrayList<>();
        for (Path file : Authority.files(directory.root(), kind, directory.inventory())) {
            for (X509Certificate certificate : PemCertificates.read(file)) {
                certificates.add(IssuedCertificate.of(file, certificate));
            }
        }
        return certificates;
    }

    private static List<IssuedCertificate> read(List<Path> files) throws IOException {
        List<IssuedCertificate> certificates = new ArrayList<>();
        for (Path file : files) {
            certificates.add(IssuedCertificate.read(file));
        }
        return certificates;
    }
}
