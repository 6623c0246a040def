package io.matriarch.spring;

import io.matriarch.candidate.Candidacy;
import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.internal.lock.LocalLocks;
import java.util.stream.Collectors;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.LazyInitializationExcludeFilter;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.DependsOn;
import org.springframework.context.annotation.Fallback;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Role;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.core.SpringProperties;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.scheduling.config.ScheduledTaskHolder;

/**
 * Configures {@link LeaderOnly} and {@link ScheduledOnce}. If {@code matriarch.candidate.servers} is set, it also provides an
 * {@link ElectionSession} and a {@link Candidacy}, and publishes each {@link io.matriarch.candidate.CandidacyEvent} in the context.
 *
 * <p>The instance joins its elections and starts its jobs when the application is ready. Unreachable servers do not prevent startup. At
 * shutdown, the instance leaves before any other bean stops. An application can replace either bean.
 *
 * <p>The rules for events, startup, shutdown, replaced beans, health and tests are in docs/reference/spring-boot.md.
 */
@AutoConfiguration
@EnableConfigurationProperties(CandidateProperties.class)
@Import({GuardConfiguration.class, TransactionFenceConfiguration.class})
public class CandidateAutoConfiguration {
    private static final String SCOPE_REFRESHED =
            "org.springframework.cloud.context.scope.refresh.RefreshScopeRefreshedEvent";

    /** For Spring. */
    public CandidateAutoConfiguration() {}

    /** Unconditional: without servers it must reject annotated methods. */
    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static LeaderOnlyPostProcessor leaderOnlyPostProcessor(
            ConfigurableListableBeanFactory beans, Environment environment) {
        StarterProperties properties = StarterProperties.of(environment);
        return new LeaderOnlyPostProcessor(beans, properties.hasServers(), properties.unguarded());
    }

    /** A lazy bean would never run its jobs, and would miss the first calls of its named elections. */
    @Bean
    static LazyInitializationExcludeFilter candidateLazyInitializationExcludeFilter() {
        return (name, definition, type) -> type != null
                && !AnnotatedMethods.of(BeanClass.of(type, definition)).isEmpty();
    }

    @Bean
    RunningCalls candidateRunningCalls() {
        return new RunningCalls();
    }

    @Bean
    ProblemLog candidateProblemLog() {
        return new ProblemLog();
    }

    @Bean
    Availability candidateAvailability(ConfigurableApplicationContext context) {
        return new Availability(context, StarterProperties.of(context.getEnvironment()));
    }

    @Bean
    DatabaseWatch candidateDatabaseWatch(ConfigurableApplicationContext context, Availability availability) {
        return new DatabaseWatch(context, availability);
    }

    @Bean
    ListenerContainers candidateListenerContainers(LeaderOnlyPostProcessor methods) {
        return methods.containers();
    }

    /** Matches the event by name, because Spring Cloud is optional. */
    @Bean
    @ConditionalOnClass(name = SCOPE_REFRESHED)
    ApplicationListener<ApplicationEvent> candidateRefreshListener(LeaderOnlyPostProcessor methods) {
        return event -> {
            if (event.getClass().getName().equals(SCOPE_REFRESHED)) {
                methods.recreateScopedJobs();
            }
        };
    }

    /** For the actuator. A fallback, so that injection by type still finds the holder of the {@code @Scheduled} tasks. */
    @Bean
    @Fallback
    ScheduledTaskHolder candidateScheduledTasks(LeaderOnlyPostProcessor methods) {
        return () -> methods.jobs().all().stream()
                .flatMap(job -> job.task().stream())
                .map(JobTask::scheduled)
                .collect(Collectors.toSet());
    }

    @Bean
    EventForwarder candidateConnection(ConfigurableApplicationContext context) {
        return new EventForwarder(context);
    }

    @Bean(destroyMethod = "")
    @Conditional(HasSession.class)
    @ConditionalOnMissingBean
    ElectionSession electionSession(
            CandidateProperties properties,
            RunningCalls running,
            ProblemLog problems,
            Environment environment,
            ObjectProvider<LoggingSystem> logging) {
        StarterProperties starter = StarterProperties.of(environment);
        if (starter.unguarded() && !starter.hasServers()) {
            return running.closeAtShutdown(ElectionSession.builder(LocalLocks.NO_SERVERS)
                    .shutdownHook(false)
                    .start());
        }
        requireServers(starter);
        logging.ifUnique(ClientLogging::applyDefault);
        ElectionSession.Builder builder = ElectionSession.builder(properties.servers())
                .sessionTimeout(properties.sessionTimeout())
                .onWarning(problems::warn)
                .shutdownHook(false)
                .rejoinAfterDataLoss(starter.rejoinAfterDataLoss());
        SecurityProperties.of(environment).applyTo(builder);
        return running.closeAtShutdown(
                builder.ownWitness(properties.ownWitness()).start());
    }

    @Bean
    @Conditional(HasServers.class)
    Elections candidateElections(
            CandidateProperties properties,
            ElectionSession session,
            RunningCalls running,
            Availability availability,
            ProblemLog problems,
            EventForwarder events,
            ConfigurableApplicationContext context) {
        StarterProperties starter = StarterProperties.of(context.getEnvironment());
        requireServers(starter);
        ZnodePaths paths = ZnodePaths.of(properties.path(), context.getEnvironment());
        return new Elections(session, paths, properties.content(), starter, running, availability, problems, events);
    }

    /** Fails only in an application whose conditions were evaluated when it was built. */
    private static void requireServers(StarterProperties properties) {
        if (!properties.hasServers()) {
            throw new IllegalStateException("matriarch.candidate.servers is not set. Set it to host:port,host:port."
                    + " This application was built with Spring AOT. To run it without servers, build it with"
                    + " matriarch.candidate.servers=false.");
        }
    }

    /** A fallback, so that injection by type prefers a candidacy that the application defines. */
    @Bean(name = CandidateLifecycle.CANDIDACY_BEAN, destroyMethod = "")
    @Fallback
    @DependsOn("candidateLifecycle") // closes it, also if startup fails
    @Conditional(HasServers.class)
    @ConditionalOnMissingBean(name = CandidateLifecycle.CANDIDACY_BEAN)
    Candidacy candidacy(Elections elections, Environment environment) {
        return elections.provideCandidacy(StarterProperties.of(environment).joinEarly());
    }

    @Bean
    CandidateLifecycle candidateLifecycle(
            ConfigurableApplicationContext context,
            CandidateProperties basic,
            LeaderOnlyPostProcessor methods,
            ObjectProvider<Elections> provider,
            RunningCalls running,
            Availability availability,
            EventForwarder events) {
        StarterProperties properties = StarterProperties.of(context.getEnvironment());
        Elections elections = provider.getIfAvailable();
        if (elections == null && properties.hasServers()) {
            throw new IllegalStateException(
                    "Cannot use matriarch.candidate.servers: Spring AOT has built this application"
                            + " without elections. Build it without servers=false and unguarded=true.");
        }
        ElectionSession session = elections == null || properties.unguarded() ? null : elections.session();
        ZnodePaths paths =
                elections == null ? ZnodePaths.UNUSED : ZnodePaths.of(basic.path(), context.getEnvironment());
        RegistrationScan scan = null;
        // The servers of the application's own session are unknown.
        if (elections != null && running.owns(elections.session())) {
            Registrations<JobMethod> storedJobs = session == null ? new Registrations<>() : methods.jobs();
            DiscoveryCollision.of(context, basic.servers())
                    .ifPresent(collision -> collision.reject(paths, methods.electionNames(), storedJobs));
            scan = new RegistrationScan(basic, context.getEnvironment(), elections);
        }
        Jobs jobs = new Jobs(methods.jobs(), session, paths, properties, running, availability, events);
        return new CandidateLifecycle(context, properties, methods.electionNames(), elections, jobs, events, scan);
    }

    /**
     * Matches a string or a list, which {@code @ConditionalOnProperty} does not. Spring AOT evaluates conditions during the build, when the
     * servers are usually not known yet. This one then matches unless the build has opted out.
     */
    static final class HasServers implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            StarterProperties properties = StarterProperties.of(context.getEnvironment());
            boolean isBuild = SpringProperties.getFlag(AbstractAotProcessor.AOT_PROCESSING);
            return properties.hasServers() || (isBuild && !properties.isDisabled() && !properties.unguarded());
        }
    }

    /** A test without servers gets a session with local locks. */
    static final class HasSession implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return new HasServers().matches(context, metadata)
                    || StarterProperties.of(context.getEnvironment()).unguarded();
        }
    }

    /** Separate because Micrometer is optional. */
    @Configuration(proxyBeanMethods = false)
    @Conditional(HasServers.class)
    @ConditionalOnClass(name = "io.micrometer.core.instrument.binder.MeterBinder")
    static class Meters {
        @Bean
        StarterMetrics candidateMetrics(Elections elections, LeaderOnlyPostProcessor methods) {
            return new StarterMetrics(elections.session(), elections.inUse(), methods.jobs());
        }
    }
}
