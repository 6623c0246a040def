package io.matriarch.spring;

import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ApplicationListenerMethodAdapter;
import org.springframework.context.event.EventListenerFactory;
import org.springframework.core.Ordered;
import org.springframework.util.ClassUtils;

/** Shows the guard which event Spring is delivering to a {@link LeaderOnly} listener that has no parameter. */
final class ParameterlessListeners implements EventListenerFactory, Ordered {
    private static final ThreadLocal<@Nullable Delivery> CURRENT = new ThreadLocal<>();

    private record Delivery(Method listener, ApplicationEvent event) {}

    /** Returns the event that this thread is about to deliver to the method, or null. Calls that the listener makes get null. */
    static @Nullable ApplicationEvent takeEvent(Method method) {
        Delivery delivery = CURRENT.get();
        if (delivery == null || !delivery.listener().getName().equals(method.getName())) {
            return null;
        }
        CURRENT.remove();
        return delivery.event();
    }

    /** Directly before Spring's default factory, so that all other factories keep their methods. */
    @Override
    public int getOrder() {
        return Ordered.LOWEST_PRECEDENCE - 1;
    }

    @Override
    public boolean supportsMethod(Method method) {
        return method.getParameterCount() == 0;
    }

    @Override
    public ApplicationListener<?> createApplicationListener(String beanName, Class<?> type, Method method) {
        if (AnnotatedMethods.of(ClassUtils.getUserClass(type)).guarded().isEmpty()) {
            return new ApplicationListenerMethodAdapter(beanName, type, method);
        }
        return new ApplicationListenerMethodAdapter(beanName, type, method) {
            @Override
            public void onApplicationEvent(ApplicationEvent event) {
                CURRENT.set(new Delivery(method, event));
                try {
                    super.onApplicationEvent(event);
                } finally {
                    CURRENT.remove();
                }
            }
        };
    }
}
