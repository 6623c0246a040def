package io.matriarch.spring;

import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;

/**
 * A call that Spring makes to a timer or an event listener. Spring expects no work from a follower, but other callers of the same method
 * may, so the guard must be able to tell them apart.
 *
 * @param event the event, or null for a timer
 */
record Delivery(Method method, @Nullable Object event) {
    private static final ThreadLocal<@Nullable Delivery> CURRENT = new ThreadLocal<>();

    /** Runs the code of Spring that calls the method. */
    void announce(Runnable call) {
        Delivery outer = CURRENT.get();
        CURRENT.set(this);
        try {
            call.run();
        } finally {
            if (outer == null) {
                CURRENT.remove();
            } else {
                CURRENT.set(outer);
            }
        }
    }

    /** Returns the delivery that this thread is about to make to the method, or null. Calls that the method itself makes get null. */
    static @Nullable Delivery take(Class<?> type, Method guarded) {
        Delivery delivery = CURRENT.get();
        if (delivery == null
                || !delivery.method.getDeclaringClass().isAssignableFrom(type)
                || !AopUtils.getMostSpecificMethod(delivery.method, type).equals(guarded)) {
            return null;
        }
        CURRENT.remove();
        return delivery;
    }
}
