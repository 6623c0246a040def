package io.matriarch.provision.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.util.io.pem.PemReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@VerifyTier
class CertificatesTest {
    private static final String SERVER = "hosts/a/server.pem";

    @TempDir
    Path parent;

    private Path file(String name) {
        return parent.resolve("ensemble").resolve(name);
    }

    private void init(String... altNames) throws IOException {
        init(false, altNames);
    }

    private void init(boolean isCompanyCa, String... altNames) throws IOException {
        Blueprint blueprint = new Blueprint(
                "id",
                true,
                1,
                2,
                3,
                4,
                null,
                null,
                List.of(altNames),
                List.of(),
                Map.of(),
                null,
                List.of(),
                isCompanyCa,
                null,
                Duration.ofDays(365).toMillis());
        EnsembleDirectory.create(file(""), Inventory.of(blueprint.withIsolation(), List.of("a")));
    }

    private void provide(CertifiedKey authority, String name, String subject, String... hosts) throws Exception {
        PrivateFiles.write(
                file(name),
                authority.issue(subject, List.of(hosts), Duration.ofDays(1), -1).pem());
    }

    private List<String> problems() throws IOException {
        try (EnsembleDirectory directory = EnsembleDirectory.open(file(""))) {
            return new CompanyCertificates(directory).problems();
        }
    }

    private CertifiedKey initWithCompanyCa() throws Exception {
        init(true);
        CertifiedKey company = CertifiedKey.authority("Company");
        for (String store : List.of("authority/servers.pem", "authority/clients.pem")) {
            PrivateFiles.write(file(store), PemCertificates.format(List.of(company.certificate())));
        }
        provide(company, SERVER, "zk", "a");
        provide(company, "hosts/a/client.pem", "zk");
        provide(company, "admin/client.pem", "ops,O=Example");
        for (String name : List.of("backup/client.pem", "backup/quorum.pem", "admin/quorum.pem")) {
            provide(company, name, "copier,O=Example");
        }
        return company;
    }

    @ParameterizedTest
    @ValueSource(strings = {SERVER, "admin/client.pem", "backup/quorum.pem"})
    void foreignKey_isRefused_andKept(String name) throws Exception {
        init();
        provide(CertifiedKey.authority("Company"), name, "server-1", "a");
        String own = Files.readString(file(name));

        assertThatThrownBy(() -> EnsembleDirectory.open(file(""))).hasMessageContainingAll(name, "--company-ca");
        assertThat(file(name)).hasContent(own);
    }

    @Test
    void foreignKeyOnAHost_isRefused() throws Exception {
        init();
        Certificates certificates = new Certificates(EnsembleDirectory.openToRead(file("")));
        certificates.requireOwnKeys("a", Map.of(HostFiles.KEY, Files.readString(file(SERVER))));
        provide(CertifiedKey.authority("Company"), "other.pem", "server-1", "a");

        assertThatThrownBy(() ->
                        certificates.requireOwnKeys("a", Map.of(HostFiles.KEY, Files.readString(file("other.pem")))))
                .hasMessageContaining("server.pem on a");
    }

    @Test
    void keyOfADeletedGeneration_isReplaced() throws Exception {
        init();
        String first = Files.readString(file(SERVER));
        try (EnsembleDirectory directory = EnsembleDirectory.open(file(""))) {
            for (int stage = 0; stage < 4; stage++) {
                new Certificates(directory).advanceRotation();
            }
        }
        Files.writeString(file(SERVER), first);

        EnsembleDirectory.open(file("")).close();
        assertThat(Files.readString(file(SERVER))).isNotEqualTo(first);
    }

    @Test
    void changedAltNames_reissueTheServersCertificate() throws Exception {
        init("old.example.com");
        Files.writeString(
                file("ensemble.json"), Files.readString(file("ensemble.json")).replace("old.example", "new.example"));

        EnsembleDirectory.open(file("")).close();
        assertThat(PemCertificates.names(CertifiedKey.read(file(SERVER)).certificate()))
                .contains(PemCertificates.nameOf("new.example.com"))
                .doesNotContain(PemCertificates.nameOf("old.example.com"));
    }

    @Test
    void key_hasItsPublicPart() throws Exception {
        CertifiedKey key = CertifiedKey.authority("any");
        try (PemReader pem = new PemReader(new StringReader(key.pem()))) {
            assertThat(ECPrivateKey.getInstance(PrivateKeyInfo.getInstance(
                                            pem.readPemObject().getContent())
                                    .parsePrivateKey())
                            .getPublicKey())
                    .isEqualTo(SubjectPublicKeyInfo.getInstance(
                                    key.certificate().getPublicKey().getEncoded())
                            .getPublicKeyData());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void recoveredDirectory_keepsTheServersKey_andTrustsOldAndNewClients(int stagesBeforeTheLoss) throws Exception {
        init();
        Map<String, String> onHost = new HashMap<>();
        RecoveredFiles recovered;
        try (EnsembleDirectory lost = EnsembleDirectory.open(file(""))) {
            for (int stage = 0; stage < stagesBeforeTheLoss; stage++) {
                new Certificates(lost).advanceRotation();
            }
            recovered = new RecoveredFiles(lost.inventory().withFounded(true));
        }
        for (String name :
                List.of("ca.pem", "client-ca.pem", "server.pem", "client.pem", "revisions", "session-secrets")) {
            onHost.put(name, Files.readString(file("hosts/a/" + name)));
        }
        recovered.add("a", onHost);
        Path root = parent.resolve("new");
        recovered.create(root);
        CertifiedKey oldAdmin = CertifiedKey.read(file("admin/client.pem"));
        CertifiedKey newAdmin = CertifiedKey.read(root.resolve("admin/client.pem"));
        Path trust = root.resolve("hosts/a/client-ca.pem");

        try (EnsembleDirectory directory = EnsembleDirectory.open(root)) {
            new Certificates(directory).advanceRotation();
            assertThat(root.resolve(SERVER)).hasContent(onHost.get("server.pem"));
            assertThat(root.resolve("session-secrets")).hasContent(onHost.get("session-secrets"));
            assertThat(directory.revisions().includes(Revisions.parse(onHost.get("revisions"))))
                    .isTrue();
            assertThat(PemCertificates.read(trust))
                    .anyMatch(oldAdmin::isSignedBy)
                    .anyMatch(newAdmin::isSignedBy);

            new Certificates(directory).advanceRotation();
            new Certificates(directory).advanceRotation();
            assertThat(PemCertificates.read(trust))
                    .noneMatch(oldAdmin::isSignedBy)
                    .anyMatch(newAdmin::isSignedBy);
            assertThat(PemCertificates.read(root.resolve("admin/ca.pem")))
                    .singleElement()
                    .matches(CertifiedKey.read(root.resolve(SERVER))::isSignedBy);
        }
    }

    @Test
    void companyCa_takesTheIdentitiesFromTheSubjects() throws Exception {
        initWithCompanyCa();

        assertThat(problems()).isEmpty();
        assertThat(Files.readString(file("hosts/a/zoo.cfg")))
                .contains("superUser=CN=ops,O=Example", "backupSubjects=CN=copier,O=Example");
    }

    @Test
    void companyCa_namesEachFault() throws Exception {
        CertifiedKey company = initWithCompanyCa();

        provide(company, SERVER, "zk", "b");
        assertThat(problems()).singleElement().asString().contains(SERVER, "lacks the name a");
        provide(company, SERVER, "zk");
        assertThat(problems()).singleElement().asString().contains("lacks the usage serverAuth");
        provide(CertifiedKey.authority("Other"), SERVER, "zk", "a");
        assertThat(problems()).singleElement().asString().contains("no valid chain", "CN=Other");
        PrivateFiles.write(
                file(SERVER),
                company.issue("zk", List.of("a"), Duration.ofMinutes(-1), -1).pem());
        assertThat(problems()).singleElement().asString().contains("expired");
        provide(company, SERVER, "ops,O=Example", "a");
        assertThat(problems()).anyMatch(line -> line.startsWith(SERVER) && line.contains("like admin/client.pem"));
        provide(company, SERVER, "zk", "a");
        provide(company, "admin/client.pem", "ops", "a");
        assertThat(problems()).singleElement().asString().contains("could act as that server");
    }
}
