package io.matriarch.candidate;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The leader of a job or a share has no thread while it waits. */
@Timeout(90)
@VerifyTier
class IdleThreadsTest extends TwoSessions {
    private static final Schedule DAILY = Schedule.every(Duration.ofDays(1));
    private static final Instant MIDNIGHT = Instant.parse("2020-01-11T00:00:00Z");

    /** Names of threads contain the path, so a unique one excludes the threads of other tests. */
    private final String root = "/" + UUID.randomUUID();

    private volatile Instant now = MIDNIGHT.minus(Duration.ofHours(12));

    private void awaitNoThread(String path) {
        await().untilAsserted(() -> assertThat(Thread.getAllStackTraces().keySet())
                .noneMatch(thread -> thread.getName().contains(path)));
    }

    private void awaitIdle(String job) {
        await().until(() -> server.watchedPaths(job).contains(job));
        awaitNoThread(job);
    }

    @Test
    void jobs_haveNoThread_beforeAndAfterTheirRuns() {
        List<Instant> runs = new CopyOnWriteArrayList<>();
        List<ScheduledJob> jobs = new ArrayList<>();
        for (char name = 'a'; name < 'k'; name++) {
            jobs.add(one.job(root + "/" + name, DAILY).clock(() -> now).start((due, leadership) -> runs.add(due)));
        }
        for (char name = 'a'; name < 'k'; name++) {
            awaitIdle(root + "/" + name);
        }

        now = MIDNIGHT;

        await().untilAsserted(() -> assertThat(runs).hasSameSizeAs(jobs).containsOnly(MIDNIGHT));
        awaitNoThread(root);
        assertThat(jobs).allMatch(job -> job.leadership().isPresent());
    }

    @Test
    void idleLeader_handsOverWhenItIsClosed() {
        ScheduledJob first = one.job(root, DAILY).clock(() -> now).start((due, leadership) -> {});
        awaitIdle(root);
        ScheduledJob second = two.job(root, DAILY).clock(() -> now).start((due, leadership) -> {});

        first.close();

        await().until(() -> second.leadership().isPresent());
    }

    @Test
    void run_afterAnIdleTime_inheritsTheContextOfItsSession() throws Exception {
        InheritableThreadLocal<String> local = new InheritableThreadLocal<>();
        ClassLoader loader = new ClassLoader() {};
        List<Object> seen = new CopyOnWriteArrayList<>();
        Thread thread = Thread.currentThread();
        ClassLoader original = thread.getContextClassLoader();
        local.set("tenant");
        thread.setContextClassLoader(loader);
        try (ElectionSession session = ElectionSession.builder(server.address()).start()) {
            session.job(root, DAILY).clock(() -> now).start((due, leadership) -> {
                Thread own = Thread.currentThread();
                seen.addAll(List.of(local.get(), own.getContextClassLoader(), own.isVirtual(), own.isInterrupted()));
            });
            awaitIdle(root);

            now = MIDNIGHT;

            await().untilAsserted(() -> assertThat(seen).containsExactly("tenant", loader, false, false));
        } finally {
            local.remove();
            thread.setContextClassLoader(original);
        }
    }

    @Test
    void planner_hasNoThread_betweenTwoPlans() {
        Shares.Work work = (part, leadership) -> new CountDownLatch(1).await();
        Shares first = one.share(root, List.of("a", "b"), work);
        await().until(() -> first.parts().size() == 2);
        awaitNoThread(root + "/planner");

        Shares second = two.share(root, List.of("a", "b"), work);

        await().until(() -> second.parts().size() == 1);
        awaitNoThread(root + "/planner");
    }
}
