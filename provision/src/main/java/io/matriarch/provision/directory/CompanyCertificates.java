package io.matriarch.provision.directory;

import io.matriarch.keys.internal.CertificateChains;
import io.matriarch.keys.internal.FileLimit;
import io.matriarch.provision.directory.Inventory.Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathBuilder;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertStore;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.jspecify.annotations.Nullable;

/** Checks the files that the user provides for a directory without authorities. It never replaces a key. See docs/reference/deploy.md. */
public final class CompanyCertificates {
    private final EnsembleDirectory directory;
    private final Inventory inventory;

    /**
     * One key store that the user provides.
     *
     * @param kind the trust store that must accept it
     * @param hosts the names that it needs, starting with its own host; empty for a client
     */
    private record Needed(Path file, String kind, String holder, List<String> hosts) {}

    public CompanyCertificates(EnsembleDirectory directory) {
        this.directory = directory;
        this.inventory = directory.inventory();
    }

    /** Returns the subject of a key store, or null if the file is missing or invalid. */
    static @Nullable String subjectIn(Path file) {
        try {
            return PemCertificates.subject(CertifiedKey.read(file).certificate());
        } catch (IOException reportedByTheChecks) {
            return null;
        }
    }

    /** Writes a file that passes as a key store and as a trust store, for a check of the other settings. */
    static void writeStandIn(Path file, String host) throws IOException {
        try {
            CertifiedKey authority = CertifiedKey.authority("check");
            PrivateFiles.write(
                    file,
                    authority
                                    .issue("server", List.of(host), Duration.ofDays(365), -1)
                                    .pem()
                            + PemCertificates.format(List.of(authority.certificate())));
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot create a key: " + e.getMessage(), e);
        }
    }

    /** Returns the value of {@code matriarch.quorum.backupSubjects}. */
    String backupSubjects() {
        String subjects = Stream.of(directory.backup(), directory.admin())
                .map(holder -> subjectIn(holder.resolve(ClientFiles.QUORUM_KEY)))
                .filter(Objects::nonNull)
                .distinct()
                .collect(Collectors.joining(";"));
        return inventory.blueprint().companyCa() && !subjects.isEmpty() ? subjects : "CN=" + ClientFiles.BACKUP;
    }

    /** Returns the applications' names by subject. A key store counts only once {@code app add} has checked it. */
    public Map<String, String> namesBySubject() {
        Map<String, String> names = new TreeMap<>();
        for (App app : inventory.apps()) {
            app.parsedRules().forEach(rule -> names.put(rule.identity().id(), app.name()));
        }
        return names;
    }

    void copyTrustStores(Set<Path> clients) throws IOException {
        PrivateFiles.createDirectories(directory.root().resolve("authority"));
        for (Path client : clients) {
            copyTrustStore(Authority.SERVERS, client.resolve(ClientFiles.TRUST));
        }
        for (Server server : directory.hosted()) {
            copyTrustStore(Authority.CLIENTS, directory.of(server).resolve(HostFiles.CLIENT_TRUST));
        }
    }

    private void copyTrustStore(String kind, Path target) throws IOException {
        if (Files.exists(trustStore(kind))) {
            try {
                new Authority(directory.root(), kind, inventory, false).writeTrustStore(target);
            } catch (GeneralSecurityException e) {
                throw CertifiedKey.damaged(trustStore(kind), e);
            }
        }
    }

    private Path trustStore(String kind) {
        return Authority.files(directory.root(), kind, inventory).get(0);
    }

    /** Throws unless the hosts can be deployed. Once the ensemble has served, backups and applications are not checked. */
    public void requireForDeploy() throws IOException {
        require(inventory.founded() ? essential() : all());
    }

    public void requireForHost(String host) throws IOException {
        require(ofHost(host));
    }

    void requireFor(App app) throws IOException {
        require(List.of(ofApp(app)));
    }

    /** Returns one line for each file that is missing or unusable. */
    public List<String> problems() throws IOException {
        return problems(all());
    }

    /** Formats {@code problems} for the user. */
    public static String describe(List<String> problems) {
        return "these files in the ensemble's directory must come from your CA:\n  " + String.join("\n  ", problems)
                + "\nEach key store is one PEM file with an unencrypted key, its certificate and any intermediate certificates.";
    }

    private void require(List<Needed> files) throws IOException {
        List<String> problems = problems(files);
        if (!problems.isEmpty()) {
            throw new IOException("nothing was changed, because " + describe(problems));
        }
    }

    private List<Needed> essential() {
        List<Needed> files = new ArrayList<>();
        inventory.members().forEach(server -> files.addAll(ofHost(server.host())));
        files.add(new Needed(
                directory.admin().resolve(ClientFiles.KEY), Authority.CLIENTS, ClientFiles.ADMIN, List.of()));
        return files;
    }

    private List<Needed> all() {
        List<Needed> files = essential();
        files.add(new Needed(
                directory.backup().resolve(ClientFiles.KEY), Authority.CLIENTS, ClientFiles.BACKUP, List.of()));
        for (Path holder : List.of(directory.backup(), directory.admin())) {
            files.add(new Needed(
                    holder.resolve(ClientFiles.QUORUM_KEY), Authority.SERVERS, ClientFiles.BACKUP, List.of()));
        }
        inventory.activeApps().forEach(app -> files.add(ofApp(app)));
        return files;
    }

    private List<Needed> ofHost(String host) {
        Path files = directory.of(new Server(0, host, Inventory.Role.JOINING));
        List<String> names = Stream.concat(Stream.of(host), inventory.blueprint().altNames().stream())
                .toList();
        // The local identity has no rights, so it may be the server's own.
        return List.of(
                new Needed(files.resolve(HostFiles.KEY), Authority.SERVERS, ClientFiles.LOCAL, names),
                new Needed(files.resolve(ClientFiles.KEY), Authority.CLIENTS, ClientFiles.LOCAL, List.of()));
    }

    private Needed ofApp(App app) {
        return new Needed(directory.of(app).resolve(ClientFiles.KEY), Authority.CLIENTS, app.name(), List.of());
    }

    private List<String> problems(List<Needed> files) throws IOException {
        List<String> problems = new ArrayList<>();
        if (!inventory.blueprint().companyCa()) {
            return problems;
        }
        for (String kind : List.of(Authority.SERVERS, Authority.CLIENTS)) {
            if (!Files.exists(trustStore(kind))) {
                problems.add(shown(trustStore(kind))
                        + " is missing. It needs the certificates of the CAs that issue to " + kind + ".");
            }
        }
        for (Needed needed : files) {
            String fault;
            try {
                fault = Files.exists(needed.file) ? faultOf(needed) : "is missing";
            } catch (GeneralSecurityException | IOException e) {
                fault = "is invalid (" + e.getMessage() + ")";
            }
            if (fault != null) {
                problems.add(shown(needed.file) + " " + fault + ". It needs "
                        + (needed.hosts.isEmpty()
                                ? "clientAuth"
                                : "serverAuth, clientAuth, the alternative names [" + String.join(", ", needed.hosts)
                                        + "]")
                        + (needed.holder.equals(ClientFiles.LOCAL) ? "" : ", a subject for " + needed.holder + " alone")
                        + ", and a CA in " + shown(trustStore(needed.kind)) + ".");
            }
        }
        return problems;
    }

    private Path shown(Path file) {
        return directory.root().relativize(file);
    }

    private @Nullable String faultOf(Needed needed) throws GeneralSecurityException, IOException {
        CertifiedKey key = CertifiedKey.parse(FileLimit.KEY_STORE.read(needed.file));
        X509Certificate certificate = key.certificate();
        List<String> usages = certificate.getExtendedKeyUsage();
        boolean[] keyUsage = certificate.getKeyUsage();
        Set<GeneralName> names = PemCertificates.names(certificate);
        if (!CertificateChains.matches(key.key(), certificate)) {
            return "has a key that does not match its certificate";
        } else if (certificate.getNotAfter().toInstant().isBefore(Instant.now())) {
            return "expired at " + certificate.getNotAfter().toInstant();
        } else if (certificate.getNotBefore().toInstant().isAfter(Instant.now())) {
            return "is not valid before " + certificate.getNotBefore().toInstant();
        } else if (usages != null && !usages.contains(KeyPurposeId.id_kp_clientAuth.getId())) {
            return "lacks the usage clientAuth";
        } else if (usages != null
                && !needed.hosts.isEmpty()
                && !usages.contains(KeyPurposeId.id_kp_serverAuth.getId())) {
            return "lacks the usage serverAuth";
        } else if (keyUsage != null && !keyUsage[0]) {
            return "lacks the key usage digitalSignature";
        }
        for (String host : needed.hosts) {
            boolean isCovered = !host.equals(needed.hosts.get(0))
                    && names.contains(new GeneralName(GeneralName.dNSName, host.replaceFirst("^[^.]*", "*")));
            if (!isCovered && !names.contains(PemCertificates.nameOf(host))) {
                return "lacks the name " + host;
            }
        }
        if (Files.exists(trustStore(needed.kind)) && !isTrusted(needed.file, certificate, needed.kind)) {
            return "has no valid chain from its issuer "
                    + certificate.getIssuerX500Principal().getName() + " to a trusted CA";
        }
        return conflictOf(needed, certificate, names);
    }

    /** Finds a certificate that would give one holder the rights of another. */
    private @Nullable String conflictOf(Needed needed, X509Certificate certificate, Set<GeneralName> names)
            throws GeneralSecurityException, IOException {
        String subject = PemCertificates.subject(certificate);
        if (subject.isEmpty() && !needed.holder.equals(ClientFiles.LOCAL)) {
            return "has an empty subject";
        }
        for (Needed other : all()) {
            if (!other.holder.equals(needed.holder) && subject.equals(subjectIn(other.file))) {
                return "has the subject " + subject + ", like " + shown(other.file);
            }
        }
        for (App app : inventory.apps()) {
            if (!app.name().equals(needed.holder)
                    && app.parsedRules().stream()
                            .anyMatch(rule -> subject.equals(rule.identity().id()))) {
                return "has the subject " + subject + ", which belongs to " + app.name();
            }
        }
        // With one CA for both sides, only the names keep a client from joining the quorum.
        for (Server server : directory.hosted()) {
            if (!needed.holder.equals(ClientFiles.LOCAL)
                    && !needed.holder.equals(ClientFiles.BACKUP)
                    && (names.contains(PemCertificates.nameOf(server.host()))
                            || List.of(subject.toLowerCase(Locale.ROOT).split(",", -1))
                                    .contains("cn=" + server.host()))
                    && Files.exists(trustStore(Authority.SERVERS))
                    && isTrusted(needed.file, certificate, Authority.SERVERS)) {
                return "names the server " + server.host() + ", so its holder could act as that server";
            }
        }
        return null;
    }

    private boolean isTrusted(Path file, X509Certificate certificate, String kind)
            throws GeneralSecurityException, IOException {
        X509CertSelector target = new X509CertSelector();
        target.setCertificate(certificate);
        PKIXBuilderParameters parameters = new PKIXBuilderParameters(
                PemCertificates.read(trustStore(kind)).stream()
                        .map(anchor -> new TrustAnchor(anchor, null))
                        .collect(Collectors.toSet()),
                target);
        parameters.setRevocationEnabled(false);
        parameters.addCertStore(
                CertStore.getInstance("Collection", new CollectionCertStoreParameters(PemCertificates.read(file))));
        try {
            CertPathBuilder.getInstance("PKIX").build(parameters);
            return true;
        } catch (CertPathBuilderException noChain) {
            return false;
        }
    }
}
