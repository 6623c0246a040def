package io.matriarch.candidate;

import static io.matriarch.harness.await.Await.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.internal.job.ZonedSchedule;
import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.junit.VerifyTier;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A job that waits for its time does no work, and still notices the clock, operators and lost watches. */
@Timeout(90)
@VerifyTier
class IdleJobTest extends TwoSessions {
    private static final Instant NOON = Instant.parse("2020-01-10T12:00:00Z");
    private static final Instant MIDNIGHT = Instant.parse("2020-01-11T00:00:00Z");

    private final List<Instant> runs = new CopyOnWriteArrayList<>();
    private final AtomicInteger clockReads = new AtomicInteger();
    private final AtomicInteger scheduleCalls = new AtomicInteger();
    private volatile Instant now = NOON;
    private ElectionSession session;

    private final class CountingSchedule implements ZonedSchedule {
        @Override
        public Instant next(Instant after) {
            scheduleCalls.incrementAndGet();
            return Schedule.every(Duration.ofDays(1)).next(after);
        }

        @Override
        public ZoneId zone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Schedule withZone(ZoneId other) {
            return this;
        }
    }

    @BeforeEach
    void open() {
        session = ElectionSession.builder(proxy.connectString())
                .recheckInterval(Duration.ofMillis(400))
                .start();
    }

    @AfterEach
    void close() {
        session.close();
    }

    /** Returns when the leader has set its watches. */
    private ScheduledJob startJob() {
        ScheduledJob job = session.job("/job", new CountingSchedule())
                .clock(() -> {
                    clockReads.incrementAndGet();
                    return now;
                })
                .start((due, leadership) -> runs.add(due));
        await().until(() -> server.watchedPaths("/job").containsAll(List.of("/job", "/job/runs")));
        return job;
    }

    /** Waits until the clock has been read twice without a call of the schedule. A leader that polls calls it after each read. */
    private void awaitIdle() {
        await().until(() -> {
            int calls = scheduleCalls.get();
            int reads = clockReads.get();
            await().until(() -> clockReads.get() >= reads + 2);
            return scheduleCalls.get() == calls;
        });
    }

    @Test
    void idleJob_doesNotPlan_andOnlyComparesItsHistoryInARecheck() {
        startJob();
        awaitIdle();
        int calls = scheduleCalls.get();
        List<ClientProxy.Request> requests = new CopyOnWriteArrayList<>();
        proxy.intercept(request -> {
            if (request.text().contains("/job/runs")) {
                requests.add(request);
            }
            return ClientProxy.Cut.NONE;
        });

        await().until(() -> requests.size() >= 3);

        assertThat(requests).extracting(ClientProxy.Request::operation).containsOnly(ZooDefs.OpCode.getData);
        assertThat(scheduleCalls).hasValue(calls);
    }

    @Test
    void clockThatJumpsAhead_startsTheRun() {
        startJob();
        awaitIdle();

        now = MIDNIGHT.plusSeconds(10);

        await().untilAsserted(() -> assertThat(runs).containsExactly(MIDNIGHT));
    }

    @Test
    void clockThatIsSetBack_bringsAnEarlierTime() {
        startJob();
        awaitIdle();
        int calls = scheduleCalls.get();

        now = NOON.minus(Duration.ofDays(3));
        await().until(() -> scheduleCalls.get() > calls);
        Instant earlier = MIDNIGHT.minus(Duration.ofDays(3));
        now = earlier;

        await().untilAsserted(() -> assertThat(runs).containsExactly(earlier));
    }

    @Test
    void requestAfterALostWatch_startsARun() throws Exception {
        ScheduledJob job = startJob();
        awaitIdle();

        server.loseWatches();
        job.runNow();

        await().until(() -> runs.size() == 1);
    }

    @Test
    void historyThatIsOverwritten_isNoticed() throws Exception {
        startJob();
        awaitIdle();
        ZooKeeper operator = server.client();
        try {
            operator.setData("/job/runs", "invalid".getBytes(UTF_8), -1);
        } finally {
            operator.close();
        }

        await().untilAsserted(() -> assertThat(session.problems().toString()).contains("/job/runs"));
    }

    @Test
    void closedJob_releasesItsWatches() {
        ScheduledJob job = startJob();
        awaitIdle();

        job.close();

        await().untilAsserted(() -> assertThat(server.watchedPaths("/job")).isEmpty());
    }
}
