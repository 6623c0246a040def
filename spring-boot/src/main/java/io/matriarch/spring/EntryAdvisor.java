package io.matriarch.spring;

import static java.util.Objects.requireNonNull;

import java.lang.reflect.Method;
import java.util.Map;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.Advisor;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.StaticMethodMatcherPointcutAdvisor;
import org.springframework.beans.factory.support.MergedBeanDefinitionPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;

/**
 * The first advisor of a guarded bean. Only the caller's thread shows where a call comes from, and with {@code @Async} the
 * {@link LeaderOnlyAdvisor} runs on another thread.
 */
final class EntryAdvisor extends StaticMethodMatcherPointcutAdvisor {
    private static final long serialVersionUID = 1;

    private final Class<?> type;
    private final Map<Method, GuardedMethod> methods;

    /** The object that Spring calls: the guard's proxy, or a proxy around it. */
    private volatile Object exposed;

    private EntryAdvisor(Advised proxy, Class<?> type, Map<Method, GuardedMethod> methods) {
        this.exposed = proxy;
        this.type = type;
        this.methods = methods;
        setAdvice((MethodInterceptor)
                invocation -> requireNonNull(methods.get(AopUtils.getMostSpecificMethod(invocation.getMethod(), type)))
                        .enter((ProxyMethodInvocation) invocation, exposed));
    }

    static void addTo(Advised proxy, Class<?> type, Map<Method, GuardedMethod> methods) {
        proxy.addAdvisor(0, new EntryAdvisor(proxy, type, methods));
    }

    /** Returns the guards of the bean's {@link LeaderOnly} methods. */
    static Map<Method, GuardedMethod> guardsOf(Object bean) {
        for (Object layer = bean; layer instanceof Advised proxy; layer = AopProxyUtils.getSingletonTarget(layer)) {
            for (Advisor advisor : proxy.getAdvisors()) {
                if (advisor instanceof EntryAdvisor entry) {
                    return entry.methods;
                }
            }
        }
        return Map.of();
    }

    @Override
    public boolean matches(Method method, Class<?> targetClass) {
        return methods.containsKey(AopUtils.getMostSpecificMethod(method, type));
    }

    /** Makes this advisor first and each {@link LeaseAdvisor} last. Spring runs this kind of post-processor after all others. */
    static final class PostProcessor implements MergedBeanDefinitionPostProcessor {
        @Override
        public void postProcessMergedBeanDefinition(RootBeanDefinition definition, Class<?> type, String name) {}

        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            for (Object layer = bean; layer instanceof Advised proxy; layer = AopProxyUtils.getSingletonTarget(layer)) {
                for (Advisor advisor : proxy.getAdvisors()) {
                    if (advisor instanceof EntryAdvisor entry && !proxy.isFrozen()) {
                        entry.exposed = bean;
                        proxy.removeAdvisor(entry);
                        proxy.addAdvisor(0, entry);
                    } else if (advisor instanceof LeaseAdvisor && !proxy.isFrozen()) {
                        proxy.addAdvisor(advisor); // before the removal, because a job may be running already
                        proxy.removeAdvisor(advisor);
                    }
                }
            }
            return bean;
        }
    }
}
