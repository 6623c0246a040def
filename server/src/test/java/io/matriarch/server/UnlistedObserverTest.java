package io.matriarch.server;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.tls.Extension;
import io.matriarch.harness.tls.TestIdentity;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.ServerConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An observer that the voter does not list, and whose certificate has only a DNS name. */
@Timeout(90)
@VerifyTier
class UnlistedObserverTest {
    @TempDir
    Path dir;

    private final TestIdentity ca = TestIdentity.root("ca");
    private final String voterLine = "server.1=127.0.0.1:%d:%d".formatted(FreePorts.next(), FreePorts.next());
    private final List<String> log = new CopyOnWriteArrayList<>();

    @Test
    void itJoinsIfItsSubjectIsAllowed() throws Exception {
        try (MatriarchServer voter = start(1, "ip:127.0.0.1", "matriarch.quorum.allowedSubjects=CN=zk4");
                MatriarchServer observer = startObserver()) {
            assertThat(List.of(voter, observer)).allMatch(UnlistedObserverTest::serves);
        }
    }

    @Test
    void otherwiseTheVoterNamesTheSettingsThatAdmitOnlyThisCertificate() throws Exception {
        try (MatriarchServer voter = start(1, "ip:127.0.0.1", "");
                MatriarchServer observer = startObserver()) {
            await().until(() -> log.stream().anyMatch(line -> line.contains("matches neither")));

            assertThat(log)
                    .filteredOn(line -> line.contains("matches neither"))
                    .first()
                    .asString()
                    .contains("CN=zk4", "allowedSubjects", "backupSubjects", "allowReverseDnsLookup")
                    .doesNotContain("clientHostnameVerification");
            assertThat(serves(voter)).isTrue();
            assertThat(observer.awaitServing(Duration.ZERO)).isFalse();
        }
    }

    private static boolean serves(MatriarchServer server) {
        try {
            return server.awaitServing(Duration.ofSeconds(30));
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private MatriarchServer startObserver() throws Exception {
        String ownLine = "server.4=localhost:%d:%d:observer".formatted(FreePorts.next(), FreePorts.next());
        return start(4, "dns:localhost", ownLine + "\npeerType=observer");
    }

    private MatriarchServer start(int id, String names, String settings) throws Exception {
        Path data = Files.createDirectories(dir.resolve("data" + id));
        Files.writeString(data.resolve("myid"), Integer.toString(id));
        TestIdentity own = ca.issue("zk" + id, 100, Extension.alternativeNames(names));
        List<String> lines = List.of(
                "standaloneEnabled=false\ninitLimit=10\nsyncLimit=10\nforceSync=no\nadmin.enableServer=false",
                "clientPort=0\nclientPortAddress=127.0.0.1\nsslQuorum=true",
                "dataDir=" + data,
                "ssl.quorum.keyStore.location=" + Files.writeString(dir.resolve(id + ".pem"), own.pem()),
                "ssl.quorum.trustStore.location=" + Files.writeString(dir.resolve(id + "-ca.pem"), ca.certificatePem()),
                voterLine,
                settings);
        ServerConfig config = ServerConfig.load(Files.write(dir.resolve(id + ".cfg"), lines));
        return MatriarchServer.start(config, event -> log.add(event.sentence()));
    }
}
