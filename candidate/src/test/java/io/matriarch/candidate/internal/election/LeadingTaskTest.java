package io.matriarch.candidate.internal.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.ApacheServer;
import io.matriarch.candidate.Candidacy;
import io.matriarch.candidate.CandidacyBuilder;
import io.matriarch.candidate.ElectionSession;
import io.matriarch.junit.VerifyTier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Work that runs while a candidate leads, and candidates that stand only while they are well, on Apache's real server. */
@Timeout(120)
@VerifyTier
class LeadingTaskTest {
    private static final String RACE = "/race";
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @TempDir
    private Path directory;

    private ApacheServer server;
    private ElectionSession one;
    private ElectionSession two;
    private final BlockingQueue<String> output = new LinkedBlockingQueue<>();

    @BeforeEach
    void start() throws Exception {
        server = ApacheServer.start(directory);
        one = ElectionSession.builder(server.address()).start();
        two = ElectionSession.builder(server.address()).start();
    }

    @AfterEach
    void stop() {
        one.close();
        two.close();
        server.close();
    }

    private String next() throws InterruptedException {
        return output.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    /** Says that it leads, and that it ends once it was interrupted and a little later. */
    private CandidacyBuilder.Task until(String name) {
        return leadership -> {
            output.add(name + " leads");
            try {
                new CountDownLatch(1).await();
            } finally {
                output.add(name + " ends");
            }
        };
    }

    @Test
    void task_endsBeforeTheNextOneBegins() throws Exception {
        Candidacy first = one.candidacy(RACE).whileLeading(until("one")).start();
        assertThat(next()).isEqualTo("one leads");
        Candidacy second = two.candidacy(RACE).whileLeading(until("two")).start();
        first.close();
        assertThat(next()).isEqualTo("one ends");
        assertThat(next()).isEqualTo("two leads");
        second.close();
        assertThat(next()).isEqualTo("two ends");
    }

    @Test
    void taskThatReturnsOrFails_letsTheNextLead() throws Exception {
        Candidacy first = one.candidacy(RACE)
                .whileLeading(leadership -> output.add("one leads"))
                .start();
        assertThat(next()).isEqualTo("one leads");
        Candidacy second = two.candidacy(RACE)
                .whileLeading(leadership -> {
                    output.add("two leads");
                    throw new IllegalStateException("this is thrown on purpose");
                })
                .start();
        assertThat(next()).isNotNull();
        String third = next();
        assertThat(third + next()).contains("one leads");
        second.close();
        first.close();
    }

    @Test
    void unhealthyCandidate_stepsDown_andRejoinsWhenHealthy() throws Exception {
        AtomicBoolean isHealthy = new AtomicBoolean();
        Candidacy unhealthy = one.candidacy(RACE)
                .healthy(isHealthy::get, Duration.ofMillis(50))
                .whileLeading(until("sick"))
                .start();
        Candidacy standby = two.candidacy(RACE).whileLeading(until("well")).start();
        assertThat(next()).isEqualTo("well leads");
        isHealthy.set(true);
        standby.close();
        assertThat(next()).isEqualTo("well ends");
        assertThat(next()).isEqualTo("sick leads");
        isHealthy.set(false);
        assertThat(next()).isEqualTo("sick ends");
        unhealthy.close();
    }
}
