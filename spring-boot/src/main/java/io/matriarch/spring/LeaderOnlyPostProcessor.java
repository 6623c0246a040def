package io.matriarch.spring;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.core.Ordered;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.util.ClassUtils;

/** Guards {@link LeaderOnly} methods and collects {@link ScheduledOnce} methods. Fails the startup if one would not be guarded. */
final class LeaderOnlyPostProcessor
        implements BeanPostProcessor, SmartInitializingSingleton, SchedulingConfigurer, DisposableBean, Ordered {
    private final ConfigurableListableBeanFactory beans;
    private final boolean hasServers;
    private final boolean isUnguarded;
    private final Guard guard;
    private final Set<String> warnings = ConcurrentHashMap.newKeySet();
    private final Map<BeanClass, AnnotatedMethods> byClass = new ConcurrentHashMap<>();
    private final Set<String> processedBeans = ConcurrentHashMap.newKeySet();
    private final Set<String> scopedJobBeans = ConcurrentHashMap.newKeySet();
    private final Map<String, JobMethod> jobsByName = new ConcurrentHashMap<>();
    private final Registrations<String> electionNames = new Registrations<>();
    private final Registrations<JobMethod> jobs = new Registrations<>();

    LeaderOnlyPostProcessor(ConfigurableListableBeanFactory beans, boolean hasServers, boolean isUnguarded) {
        this.beans = beans;
        this.hasServers = hasServers;
        this.isUnguarded = isUnguarded;
        this.guard = new Guard(beans);
    }

    /** Called only if scheduling is enabled. */
    @Override
    public void configureTasks(ScheduledTaskRegistrar registrar) {
        guard.useSchedulerOf(registrar);
    }

    @Override
    public void destroy() {
        guard.close();
    }

    Registrations<String> electionNames() {
        return electionNames;
    }

    ListenerContainers containers() {
        return guard.containers();
    }

    Registrations<JobMethod> jobs() {
        return jobs;
    }

    /** Before {@code @Scheduled}, which must see the proxy, and before {@code @Async}, so that the guard runs on the worker thread. */
    @Override
    public int getOrder() {
        return Ordered.LOWEST_PRECEDENCE - 1;
    }

    private static Class<?> typeOf(Object bean) {
        return ClassUtils.getUserClass(AopProxyUtils.ultimateTargetClass(bean));
    }

    private AnnotatedMethods methodsOf(Object bean, String name) {
        // A scoped proxy forwards to a bean that is processed separately.
        return methodsOfClass(name, bean instanceof AopInfrastructureBean ? Object.class : typeOf(bean));
    }

    private AnnotatedMethods methodsOfClass(String beanName, Class<?> type) {
        BeanDefinition definition =
                beans.containsBeanDefinition(beanName) ? beans.getMergedBeanDefinition(beanName) : null;
        return byClass.computeIfAbsent(BeanClass.of(type, definition), AnnotatedMethods::of);
    }

    /** Returns the methods of all beans so far, and of other beans, by name, that may be created later. */
    Map<BeanClass, AnnotatedMethods> methodsByClass(Map<String, Class<?>> others) {
        others.forEach(this::methodsOfClass);
        return Map.copyOf(byClass);
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        AnnotatedMethods methods = methodsOf(bean, name);
        if (methods.isEmpty()) {
            return bean;
        }
        if (!hasServers && !isUnguarded) {
            throw new IllegalStateException("Cannot guard " + methods.first()
                    + ": matriarch.candidate.servers is not set. Set it to host:port,host:port. To run the method on"
                    + " every instance, as in a test, set matriarch.candidate.unguarded=true.");
        }
        processedBeans.add(name);
        // A scoped job is called through all later advice too, so it needs a proxy for its lease check.
        Object exposed = methods.guarded().isEmpty() && !ScopedProxyUtils.isScopedTarget(name)
                ? bean
                : guard(bean, methods.guarded());
        methods.jobs().forEach((method, annotation) -> addJob(exposed, name, method, annotation));
        return exposed;
    }

    private Object guard(Object bean, Map<Method, LeaderOnly> methods) {
        Class<?> type = typeOf(bean);
        Map<Method, MethodInterceptor> guards = new HashMap<>();
        Map<Method, GuardedMethod> entries = new HashMap<>();
        Set<String> names = new HashSet<>();
        methods.forEach((method, annotation) -> {
            String name = electionName(method, annotation);
            if (isUnguarded) {
                guards.put(method, LeaderOnlyPostProcessor::invokeUnguarded);
                return;
            }
            Triggers triggers = new Triggers(type, method);
            for (String problem : triggers.warnings(name)) {
                warnOnce("@LeaderOnly method " + AnnotatedMethods.describe(method) + " " + problem);
            }
            names.add(name);
            GuardedMethod guarded = new GuardedMethod(type, method, name, annotation, triggers, guard);
            entries.put(method, guarded);
            guards.put(method, guarded::invoke);
        });
        Object proxy = new LeaderOnlyAdvisor(type, guards).applyTo(bean, beans.getBeanClassLoader());
        EntryAdvisor.addTo((Advised) proxy, type, entries);
        entries.forEach((method, guarded) -> addLeaseCheck(proxy, method, guarded::recheck));
        names.forEach(electionNames::add);
        return proxy;
    }

    private static void addLeaseCheck(Object bean, Method method, MethodInterceptor check) {
        if (!LeaseAdvisor.addTo(bean, typeOf(bean), method, check)) {
            throw new IllegalStateException(
                    "Cannot guard " + AnnotatedMethods.describe(method)
                            + ": the advice of a frozen proxy could call it after the lease has ended. Do not freeze the proxy.");
        }
    }

    private void warnOnce(String warning) {
        if (warnings.add(warning)) {
            LogFactory.getLog(getClass()).warn(warning);
        }
    }

    private String electionName(Method method, LeaderOnly annotation) {
        try {
            String name = annotation.value();
            return name.equals(Elections.DEFAULT) ? name : ZnodePaths.checkName(resolve(name));
        } catch (IllegalArgumentException e) {
            throw AnnotatedMethods.invalid(LeaderOnly.class, method, e.getMessage(), e);
        }
    }

    private static @Nullable Object invokeUnguarded(MethodInvocation invocation) throws Throwable {
        Call call = Call.begin(Unguarded.LEADERSHIP);
        try {
            return invocation.proceed();
        } finally {
            call.end();
        }
    }

    /** The refresh scope would create a bean only at its next run, which is too late to read a new schedule. */
    void recreateScopedJobs() {
        scopedJobBeans.forEach(beans::getBean);
    }

    /** A bean is initialized again when it is rebound or refreshed. It then updates its job. */
    private void addJob(Object bean, String beanName, Method method, ScheduledOnce annotation) {
        try {
            boolean isScoped = beans.containsBean(beanName) && !beans.isSingleton(beanName);
            if (isScoped
                    && !"refresh".equals(beans.getMergedBeanDefinition(beanName).getScope())) {
                throw new IllegalArgumentException("bean '" + beanName + "' is not a singleton. Remove its scope.");
            }
            if (isScoped && Modifier.isPrivate(method.getModifiers())) {
                throw new IllegalArgumentException(
                        "a scoped proxy cannot forward a private method. Remove the modifier.");
            }
            if (isScoped) {
                scopedJobBeans.add(beanName);
            }
            String name = ZnodePaths.checkName(resolve(annotation.name()));
            JobSchedule schedule = JobSchedule.of(annotation, this::resolve);
            jobsByName.values().stream()
                    .filter(old -> old.isDeclaredBy(beanName, method))
                    .filter(old -> schedule.isDisabled() || !old.name().equals(name))
                    .forEach(JobMethod::disable);
            if (schedule.isDisabled()) {
                return;
            }
            AopUtils.selectInvocableMethod(method, bean.getClass()); // throws if the proxy does not expose the method
            JobMethod job =
                    jobsByName.computeIfAbsent(name, key -> new JobMethod(beans, beanName, method, name, annotation));
            if (!job.isDeclaredBy(beanName, method)) {
                throw new IllegalArgumentException(
                        "the name '" + name + "' is also used by " + job + ". Give each job its own name.");
            }
            addLeaseCheck(bean, method, job::recheck);
            if (!isScoped) {
                job.bindTo(bean);
            }
            job.reschedule(schedule);
            jobs.add(job);
        } catch (IllegalArgumentException | IllegalStateException e) {
            throw AnnotatedMethods.invalid(ScheduledOnce.class, method, e.getMessage(), e);
        }
    }

    private String resolve(String text) {
        String resolved = Objects.requireNonNullElse(new EmbeddedValueResolver(beans).resolveStringValue(text), "");
        if (resolved.contains("${")) {
            throw new IllegalArgumentException("cannot resolve the placeholder in '" + text + "'");
        }
        return resolved;
    }

    /** Finds singletons that were registered directly, or created before this post-processor. */
    @Override
    public void afterSingletonsInstantiated() {
        for (String name : beans.getSingletonNames()) {
            Object bean = beans.getSingleton(name);
            if (bean != null
                    && !processedBeans.contains(name)
                    && !methodsOf(bean, name).isEmpty()) {
                throw new IllegalStateException(
                        "Cannot guard " + methodsOf(bean, name).first() + ": bean '" + name
                                + "' was not post-processed. Declare it with @Bean or @Component, and do not inject it into a"
                                + " BeanPostProcessor.");
            }
        }
        if (isUnguarded) {
            LogFactory.getLog(getClass())
                    .warn(
                            "matriarch.candidate.unguarded=true: @LeaderOnly and @ScheduledOnce methods run on every instance");
        }
    }
}
