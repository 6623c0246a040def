package io.matriarch.cli.elect;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.Candidacy;
import io.matriarch.candidate.CandidacyEvent;
import io.matriarch.candidate.ElectionSession;
import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.junit.VerifyTier;
import io.matriarch.testkit.TestEnsemble;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** One death wakes one candidate, and costs as many requests among a thousand as among ten (CLIENT-20.1, step 3). */
@Timeout(180)
@VerifyTier
class HerdTest {
    /** A long timeout, so that the second candidate's confirmations are rare. */
    private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(60);

    private static final int SESSIONS = 10;

    private final BlockingQueue<CandidacyEvent> told = new LinkedBlockingQueue<>();
    private final AtomicInteger requests = new AtomicInteger();

    @Test
    void deathAmongAThousand_wakesOne_andCostsNoMoreThanAmongTen() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(1);
                ClientProxy proxy = new ClientProxy(ensemble.server(1).clientPort(), this::count)) {
            long amongTen = costOfADeath(ensemble, proxy, "/ten", 10);
            long amongAThousand = costOfADeath(ensemble, proxy, "/thousand", 1000);
            // The delete, one list, a read of the new predecessor, and the removal of watches.
            assertThat(amongTen).isBetween(3L, 6L);
            assertThat(amongAThousand).isBetween(3L, 6L);
        }
    }

    /** Leaves out the requests that only time causes: pings, confirmations and the waiting candidates' rechecks. */
    private ClientProxy.Cut count(ClientProxy.Request request) {
        if (!List.of(OpCode.ping, OpCode.multi, OpCode.exists).contains(request.operation())) {
            requests.incrementAndGet();
        }
        return ClientProxy.Cut.NONE;
    }

    private long costOfADeath(TestEnsemble ensemble, ClientProxy proxy, String path, int count) throws Exception {
        List<ElectionSession> sessions = new ArrayList<>();
        List<Candidacy> candidates = new ArrayList<>();
        // The leader's own look for other libraries' znodes is limited by time, and bypasses the proxy.
        try (Candidacy leader = Candidacy.builder(ensemble.connectString(), path)
                .sessionTimeout(SESSION_TIMEOUT)
                .start()) {
            assertThat(leader.awaitLeadership(SESSION_TIMEOUT)).isPresent();
            for (int i = 0; i < SESSIONS; i++) {
                sessions.add(ElectionSession.builder(proxy.connectString())
                        .sessionTimeout(SESSION_TIMEOUT)
                        .start());
            }
            for (int i = 0; i < count; i++) {
                candidates.add(sessions.get(i % SESSIONS)
                        .candidacy(path)
                        .listener(this::told)
                        .start());
                next(CandidacyEvent.Waiting.class);
            }
            told.clear();
            long before = requests.get();
            candidates.get(count / 2).close();
            assertThat(next(CandidacyEvent.Waiting.class)).isNotNull();
            long cost = requests.get() - before;
            assertThat(told).as("nobody else was woken").noneMatch(CandidacyEvent.Waiting.class::isInstance);
            return cost;
        } finally {
            sessions.forEach(ElectionSession::close);
            told.clear();
        }
    }

    private void told(CandidacyEvent event) {
        told.add(event);
    }

    private CandidacyEvent next(Class<? extends CandidacyEvent> type) throws InterruptedException {
        while (true) {
            CandidacyEvent event = told.poll(60, TimeUnit.SECONDS);
            assertThat(event).as("an event of type %s", type.getSimpleName()).isNotNull();
            if (type.isInstance(event)) {
                return event;
            }
        }
    }
}
