package io.matriarch.spring;

import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Role;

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
    static ParameterlessListeners leaderOnlyListenerFactory() {
        return new ParameterlessListeners();
    }
}
