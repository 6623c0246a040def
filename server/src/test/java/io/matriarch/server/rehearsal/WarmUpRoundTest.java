package io.matriarch.server.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.matriarch.harness.await.Await;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.ClientTlsSettings;
import io.matriarch.server.config.KeyStoreFile;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.tls.Certificates;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

@VerifyTier
class WarmUpRoundTest {
    @TempDir
    Path dir;

    private final Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    private final Logger product = (Logger) LoggerFactory.getLogger("io.matriarch");
    private final Level level = product.getLevel();
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    @BeforeEach
    void captureLog() {
        product.setLevel(Level.INFO);
        log.start();
        root.addAppender(log);
    }

    @AfterEach
    void releaseLog() {
        root.detachAppender(log);
        product.setLevel(level);
    }

    private void assertNoTrace() {
        assertThat(log.list)
                .filteredOn(line -> line.getLevel().isGreaterOrEqual(Level.INFO))
                .isEmpty();
        assertThat(LoopbackEnsemble.DATA_DIR).doesNotExist();
        assertThat(Await.isTrueWithin(Duration.ofSeconds(30), () -> Thread.getAllStackTraces().keySet().stream()
                        .noneMatch(thread -> thread.getName().startsWith("matriarch-warm-up-"))))
                .isTrue();
    }

    @Test
    void aRoundSurvivesItsFailoverAndLeavesNoLogFileOrThread() throws Exception {
        WarmUpRound.run(null, () -> true);
        assertNoTrace();
    }

    @Test
    void aRoundUsesTheServersKeysAlthoughTheyNameAnotherHost() throws Exception {
        Certificates certificates = new Certificates(dir);
        KeyStoreFile key = certificates.key("server", "dns:zk1.example.com");
        KeyStoreFile trust = certificates.trusting("trust", key);
        LoopbackEnsemble.Tls tls = LoopbackEnsemble.Tls.like(ServerConfig.builder()
                .dataDir(dir)
                .quorumTls(Certificates.tls(key, trust, true, false))
                .clientTls(ClientTlsSettings.at("127.0.0.1", 0, Certificates.forClients(key, trust, false)))
                .build());
        assertThat(tls.isForClients()).isTrue();
        WarmUpRound.run(tls, () -> true);
        assertNoTrace();
    }

    @Test
    void aRoundEndsWhenTheRealServerStopsServing() throws Exception {
        AtomicInteger checks = new AtomicInteger();
        WarmUpRound.run(null, () -> checks.incrementAndGet() < 2);
        assertThat(checks).hasValue(2);
        assertNoTrace();
    }
}
