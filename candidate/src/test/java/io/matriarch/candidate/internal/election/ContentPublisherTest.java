package io.matriarch.candidate.internal.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.ApacheServer;
import io.matriarch.candidate.Candidacy;
import io.matriarch.candidate.CandidacyMetrics;
import io.matriarch.candidate.ElectionSession;
import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.junit.VerifyTier;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.ZooDefs;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a member publishes can change, also while its connection is cut or its session ends; on Apache's real server. */
@Timeout(60)
@VerifyTier
class ContentPublisherTest {
    private static final String GROUP = "/groups/g";

    @TempDir
    private Path directory;

    private ApacheServer server;
    private ClientProxy proxy;
    private ElectionSession one;
    private ElectionSession two;
    private final BlockingQueue<List<String>> seen = new LinkedBlockingQueue<>();

    @BeforeEach
    void start() throws Exception {
        server = ApacheServer.start(directory);
        proxy = new ClientProxy(server.port());
        one = ElectionSession.builder(proxy.connectString()).start();
        two = ElectionSession.builder(server.address()).start();
        two.group(GROUP)
                .watch(members -> seen.add(members.stream()
                        .map(member -> new String(member.content(), StandardCharsets.UTF_8))
                        .toList()));
    }

    @AfterEach
    void stop() throws Exception {
        one.close();
        two.close();
        proxy.close();
        server.close();
    }

    private void await(String... contents) throws InterruptedException {
        List<String> next = seen.poll(30, TimeUnit.SECONDS);
        while (!List.of(contents).equals(next)) {
            assertThat(next).isNotNull();
            next = seen.poll(30, TimeUnit.SECONDS);
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void contentThatChanges_isSeenByTheOthers_alsoWhenTheRequestIsLost() throws Exception {
        Candidacy member = one.group(GROUP).join(bytes("a"));
        await("a");
        member.publish(bytes("b"));
        await("b");
        proxy.dropRequest(ZooDefs.OpCode.setData);
        member.publish(bytes("c"));
        await("c");
        assertThat(proxy.isDropPending()).isFalse();
        member.close();
        await();
    }

    @Test
    void contentThatChanged_isThereAgainAfterTheSessionEnded() throws Exception {
        Candidacy member = one.group(GROUP).join(bytes("a"));
        await("a");
        member.publish(bytes("b"));
        await("b");
        BlockingQueue<Long> owners = new LinkedBlockingQueue<>();
        two.group(GROUP).watch(members -> members.forEach(one -> owners.add(one.sessionId())));
        Long owner = owners.poll(30, TimeUnit.SECONDS);
        assertThat(owner).isNotNull();
        server.expire(owner);
        await();
        await("b");
        member.close();
    }

    @Test
    void meters_reportWhetherACandidateLeads() throws Exception {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        Candidacy candidacy = one.candidacy("/race").start();
        new CandidacyMetrics(candidacy).bindTo(registry);
        assertThat(candidacy.awaitLeadership(Duration.ofSeconds(30))).isPresent();
        assertThat(registry.get("matriarch.candidacy.leading")
                        .tag("path", "/race")
                        .gauge()
                        .value())
                .isEqualTo(1);
        assertThat(registry.get("matriarch.candidacy.lease").gauge().value()).isPositive();
        candidacy.close();
        assertThat(registry.get("matriarch.candidacy.leading").gauge().value()).isZero();
    }
}
