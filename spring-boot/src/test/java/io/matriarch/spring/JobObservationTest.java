package io.matriarch.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.Test;
import org.springframework.boot.actuate.scheduling.ScheduledTasksEndpoint;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.config.ScheduledTaskHolder;

/** Tests that jobs are visible wherever {@code @Scheduled} methods are. */
@VerifyTier
class JobObservationTest extends ApplicationFixture {
    static class Reports {
        @ScheduledOnce(name = "often", every = "50ms")
        public void often() {}

        @ScheduledOnce(name = "failing", cron = "* * * * * *")
        public void failing() {
            throw new ArithmeticException();
        }
    }

    @Test
    void jobs_areObserved_andListedByTheActuator_alsoAfterARebind() {
        ConfigurableApplicationContext context = run(application(Reports.class));
        context.getBeansOfType(Reports.class)
                .forEach((name, bean) -> context.getBeanFactory().initializeBean(bean, name));
        ScheduledTasksEndpoint endpoint = new ScheduledTasksEndpoint(
                context.getBeansOfType(ScheduledTaskHolder.class).values());
        MeterRegistry meters = context.getBean(MeterRegistry.class);
        eventually(() -> {
            assertThat(meters.find("tasks.scheduled.execution").timers())
                    .map(timer -> timer.getId().getTag("code.function") + " "
                            + timer.getId().getTag("outcome"))
                    .containsExactlyInAnyOrder("often SUCCESS", "failing ERROR");
            assertThat(endpoint.scheduledTasks().getFixedRate()).hasSize(1);
            assertThat(endpoint.scheduledTasks().getCron()).singleElement().satisfies(task -> {
                assertThat(task.getRunnable().getTarget()).endsWith("Reports.failing");
                assertThat(task.getLastExecution()).extracting("status").hasToString("ERROR");
                assertThat(task.getNextExecution()).isNotNull();
            });
        });
    }
}
