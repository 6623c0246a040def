package io.matriarch.spring;

import java.lang.reflect.Method;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.aopalliance.intercept.MethodInvocation;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.support.AopUtils;
import org.springframework.util.ClassUtils;

/**
 * A {@link LeaderOnly} method of one bean. Decides whether each call runs now, later or not at all.
 *
 * <p>A call passes {@link #enter} on the caller's thread, then advice such as {@code @Async}, and then {@link #invoke}.
 */
final class GuardedMethod {
    private static final Log LOG = LogFactory.getLog(GuardedMethod.class);

    /** The attribute of an invocation that holds its {@link Origin} or its {@link StartupCalls.StartupCall}. */
    private static final String ORIGIN = GuardedMethod.class.getName();

    private enum Origin {
        EXEMPT_EVENT,
        TIMER,
        REPEATED_STARTUP_STEP,
        OTHER
    }

    private final Method method;
    private final String electionName;
    private final Triggers triggers;
    private final Guard guard;
    private final @Nullable MissedTick missedTick;
    private final Set<Object> startupSteps = ConcurrentHashMap.newKeySet();

    /** Whether the log says that calls are lost, which it does once. */
    private volatile boolean hasWarned;

    GuardedMethod(Method method, String electionName, Triggers triggers, Guard guard) {
        this.method = method;
        this.electionName = electionName;
        this.triggers = triggers;
        this.guard = guard;
        this.missedTick = triggers.timer()
                .map(timer -> new MissedTick(method, electionName, guard.resolve(timer.scheduler()), guard))
                .orElse(null);
        this.hasWarned = !triggers.warnings(electionName).isEmpty();
    }

    /**
     * Records where a call comes from, and holds back the calls that must wait.
     *
     * @param exposed the bean's outermost proxy
     */
    @Nullable
    Object enter(ProxyMethodInvocation invocation, Object exposed) throws Throwable {
        Object origin = originOf(invocation, exposed);
        invocation.setUserAttribute(ORIGIN, origin);
        boolean proceeds = origin instanceof StartupCalls.StartupCall call
                ? guard.startupCalls(electionName).enter(call)
                : origin != Origin.TIMER || missedTick == null || missedTick.enter();
        return proceeds ? invocation.proceed() : skippedResult();
    }

    private Object originOf(ProxyMethodInvocation invocation, Object exposed) {
        StartupCalls.StartupCall repeated = StartupCalls.takeReplayed(this);
        if (repeated != null) {
            return repeated;
        }
        Object event = triggers.event(invocation.getArguments());
        if (triggers.isExemptDelivery(event)) {
            return Origin.EXEMPT_EVENT;
        }
        if (missedTick != null && triggers.isTimerCall()) {
            return Origin.TIMER;
        }
        Object step = triggers.startupStep(event, guard.beans());
        if (step == null || !startupSteps.add(step)) {
            return step == null ? Origin.OTHER : Origin.REPEATED_STARTUP_STEP;
        }
        // The outermost proxy may implement only interfaces.
        Method called = ClassUtils.getInterfaceMethodIfPossible(
                invocation.getMethod(), invocation.getProxy().getClass());
        Object proxy = called.getDeclaringClass().isInstance(exposed) ? exposed : invocation.getProxy();
        Object[] arguments = invocation.getArguments().clone();
        return new StartupCalls.StartupCall(
                this, method, () -> AopUtils.invokeJoinpointUsingReflection(proxy, called, arguments));
    }

    @Nullable
    Object invoke(MethodInvocation invocation) throws Throwable {
        Object result = admit((ProxyMethodInvocation) invocation);
        return result == Election.Skipped.CALL ? skippedResult() : result;
    }

    @Nullable
    Object skippedResult() {
        return method.getReturnType() == Optional.class ? Optional.empty() : null;
    }

    private @Nullable Object admit(ProxyMethodInvocation invocation) throws Throwable {
        Object origin = invocation.getUserAttribute(ORIGIN);
        if (origin == Origin.EXEMPT_EVENT) {
            return invocation.proceed();
        }
        if (origin instanceof StartupCalls.StartupCall call) {
            return guard.startupCalls(electionName).invoke(call, invocation::proceed);
        }
        Object result = guard.invoke(electionName, invocation::proceed);
        if (result == Election.Skipped.CALL && origin == Origin.TIMER && missedTick != null) {
            missedTick.keep(invocation.getProxy());
        } else if (result == Election.Skipped.CALL && origin == Origin.OTHER && !hasWarned) {
            guard.whyNoInstanceRuns(invocation.getArguments()).ifPresent(reason -> {
                hasWarned = true;
                LOG.warn("Skipped a call of @LeaderOnly method " + AnnotatedMethods.describe(method) + " " + reason);
            });
        }
        return result;
    }
}
