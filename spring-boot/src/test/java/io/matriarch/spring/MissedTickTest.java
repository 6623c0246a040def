package io.matriarch.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.Candidacy;
import io.matriarch.junit.VerifyTier;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskHolder;

/** Tests how a new leader makes up for the {@code @Scheduled} calls that it skipped. */
@VerifyTier
class MissedTickTest extends ApplicationFixture {
    private static double skippedCalls(ConfigurableApplicationContext context) {
        return context.getBean(MeterRegistry.class)
                .get("matriarch.candidacy.calls")
                .tag("outcome", "skipped")
                .functionCounter()
                .count();
    }

    private void drainScheduler(ConfigurableApplicationContext context) {
        Future<?> _ = context.getBean(TaskScheduler.class)
                .scheduleWithFixedDelay(() -> journal.add("drained"), Duration.ofDays(1));
        journal.await("drained");
    }

    static class Timers {
        @Autowired
        Journal journal;

        @LeaderOnly(returnIfSkipped = true)
        @Scheduled(fixedDelayString = "24h", initialDelayString = "24h")
        void delay() {
            journal.add("delay on " + Thread.currentThread().getName());
        }

        @LeaderOnly
        @Scheduled(cron = "@yearly")
        void cron() {
            journal.add("cron");
        }
    }

    @Test
    void severalSkippedCalls_becomeOneCallOnTheScheduler_exceptForCron() throws Exception {
        Candidacy rival = rival(path);
        journal.await("rival leads");
        ConfigurableApplicationContext context = run(application(Timers.class));
        tick(context);
        tick(context);
        assertThat(skippedCalls(context)).isEqualTo(4);
        rival.close();
        journal.await("delay on scheduling-1");
        drainScheduler(context);
        assertThat(journal.entries()).containsExactly("rival leads", "delay on scheduling-1", "drained");
    }

    static class Pools {
        @Bean
        ScheduledExecutorService taskScheduler() {
            return Executors.newScheduledThreadPool(1);
        }

        @Bean
        ScheduledExecutorService slow() {
            return Executors.newScheduledThreadPool(2, task -> new Thread(task, "slow"));
        }
    }

    static class Slow {
        @Autowired
        Journal journal;

        @LeaderOnly
        @Scheduled(fixedDelayString = "24h", initialDelayString = "24h", scheduler = "slow")
        void work() {
            journal.add("work on " + Thread.currentThread().getName());
            if (Thread.currentThread().getName().equals("slow")) {
                journal.hang();
            }
        }
    }

    @Test
    void lateCall_usesTheNamedScheduler_andExcludesTheTimerButNotOtherCallers() {
        Candidacy rival = rival(path);
        journal.await("rival leads");
        ConfigurableApplicationContext context = run(application(Pools.class, Slow.class));
        tick(context);
        rival.close();
        journal.await("work on slow");
        tick(context);
        assertThat(journal.entries()).hasSize(2);
        context.getBean(Slow.class).work();
        assertThat(journal.entries()).hasSize(3);

        journal.release();
        eventually(() -> {
            tick(context);
            assertThat(journal.entries()).hasSize(4);
        });
    }

    static class AsyncTimer {
        @Autowired
        Journal journal;

        @Async
        @LeaderOnly
        @Scheduled(fixedRateString = "24h")
        void work() {
            journal.add(CurrentLeadership.get().isCurrent() + " on "
                    + Thread.currentThread().getName());
        }
    }

    @Test
    void lateCallOfAnAsyncMethod_isGuardedOnTheWorker() {
        Candidacy rival = rival(path);
        journal.await("rival leads");
        ConfigurableApplicationContext context = run(application(Workers.class, AsyncTimer.class));
        Workers.awaitCompleted(context, 1);
        rival.close();
        eventually(() -> assertThat(journal.entries()).containsExactly("rival leads", "true on worker"));
    }

    static class Caller {
        @Autowired
        Timers timers;

        @Scheduled(cron = "@yearly")
        void delay() {
            timers.delay();
        }
    }

    /** Shows that late calls are being made. */
    static class Last {
        @Autowired
        Journal journal;

        @LeaderOnly
        @Scheduled(fixedDelayString = "24h", initialDelayString = "24h")
        void work() {
            journal.add("last");
        }
    }

    private static ScheduledTask task(ConfigurableApplicationContext context, String method) {
        return context.getBean(ScheduledTaskHolder.class).getScheduledTasks().stream()
                .filter(task -> task.toString().endsWith(method))
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(strings = {"direct call", "call from another timer", "canceled task"})
    void onlyASkippedCallOfALiveTimer_isMadeLater(String skipped) {
        Candidacy rival = rival(path);
        journal.await("rival leads");
        ConfigurableApplicationContext context = run(application(Timers.class, Caller.class, Last.class));
        switch (skipped) {
            case "direct call" -> context.getBean(Timers.class).delay();
            case "call from another timer" ->
                task(context, "Caller.delay").getTask().getRunnable().run();
            default -> {
                task(context, "Timers.delay").getTask().getRunnable().run();
                task(context, "Timers.delay").cancel();
            }
        }
        task(context, "Last.work").getTask().getRunnable().run();
        rival.close();
        journal.await("last");
        // The first leadership may have started between the checks of the two methods.
        CompletableFuture<Void> checked = new CompletableFuture<>();
        Future<?> check = context.getBean(RunningCalls.class).poll(() -> checked.complete(null));
        checked.join();
        check.cancel(false);
        drainScheduler(context);
        assertThat(journal.entries()).containsExactly("rival leads", "last", "drained");
    }
}
