package io.matriarch.spring;

import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.Problem;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Configures the {@code candidate} health indicator: up while the session is connected and has no problems, also on a follower. */
@AutoConfiguration(after = CandidateAutoConfiguration.class)
@ConditionalOnBean(Elections.class)
@Conditional(CandidateHealth.IsEnabled.class)
public class CandidateHealth {
    /** For Spring. */
    public CandidateHealth() {}

    /** One reading, so that the status and the details agree. */
    private record Reading(boolean isUp, Map<String, Object> details) {}

    private static Reading read(Elections elections) {
        List<Problem> problems = elections.problems();
        Map<String, Object> details = details(elections);
        if (!problems.isEmpty()) {
            details.put(
                    "problems", problems.stream().map(CandidateHealth::describe).toList());
        }
        return new Reading(elections.isConnected() && problems.isEmpty(), details);
    }

    private static Map<String, String> describe(Problem problem) {
        String message = problem.message().replace("rejoinAfterDataLoss", "matriarch.candidate.rejoin-after-data-loss");
        return new TreeMap<>(Map.of("cause", problem.cause().name().toLowerCase(Locale.ROOT), "message", message));
    }

    private static Map<String, Object> details(Elections elections) {
        Map<String, Object> details = new TreeMap<>();
        Optional<Leadership> leadership = elections
                .find(Elections.DEFAULT)
                .flatMap(election -> election.candidacy().leadership());
        details.put("leads", leadership.isPresent());
        leadership.ifPresent(held -> {
            details.put("fencingToken", held.fencingToken());
            // Many JSON parsers round numbers above 2^53.
            details.put("fencingTokenText", Long.toString(held.fencingToken()));
        });
        Map<String, Boolean> byPath = new TreeMap<>();
        for (Election election : elections.inUse().all()) {
            byPath.put(
                    election.candidacy().path(),
                    election.candidacy().leadership().isPresent());
        }
        details.put("elections", byPath);
        return details;
    }

    /** Equivalent to {@code @ConditionalOnEnabledHealthIndicator}, whose package differs between Spring Boot 3 and 4. */
    static final class IsEnabled implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            Environment environment = context.getEnvironment();
            boolean byDefault = environment.getProperty("management.health.defaults.enabled", Boolean.class, true);
            return environment.getProperty("management.health.candidate.enabled", Boolean.class, byDefault);
        }
    }

    /** For Spring Boot 4. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.health.contributor.HealthIndicator")
    static class Current {
        @Bean
        org.springframework.boot.health.contributor.HealthIndicator candidateHealthIndicator(Elections elections) {
            return () -> {
                Reading reading = read(elections);
                return (reading.isUp()
                                ? org.springframework.boot.health.contributor.Health.up()
                                : org.springframework.boot.health.contributor.Health.down())
                        .withDetails(reading.details())
                        .build();
            };
        }
    }

    /** For Spring Boot 3. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.actuate.health.HealthIndicator")
    @ConditionalOnMissingClass("org.springframework.boot.health.contributor.HealthIndicator")
    static class Former {
        @Bean
        org.springframework.boot.actuate.health.HealthIndicator candidateHealthIndicator(Elections elections) {
            return () -> {
                Reading reading = read(elections);
                return (reading.isUp()
                                ? org.springframework.boot.actuate.health.Health.up()
                                : org.springframework.boot.actuate.health.Health.down())
                        .withDetails(reading.details())
                        .build();
            };
        }
    }
}
