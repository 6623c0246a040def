package io.matriarch.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.Candidacy;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.ScheduledTaskHolder;

/** Tests how a new leader makes up for the {@code @Scheduled} calls that it skipped. */
class MissedTickTest extends ApplicationFixture {
    private static double skippedCalls(ConfigurableApplicationContext context) {
        return context.getBean(MeterRegistry.class)
                .get("matriarch.candidacy.calls")
                .tag("outcome", "skipped")
                .functionCounter()
                .count();
    }

    /** Calls every scheduled method as its timer does. */
    private static void tick(ConfigurableApplicationContext context) {
        context.getBean(ScheduledTaskHolder.class)
                .getScheduledTasks()
                .forEach(task -> task.getTask().getRunnable().run());
    }

    static class Timers {
        @Autowired
        Journal journal;

        @LeaderOnly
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
        context.getBean(TaskScheduler.class).scheduleWithFixedDelay(() -> journal.add("drained"), Duration.ofDays(1));
        journal.await("drained");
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
}
