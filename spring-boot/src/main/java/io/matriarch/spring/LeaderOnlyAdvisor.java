package io.matriarch.spring;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Map;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.StaticMethodMatcherPointcutAdvisor;
import org.springframework.util.ClassUtils;

/** Routes the {@link LeaderOnly} methods of one bean through their guards. */
final class LeaderOnlyAdvisor extends StaticMethodMatcherPointcutAdvisor {
    private static final long serialVersionUID = 1;

    private final Class<?> type;
    private final Map<Method, MethodInterceptor> guards;

    LeaderOnlyAdvisor(Class<?> type, Map<Method, MethodInterceptor> guards) {
        this.type = type;
        this.guards = guards;
        setAdvice((MethodInterceptor)
                invocation -> guards.get(AopUtils.getMostSpecificMethod(invocation.getMethod(), type))
                        .invoke(invocation));
    }

    @Override
    public boolean matches(Method method, Class<?> targetClass) {
        return guards.containsKey(AopUtils.getMostSpecificMethod(method, type));
    }

    /**
     * Returns the bean's existing proxy with this advisor added, or a new proxy.
     *
     * @throws IllegalStateException if the proxy cannot intercept one of the methods
     */
    Object applyTo(Object bean, @Nullable ClassLoader loader) {
        // A subclass proxy also exposes the methods that no interface declares, which is usual for @Scheduled.
        boolean usesInterfaces = AopUtils.isJdkDynamicProxy(bean) || Modifier.isFinal(type.getModifiers());
        Class<?>[] interfaces = ClassUtils.getAllInterfaces(bean);
        for (Method method : guards.keySet()) {
            if (usesInterfaces && !isDeclaredBy(interfaces, method)) {
                String problem = AopUtils.isJdkDynamicProxy(bean)
                        ? "the bean is a JDK proxy, and no interface declares the method."
                                + " Declare it in an interface, or set spring.aop.proxy-target-class=true."
                        : "the class is final, and no interface declares the method. Remove 'final' from the class.";
                throw AnnotatedMethods.invalid(LeaderOnly.class, method, problem, null);
            }
            if (!usesInterfaces && Modifier.isFinal(method.getModifiers())) {
                throw AnnotatedMethods.invalid(
                        LeaderOnly.class,
                        method,
                        "a proxy cannot intercept a final method. Remove the modifier.",
                        null);
            }
        }
        if (bean instanceof Advised proxy && !proxy.isFrozen()) {
            proxy.addAdvisor(0, this); // first, so that a skipped call opens no transaction
            return bean;
        }
        ProxyFactory factory = new ProxyFactory(bean);
        factory.setProxyTargetClass(!usesInterfaces);
        factory.addAdvisor(this);
        return factory.getProxy(loader);
    }

    private boolean isDeclaredBy(Class<?>[] interfaces, Method method) {
        return Arrays.stream(interfaces)
                .flatMap(one -> Arrays.stream(one.getMethods()))
                .anyMatch(declared ->
                        AopUtils.getMostSpecificMethod(declared, type).equals(method));
    }
}
