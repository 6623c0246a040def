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

/** A {@link LeaderOnly} method of one bean. Decides whether each call runs now, later or not at all. */
final class GuardedMethod {
    private static final Log LOG = LogFactory.getLog(GuardedMethod.class);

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
                .map(timer -> new MissedTick(electionName, guard.resolve(timer.scheduler()), guard))
                .orElse(null);
        this.hasWarned = !triggers.warnings(electionName).isEmpty();
    }

    @Nullable
    Object invoke(MethodInvocation invocation) throws Throwable {
        if (triggers.isExempt(invocation.getArguments())) {
            return invocation.proceed();
        }
        Object result = admit((ProxyMethodInvocation) invocation);
        if (result != Election.Skipped.CALL) {
            return result;
        }
        return method.getReturnType() == Optional.class ? Optional.empty() : null;
    }

    private @Nullable Object admit(ProxyMethodInvocation invocation) throws Throwable {
        Object step = triggers.startupStep(invocation.getArguments(), guard.beans());
        if (step != null && startupSteps.add(step)) {
            return guard.startupCalls(electionName).invoke(invocation);
        }
        if (missedTick != null) {
            return missedTick.invoke(invocation);
        }
        Object result = guard.invoke(electionName, invocation::proceed);
        if (result == Election.Skipped.CALL && step == null && !hasWarned) {
            guard.whyNoInstanceRuns(invocation.getArguments()).ifPresent(reason -> {
                hasWarned = true;
                LOG.warn("Skipped a call of @LeaderOnly method " + AnnotatedMethods.describe(method) + " " + reason);
            });
        }
        return result;
    }
}
