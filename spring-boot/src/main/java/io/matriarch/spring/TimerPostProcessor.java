package io.matriarch.spring;

import io.micrometer.observation.ObservationRegistry;
import java.lang.reflect.Method;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.SchedulingConfiguration;
import org.springframework.scheduling.config.TaskManagementConfigUtils;
import org.springframework.scheduling.support.ScheduledMethodRunnable;

/** Spring's processor of {@code @Scheduled}, which also announces each call of a {@link LeaderOnly} timer as a {@link Delivery}. */
final class TimerPostProcessor extends ScheduledAnnotationBeanPostProcessor {
    private static final String BEAN = TaskManagementConfigUtils.SCHEDULED_ANNOTATION_PROCESSOR_BEAN_NAME;

    /** Takes the place of the processor that {@code @EnableScheduling} has declared. Never enables scheduling. */
    static void install(ConfigurableListableBeanFactory beans) {
        if (beans instanceof BeanDefinitionRegistry registry
                && registry.containsBeanDefinition(BEAN)
                && SchedulingConfiguration.class
                        .getName()
                        .equals(registry.getBeanDefinition(BEAN).getFactoryBeanName())) {
            RootBeanDefinition definition = new RootBeanDefinition(TimerPostProcessor.class);
            definition.setRole(BeanDefinition.ROLE_INFRASTRUCTURE);
            registry.removeBeanDefinition(BEAN);
            registry.registerBeanDefinition(BEAN, definition);
        }
    }

    static boolean isSchedulingEnabled(ListableBeanFactory beans) {
        return processors(beans).length > 0;
    }

    /** False if the application has declared a processor of its own. */
    static boolean announcesAllTimers(ListableBeanFactory beans) {
        return Arrays.stream(processors(beans)).allMatch(name -> beans.isTypeMatch(name, TimerPostProcessor.class));
    }

    private static String[] processors(ListableBeanFactory beans) {
        return beans.getBeanNamesForType(ScheduledAnnotationBeanPostProcessor.class, false, false);
    }

    @Override
    protected Runnable createRunnable(Object target, Method method, @Nullable String qualifier) {
        Runnable task = super.createRunnable(target, method, qualifier);
        if (!(task instanceof ScheduledMethodRunnable call)
                || !AnnotatedMethods.isAnnotated(AopProxyUtils.ultimateTargetClass(target), method)) {
            return task;
        }
        Delivery delivery = new Delivery(method, null);
        // Other libraries look for this type. The original task makes the observation.
        return new ScheduledMethodRunnable(target, call.getMethod(), qualifier, () -> ObservationRegistry.NOOP) {
            @Override
            public void run() {
                delivery.announce(call);
            }
        };
    }
}
