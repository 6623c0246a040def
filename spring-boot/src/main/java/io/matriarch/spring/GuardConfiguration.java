package io.matriarch.spring;

import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Role;
import org.springframework.core.env.Environment;

/** Declares the beans that connect {@link LeaderOnly} methods to Spring's proxies, timers and events. */
@Configuration(proxyBeanMethods = false)
@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
class GuardConfiguration {
    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static EntryAdvisor.PostProcessor leaderOnlyEntryPostProcessor() {
        return new EntryAdvisor.PostProcessor();
    }

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static BeanFactoryPostProcessor leaderOnlyTimers() {
        return TimerPostProcessor::install;
    }

    @Bean(GuardedListenerFactory.BEAN)
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static GuardedListenerFactory leaderOnlyListenerFactory(ConfigurableListableBeanFactory beans) {
        return new GuardedListenerFactory(beans);
    }

    @Bean
    CallerCheck leaderOnlyCallerCheck(
            ConfigurableListableBeanFactory beans, LeaderOnlyPostProcessor methods, Environment environment) {
        return new CallerCheck(beans, methods, StarterProperties.of(environment).unguarded());
    }
}
