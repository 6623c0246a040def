package io.matriarch.spring;

import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Role;
import org.springframework.core.env.Environment;

/** Registers the {@link TransactionFence}. Its properties are read at startup, because AOT processing fixes conditions. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(name = "org.springframework.transaction.TransactionExecutionListener")
class TransactionFenceConfiguration {
    @Bean(name = TransactionFence.BEAN)
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static TransactionFence candidateTransactionFence(ConfigurableListableBeanFactory beans, Environment environment) {
        // Without an election there is nothing to fence, and a test may use any database.
        StarterProperties properties = StarterProperties.of(environment);
        boolean isEnabled = Binder.get(environment)
                .bind(TransactionFence.PROPERTY, Boolean.class)
                .orElse(true);
        return new TransactionFence(beans, isEnabled && properties.hasServers() && !properties.unguarded());
    }
}
