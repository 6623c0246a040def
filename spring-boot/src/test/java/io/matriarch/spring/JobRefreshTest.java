package io.matriarch.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.core.env.MapPropertySource;

/** Refreshes the beans of jobs with Spring Cloud's {@code ContextRefresher}. */
@Tag("spring-cloud")
@VerifyTier
class JobRefreshTest extends ApplicationFixture {
    static class Report {
        @Autowired
        Journal journal;

        @Value("${title}")
        String title;

        public void setTitle(String value) {
            title = value;
        }

        @ScheduledOnce(name = "report", cron = "${cron}")
        public void run() {
            journal.add(title);
        }
    }

    @ConfigurationProperties
    static class Rebound extends Report {}

    @Scope(value = "refresh", proxyMode = ScopedProxyMode.TARGET_CLASS)
    static class Scoped extends Report {}

    private static void refresh(ConfigurableApplicationContext context, String title, String cron) throws Exception {
        context.getEnvironment()
                .getPropertySources()
                .addFirst(new MapPropertySource("changed", Map.of("title", title, "cron", cron)));
        Class<?> type = Class.forName("org.springframework.cloud.context.refresh.ContextRefresher");
        type.getMethod("refresh").invoke(context.getBean(type));
    }

    @ParameterizedTest
    @ValueSource(classes = {Rebound.class, Scoped.class})
    void refresh_keepsTheJob_andAppliesItsNewSchedule(Class<?> bean) throws Exception {
        ConfigurableApplicationContext context = run(
                application(bean).properties("spring.cloud.zookeeper.enabled=false", "title=first", "cron=@yearly"));
        String election = path + "-jobs/report/instances";
        awaitCandidates(election, 1);
        refresh(context, "second", "* * * * * *");
        journal.await("second");
        List<String> candidates = awaitCandidates(election, 1);
        refresh(context, "third", "* * * * * *");
        journal.await("third");
        assertThat(awaitCandidates(election, 1)).isEqualTo(candidates);
        refresh(context, "fourth", "-");
        awaitCandidates(election, 0);
        refresh(context, "fifth", "* * * * * *");
        journal.await("fifth");
    }
}
