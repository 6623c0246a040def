package io.matriarch.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.HeldLock;
import io.matriarch.junit.VerifyTier;
import io.matriarch.testkit.network.Link;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.LockAssert;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.provider.inmemory.InMemoryLockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.annotation.Scheduled;

/** Runs each row of the manual's migration table with ShedLock and with its replacement. */
@Tag("shedlock")
@VerifyTier
class ShedLockMigrationTest extends ApplicationFixture {
    private final LockProvider locks = new InMemoryLockProvider();

    @EnableSchedulerLock(defaultLockAtMostFor = "1h")
    static class ShedLock {}

    abstract static class Task {
        @Autowired
        Journal journal;
    }

    private ConfigurableApplicationContext runShedLock(Class<?> task) {
        return run(withoutServers(ShedLock.class, task)
                .initializers(context -> context.getBeanFactory().registerSingleton("locks", locks)));
    }

    private ConfigurableApplicationContext runEither(Class<?> task) {
        return task.getSimpleName().startsWith("Shed") ? runShedLock(task) : run(application(task));
    }

    private List<String> entries(String prefix) {
        return journal.entries().stream()
                .filter(entry -> entry.startsWith(prefix))
                .map(entry -> entry.substring(prefix.length()))
                .toList();
    }

    static class ShedCron extends Task {
        @Scheduled(cron = "* * * * * *")
        @SchedulerLock(name = "cron", lockAtLeastFor = "500ms")
        public void run() {
            journal.add("ShedLock " + Instant.now().truncatedTo(ChronoUnit.SECONDS));
        }
    }

    static class Cron extends Task {
        @ScheduledOnce(name = "cron", cron = "* * * * * *")
        public void run(Instant due) {
            journal.add("Matriarch " + due);
            journal.add("token " + CurrentLeadership.get().fencingToken());
        }
    }

    /** Also the row for {@code lockAtLeastFor}: no time runs twice, although each run is short. */
    @Test
    void cron_runsEveryTimeThatShedLockRuns_whenTheLeadingHostIsLost() {
        Link firstHost = ensemble.server(1).clientLink();
        run(application(Cron.class).properties("matriarch.candidate.session-timeout=3s"));
        eventually(() -> assertThat(entries("token ")).isNotEmpty());
        run(application(Cron.class).properties("matriarch.candidate.servers=" + directAddress()));
        ConfigurableApplicationContext shedFirst = runShedLock(ShedCron.class);
        ConfigurableApplicationContext shedSecond = runShedLock(ShedCron.class);
        int runs = entries("token ").size();
        eventually(() -> assertThat(entries("token ")).hasSizeGreaterThan(runs));

        firstHost.silence();
        shedFirst.close();
        List<String> formerTokens = entries("token ");
        eventually(() -> assertThat(entries("token ")).anyMatch(token -> !formerTokens.contains(token)));
        shedSecond.close();
        eventually(() -> assertThat(entries("Matriarch ")).containsAll(entries("ShedLock ")));
        assertThat(entries("ShedLock ")).isNotEmpty();
        assertThat(entries("Matriarch ")).doesNotHaveDuplicates();
    }

    /** Bypasses the link that a test silences. */
    private static String directAddress() {
        return "127.0.0.1:" + ensemble.server(1).server().orElseThrow().clientPort();
    }

    static class ShedDelay extends Task {
        @Scheduled(fixedDelayString = "24h")
        @SchedulerLock(name = "purge")
        public void run() {
            journal.add("run");
        }
    }

    static class Delay extends Task {
        @Scheduled(fixedDelayString = "24h")
        @LeaderOnly("purge")
        public void run() {
            journal.add("run");
        }
    }

    static class ShedRate extends Task {
        @Scheduled(fixedRateString = "24h")
        @SchedulerLock(name = "purge")
        public void run() {
            journal.add("run");
        }
    }

    static class Rate extends Task {
        @Scheduled(fixedRateString = "24h")
        @LeaderOnly("purge")
        public void run() {
            journal.add("run");
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {ShedDelay.class, Delay.class, ShedRate.class, Rate.class})
    void fixedDelayAndRate_runOncePerDeployment_withAndWithoutOverlap(Class<?> task) {
        ConfigurableApplicationContext first = runEither(task);
        eventually(() -> assertThat(journal.entries()).hasSize(1));
        first.close();
        ConfigurableApplicationContext second = runEither(task);
        eventually(() -> assertThat(journal.entries()).hasSize(2));
        ConfigurableApplicationContext third = runEither(task);
        second.close();
        eventually(() -> assertThat(journal.entries()).hasSize(3));
        third.close();
        assertThat(journal.entries()).hasSize(3);
    }

    static class ShedThrottled extends Task {
        @Scheduled(fixedDelay = 20)
        @SchedulerLock(name = "throttled", lockAtLeastFor = "300ms")
        public void run() {
            journal.add("ShedLock " + Instant.now());
        }
    }

    static class Throttled extends Task {
        @ScheduledOnce(name = "throttled", every = "300ms")
        public void run(Instant due) {
            journal.add("Matriarch " + due);
        }
    }

    @Test
    void every_runsInEachPeriodInWhichLockAtLeastForAllowsARun() {
        run(application(Throttled.class));
        run(application(Throttled.class));
        eventually(() -> assertThat(entries("Matriarch ")).isNotEmpty());
        List<ConfigurableApplicationContext> shed =
                List.of(runShedLock(ShedThrottled.class), runShedLock(ShedThrottled.class));
        eventually(() -> assertThat(entries("ShedLock ")).hasSizeGreaterThan(3));
        shed.forEach(ConfigurableApplicationContext::close);
        List<String> periods = entries("ShedLock ").stream()
                .map(time -> Instant.ofEpochMilli(Instant.parse(time).toEpochMilli() / 300 * 300)
                        .toString())
                .toList();
        eventually(() -> assertThat(entries("Matriarch ")).containsAll(periods));
        assertThat(entries("Matriarch ")).doesNotHaveDuplicates();
    }

    static class ShedHangs extends Task {
        @Scheduled(fixedDelay = 20)
        @SchedulerLock(name = "hangs", lockAtMostFor = "200ms")
        public void run() {
            journal.add("ShedLock started");
            journal.hang();
        }
    }

    static class Hangs extends Task {
        @ScheduledOnce(name = "hangs", every = "20ms")
        public void run() {
            journal.add("Matriarch started");
            journal.hang();
        }
    }

    @Test
    void lockAtMostFor_isReplacedByTheSession() {
        run(application(Hangs.class).properties("matriarch.candidate.session-timeout=3s"));
        journal.await("Matriarch started");
        run(application(Hangs.class).properties("matriarch.candidate.servers=" + directAddress()));
        runShedLock(ShedHangs.class);
        runShedLock(ShedHangs.class);
        eventually(() -> assertThat(entries("ShedLock ")).as("overlapping runs").hasSize(2));
        assertThat(entries("Matriarch ")).as("while the instance lives").hasSize(1);

        ensemble.server(1).clientLink().silence();
        eventually(() -> assertThat(entries("Matriarch ")).hasSize(2));
    }

    static class Asserting {
        @SchedulerLock(name = "asserting")
        public void locked() {
            LockAssert.assertLocked();
        }

        public void bypassed() {
            locked();
        }
    }

    static class Current {
        @LeaderOnly
        public Optional<Long> locked() {
            return Optional.of(CurrentLeadership.get().fencingToken());
        }

        public Optional<Long> unguarded() {
            return Optional.of(CurrentLeadership.get().fencingToken());
        }
    }

    @Test
    void currentLeadership_throwsWhereAssertLockedThrows() throws Exception {
        Asserting shed = runShedLock(Asserting.class).getBean(Asserting.class);
        shed.locked();
        assertThatThrownBy(shed::bypassed).isInstanceOf(IllegalStateException.class);
        Current current = runLeader(application(Current.class)).getBean(Current.class);
        assertThat(current.locked()).isPresent();
        assertThatThrownBy(current::unguarded).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void tryAcquire_runsAndSkipsWhatLockingTaskExecutorDoes() {
        BiConsumer<String, Runnable> shed = (name, task) -> new DefaultLockingTaskExecutor(locks)
                .executeWithLock(task, new LockConfiguration(Instant.now(), name, Duration.ofHours(1), Duration.ZERO));
        ElectionSession session = run(application()).getBean(ElectionSession.class);
        BiConsumer<String, Runnable> replacement = (name, task) -> {
            try {
                Optional<HeldLock> lock = session.lock(path + "-" + name).tryAcquire(Duration.ZERO);
                lock.ifPresent(held -> {
                    try (held) {
                        task.run();
                    }
                });
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        };
        for (BiConsumer<String, Runnable> executor : List.of(shed, replacement)) {
            executor.accept("export", () -> {
                journal.add("free");
                CompletableFuture<Void> other = inThread(() -> executor.accept("export", () -> journal.add("held")));
                other.join();
            });
            executor.accept("export", () -> journal.add("released"));
        }
        assertThat(journal.entries()).containsExactly("free", "released", "free", "released");
    }
}
