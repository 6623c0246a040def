package io.matriarch.spring;

import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Role;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.ClassUtils;

/** Registers the {@link TransactionFence}. */
@Configuration(proxyBeanMethods = false)
class TransactionFenceConfiguration {
    @Bean(name = TransactionFence.BEAN)
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    @Conditional(FencesTransactions.class)
    static BeanPostProcessor candidateTransactionFence(ConfigurableListableBeanFactory beans) {
        if (!ClassUtils.isPresent("org.springframework.jdbc.datasource.ConnectionHolder", beans.getBeanClassLoader())) {
            throw new IllegalStateException("matriarch.candidate.fence-transactions=true needs spring-jdbc."
                    + " Add spring-boot-starter-jdbc or spring-boot-starter-data-jpa.");
        }
        return TransactionFence.create(beans);
    }

    /** Without an election there is nothing to fence, and a test may use any database. */
    static final class FencesTransactions implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            StarterProperties properties = StarterProperties.of(context.getEnvironment());
            return properties.fenceTransactions() && !properties.unguarded();
        }
    }
}
