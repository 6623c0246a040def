package io.matriarch.spring;

import java.lang.reflect.Method;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ApplicationListenerMethodAdapter;
import org.springframework.context.event.EventListenerFactory;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.AnnotationAwareOrderComparator;
import org.springframework.transaction.event.TransactionalApplicationListenerMethodAdapter;
import org.springframework.util.ClassUtils;

/** Announces each event for a {@link LeaderOnly} listener as a {@link Delivery}. The other factories still decide about every listener. */
final class GuardedListenerFactory implements EventListenerFactory, Ordered {
    static final String BEAN = "leaderOnlyListenerFactory";

    private static final String TRANSACTIONAL_ADAPTER =
            "org.springframework.transaction.event.TransactionalApplicationListenerMethodAdapter";

    private final ListableBeanFactory beans;
    private final Set<Method> unannounced = ConcurrentHashMap.newKeySet();

    GuardedListenerFactory(ListableBeanFactory beans) {
        this.beans = beans;
    }

    /** False if a factory of the application has created the method's listener. */
    boolean announces(Method method) {
        return !unannounced.contains(method);
    }

    @Override
    public int getOrder() {
        return Ordered.HIGHEST_PRECEDENCE;
    }

    /** Only {@link #createApplicationListener} receives the bean's class, which may have the annotation. */
    @Override
    public boolean supportsMethod(Method method) {
        return true;
    }

    @Override
    public ApplicationListener<?> createApplicationListener(String beanName, Class<?> type, Method method) {
        Method declared = AopUtils.getMostSpecificMethod(method, type);
        ApplicationListener<?> usual = beans.getBeansOfType(EventListenerFactory.class, false, false).values().stream()
                .filter(factory -> !(factory instanceof GuardedListenerFactory))
                .sorted(AnnotationAwareOrderComparator.INSTANCE)
                .filter(factory -> factory.supportsMethod(declared))
                .findFirst()
                .orElseThrow()
                .createApplicationListener(beanName, type, method);
        if (!AnnotatedMethods.isAnnotated(ClassUtils.getUserClass(type), declared)) {
            return usual;
        }
        if (usual.getClass() == ApplicationListenerMethodAdapter.class) {
            return new ApplicationListenerMethodAdapter(beanName, type, method) {
                @Override
                public void processEvent(ApplicationEvent event) {
                    new Delivery(declared, event).announce(() -> super.processEvent(event));
                }
            };
        }
        if (usual.getClass().getName().equals(TRANSACTIONAL_ADAPTER)) {
            return Transactional.listener(beanName, type, method, declared);
        }
        unannounced.add(declared);
        return usual;
    }

    /** Separate because spring-tx is optional. */
    private static final class Transactional {
        static ApplicationListener<?> listener(String beanName, Class<?> type, Method method, Method declared) {
            return new TransactionalApplicationListenerMethodAdapter(beanName, type, method) {
                @Override
                public void processEvent(ApplicationEvent event) {
                    new Delivery(declared, event).announce(() -> super.processEvent(event));
                }
            };
        }
    }
}
