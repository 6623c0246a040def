package io.matriarch.spring;

import java.lang.reflect.Method;
import java.util.Arrays;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.Advisor;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.StaticMethodMatcherPointcutAdvisor;

/** The last advisor before an annotated method. Advice behind the guard can delay or repeat a call until its lease has ended. */
final class LeaseAdvisor extends StaticMethodMatcherPointcutAdvisor {
    private static final long serialVersionUID = 1;

    private final Class<?> type;
    private final Method checked;

    private LeaseAdvisor(Class<?> type, Method checked, MethodInterceptor check) {
        super(check);
        this.type = type;
        this.checked = checked;
    }

    /** Adds the check to the bean's innermost proxy, if it has one. Returns false if a frozen proxy has advice behind the check. */
    static boolean addTo(Object bean, Class<?> type, Method method, MethodInterceptor check) {
        Advised innermost = null;
        boolean isLast = true;
        for (Object layer = bean; layer instanceof Advised proxy; layer = AopProxyUtils.getSingletonTarget(layer)) {
            if (!proxy.isFrozen()) {
                innermost = proxy;
                isLast = true;
            } else if (Arrays.stream(proxy.getAdvisors()).anyMatch(advisor -> applies(advisor, type, method))) {
                isLast = false;
            }
        }
        if (innermost != null) {
            innermost.addAdvisor(new LeaseAdvisor(type, method, check));
        }
        return isLast;
    }

    private static boolean applies(Advisor advisor, Class<?> type, Method method) {
        return !(advisor instanceof PointcutAdvisor some)
                || some.getPointcut().getMethodMatcher().matches(method, type);
    }

    @Override
    public boolean matches(Method method, Class<?> targetClass) {
        return checked.equals(AopUtils.getMostSpecificMethod(method, type));
    }
}
