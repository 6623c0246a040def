package io.matriarch.spring;

import io.micrometer.observation.ObservationRegistry;
import java.lang.reflect.Method;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.type.MethodMetadata;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.SchedulingConfiguration;
import org.springframework.scheduling.support.ScheduledMethodRunnable;

/** Spring's processor of {@code @Scheduled}, which also announces each call of a {@link LeaderOnly} timer as a {@link Delivery}. */
final class TimerPostProcessor extends ScheduledAnnotationBeanPostProcessor {
    /** Takes the place of the processor that {@code @EnableScheduling} has declared, whose name differs between Spring 6 and 7. */
    static void install(ConfigurableListableBeanFactory beans) {
        for (String name : processors(beans)) {
            if (beans instanceof BeanDefinitionRegistry registry
                    && registry.containsBeanDefinition(name)
                    && isFromEnableScheduling(registry.getBeanDefinition(name))) {
                RootBeanDefinition definition = new RootBeanDefinition(TimerPostProcessor.class);
                definition.setRole(BeanDefinition.ROLE_INFRASTRUCTURE);
                registry.removeBeanDefinition(name);
                registry.registerBeanDefinition(name, definition);
            }
        }
    }

    private static boolean isFromEnableScheduling(BeanDefinition definition) {
        MethodMetadata factory =
                definition instanceof AnnotatedBeanDefinition annotated ? annotated.getFactoryMethodMetadata() : null;
        return factory != null && factory.getDeclaringClassName().equals(SchedulingConfiguration.class.getName());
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
