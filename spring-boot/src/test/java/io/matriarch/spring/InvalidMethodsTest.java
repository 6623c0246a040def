package io.matriarch.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.matriarch.junit.VerifyTier;
import jakarta.annotation.PostConstruct;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.ApplicationRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.Scheduled;

/** An application does not start if an annotation would have no effect. */
@VerifyTier
class InvalidMethodsTest extends ApplicationFixture {
    static class FinalMethod {
        @LeaderOnly
        public final void work() {}
    }

    static class PrivateMethod {
        @LeaderOnly
        @Scheduled(fixedRate = 1000)
        @SuppressWarnings("UnusedMethod")
        private void work() {}
    }

    static class InheritsPrivateMethod extends PrivateMethod {}

    static class StaticMethod {
        @LeaderOnly
        public static void work() {}
    }

    @LeaderOnly
    static class StaticInAnnotatedClass {
        @Scheduled(fixedRate = 1000)
        @Scheduled(fixedRate = 2000)
        public static void work() {}
    }

    static final class FinalClass {
        @LeaderOnly
        public void work() {}
    }

    static class ReturnsValue {
        @LeaderOnly
        public int work() {
            return 1;
        }
    }

    @LeaderOnly
    static class ValueInAnnotatedClass {
        public String work() {
            return "";
        }
    }

    static class LambdaRunner {
        @Bean
        @LeaderOnly
        ApplicationRunner work() {
            return arguments -> {};
        }
    }

    static class Callback {
        @LeaderOnly
        @PostConstruct
        public void work() {}
    }

    static class InvalidElection {
        @LeaderOnly("a/b")
        public void work() {}
    }

    static class MissingPlaceholder {
        @LeaderOnly("${missing}")
        public void work() {}
    }

    static class HiddenByProxy implements Runnable {
        @Override
        public void run() {}

        @LeaderOnly
        public void work() {}
    }

    static class JdkProxy {
        @Bean
        Runnable proxy() {
            return (Runnable) new ProxyFactory(new HiddenByProxy()).getProxy();
        }
    }

    static class CallsItself {
        @Scheduled(fixedRate = 1000)
        public void tick() {
            List.of("a", "b").forEach(item -> helper(item));
        }

        private void helper(String item) {
            work(item, System.nanoTime());
        }

        @LeaderOnly
        public void work(String text, long number) {}
    }

    static class NoSchedule {
        @ScheduledOnce(name = "job")
        public void work() {}
    }

    static class FiveFields {
        @ScheduledOnce(name = "job", cron = "0 3 * * *")
        public void work() {}
    }

    static class NeverDue {
        @ScheduledOnce(name = "job", cron = "0 0 0 30 2 *")
        public void work() {}
    }

    static class InvalidZone {
        @ScheduledOnce(name = "job", cron = "@daily", zone = "Mars/Olympus")
        public void work() {}
    }

    static class AlsoScheduled {
        @Scheduled(cron = "@daily")
        @ScheduledOnce(name = "job", cron = "@daily")
        public void work() {}
    }

    @LeaderOnly
    static class AlsoLeaderOnly {
        @ScheduledOnce(name = "job", cron = "@daily")
        public void work() {}
    }

    static class AlsoAsync {
        @Async
        @ScheduledOnce(name = "job", cron = "@daily")
        public void work() {}
    }

    static class WrongParameter {
        @ScheduledOnce(name = "job", cron = "@daily")
        public void work(String text) {}
    }

    static class DuplicateName {
        @ScheduledOnce(name = "job", cron = "@daily")
        public void work() {}

        @ScheduledOnce(name = "job", cron = "@hourly")
        public void more() {}
    }

    static Stream<Arguments> invalidBeans() {
        return Stream.of(
                arguments(FinalMethod.class, "final method"),
                arguments(PrivateMethod.class, "private method"),
                arguments(InheritsPrivateMethod.class, "private method"),
                arguments(StaticMethod.class, "static method"),
                arguments(StaticInAnnotatedClass.class, "static method"),
                arguments(FinalClass.class, "class is final"),
                arguments(ReturnsValue.class, "returns int"),
                arguments(ValueInAnnotatedClass.class, "returns java.lang.String"),
                arguments(LambdaRunner.class, "class instead of a lambda"),
                arguments(Callback.class, "lifecycle callbacks"),
                arguments(InvalidElection.class, "'a/b'"),
                arguments(MissingPlaceholder.class, "${missing}"),
                arguments(JdkProxy.class, "JDK proxy"),
                arguments(CallsItself.class, "CallsItself.tick()"),
                arguments(NoSchedule.class, "'cron' and 'every'"),
                arguments(FiveFields.class, "6 fields"),
                arguments(NeverDue.class, "never matches"),
                arguments(InvalidZone.class, "Mars/Olympus"),
                arguments(AlsoScheduled.class, "@Scheduled would"),
                arguments(AlsoLeaderOnly.class, "Remove @LeaderOnly"),
                arguments(AlsoAsync.class, "Remove @Async"),
                arguments(WrongParameter.class, "one Instant"),
                arguments(DuplicateName.class, "also used by"));
    }

    @ParameterizedTest
    @MethodSource("invalidBeans")
    void invalidMethod_failsStartup(Class<?> bean, String problem) {
        assertThat(startupFailure(application(bean))).contains(".work()", problem);
    }

    @Test
    void singletonThatIsRegisteredDirectly_failsStartup() {
        assertThat(startupFailure(application()
                        .initializers(context -> context.getBeanFactory().registerSingleton("raw", new Guarded()))))
                .contains("'raw' was not post-processed");
    }

    static class Job {
        @ScheduledOnce(name = "job", cron = "@daily")
        public void work() {}
    }

    @ParameterizedTest
    @ValueSource(classes = {Guarded.class, Job.class})
    void missingServers_failStartup(Class<?> bean) {
        assertThat(startupFailure(withoutServers(bean)))
                .contains("matriarch.candidate.servers", "matriarch.candidate.unguarded=true");
    }

    static class SafeCalls {
        @Lazy
        @Autowired
        SafeCalls self;

        @Scheduled(cron = "@yearly")
        public void throughProxy() {
            self.work(this);
        }

        @LeaderOnly
        @Scheduled(cron = "@yearly")
        public void guarded() {
            work(null);
            List.of(1).forEach(item -> work(item));
            helper();
        }

        private void helper() {
            work(this);
        }

        @LeaderOnly(returnIfSkipped = true)
        public void work(Object argument) {}
    }

    @Test
    void callsThroughTheProxy_andCallsFromGuardedMethods_areAccepted() {
        run(application(SafeCalls.class)).getBean(SafeCalls.class).throughProxy();
    }
}
