package io.matriarch.spring;

import java.lang.reflect.Method;
import java.util.Collections;
import java.util.Objects;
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
 * <p>A call passes {@link #enter} on the caller's thread, then advice such as {@code @Async}, then {@link #invoke}, then
 * advice such as {@code @Transactional}, and last {@link #recheck}.
 */
final class GuardedMethod {
    private static final Log LOG = LogFactory.getLog(GuardedMethod.class);

    /** The attribute of an invocation that holds its {@link Origin}, {@link HandlerCall} or {@link StartupCalls.StartupCall}. */
    private static final String ORIGIN = GuardedMethod.class.getName();

    private static final Object UNKNOWN_EVENT = new Object();

    private enum Origin {
        EXEMPT_EVENT,
        EVENT,
        TIMER,
        /** A call by the application's own code. */
        DIRECT
    }

    private final Class<?> type;
    private final Method method;
    private final String electionName;
    private final LeaderOnly annotation;
    private final Triggers triggers;
    private final Guard guard;
    private final @Nullable MissedTick missedTick;
    private final Set<Dispatcher> dispatchers;
    private final boolean isAsync;
    private final boolean hasUnannouncedTimer;

    /** The {@link Call} or the {@link Origin#EXEMPT_EVENT} with which the thread has passed {@link #invoke}. */
    @SuppressWarnings("ThreadLocalUsage") // removed after each call
    private final ThreadLocal<@Nullable Object> admitted = new ThreadLocal<>();

    private final Set<Object> startupSteps = ConcurrentHashMap.newKeySet();

    private final Set<String> reportedReasons = ConcurrentHashMap.newKeySet();

    GuardedMethod(
            Class<?> type, Method method, String electionName, LeaderOnly annotation, Triggers triggers, Guard guard) {
        this.type = type;
        this.method = method;
        this.electionName = electionName;
        this.annotation = annotation;
        this.triggers = triggers;
        this.guard = guard;
        this.missedTick = triggers.timer()
                .map(timer -> new MissedTick(method, electionName, guard.resolve(timer.scheduler()), guard))
                .orElse(null);
        this.dispatchers = Dispatcher.declaredBy(type, method);
        this.isAsync = AnnotatedMethods.isAsync(type, method);
        this.hasUnannouncedTimer = triggers.isScheduled() && !TimerPostProcessor.announcesAllTimers(guard.beans());
    }

    Method method() {
        return method;
    }

    String electionName() {
        return electionName;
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
        if (origin instanceof HandlerCall handlerCall) {
            return handlerCall.enter(invocation::proceed);
        }
        if (origin == Origin.DIRECT && isAsync && throwsIfSkipped()) {
            // The caller would not see an exception on the worker thread.
            Optional<Election> election = guard.election(electionName);
            if (election.map(one -> one.admission(Election.Work.DIRECT)).isEmpty()) {
                election.ifPresent(Election::countSkippedCall);
                reportSkippedCall();
            }
        }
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
        Delivery delivery = Delivery.take(type, method);
        if (delivery == null) {
            Set<Dispatcher> all = guard.containers().dispatchersOf(this, dispatchers);
            if (!all.isEmpty()) {
                return new HandlerCall(this, Collections.min(all), guard);
            }
            delivery = assumedDelivery(invocation.getArguments());
        }
        Object event = delivery == null ? null : Triggers.payloadOf(delivery.event());
        if (delivery != null && event == null) {
            return Origin.TIMER;
        }
        if (event != null && triggers.isExempt(event.getClass())) {
            return Origin.EXEMPT_EVENT;
        }
        Object step = triggers.startupStep(event, guard.beans());
        if (step == null || !startupSteps.add(step)) {
            return event == null ? Origin.DIRECT : Origin.EVENT;
        }
        // The outermost proxy may implement only interfaces.
        Method called = ClassUtils.getInterfaceMethodIfPossible(
                invocation.getMethod(), invocation.getProxy().getClass());
        Object proxy = called.getDeclaringClass().isInstance(exposed) ? exposed : invocation.getProxy();
        Object[] arguments = invocation.getArguments().clone();
        return new StartupCalls.StartupCall(
                this, method, () -> AopUtils.invokeJoinpointUsingReflection(proxy, called, arguments));
    }

    /** Where Spring's calls cannot be announced, every call counts as one of them. */
    private @Nullable Delivery assumedDelivery(@Nullable Object[] arguments) {
        if (triggers.implementsListener() || !guard.listeners().announces(method)) {
            return new Delivery(method, arguments.length == 0 ? UNKNOWN_EVENT : arguments[0]);
        }
        return hasUnannouncedTimer ? new Delivery(method, null) : null;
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

    /** Runs directly before the method, each time that advice proceeds. */
    @Nullable
    Object recheck(MethodInvocation invocation) throws Throwable {
        Object admission = admitted.get();
        if (admission instanceof Call call) {
            call.requireLease(method);
            guard.fenceTransactionsInProgress(call);
        }
        if (admission != null || ((ProxyMethodInvocation) invocation).getUserAttribute(ORIGIN) == Origin.EXEMPT_EVENT) {
            return invocation.proceed();
        }
        // Advice has moved the call to another thread, which must be interrupted and waited for too.
        Object result = guard.invoke(electionName, Election.Work.MOVED, invocation::proceed);
        if (result == Election.Skipped.CALL) {
            throw new NotLeaderException(method, null);
        }
        return result;
    }

    private @Nullable Object proceed(MethodInvocation invocation, @Nullable Object admission) throws Throwable {
        Object outer = admitted.get();
        admitted.set(admission);
        try {
            return invocation.proceed();
        } catch (RuntimeException e) {
            throw admission instanceof Call call ? call.explain(e) : e;
        } finally {
            if (outer == null) {
                admitted.remove();
            } else {
                admitted.set(outer);
            }
        }
    }

    private @Nullable Object admit(ProxyMethodInvocation invocation) throws Throwable {
        Object origin = invocation.getUserAttribute(ORIGIN);
        if (origin == Origin.EXEMPT_EVENT) {
            return proceed(invocation, origin);
        }
        Election.Body body = () -> proceed(invocation, Call.current());
        if (origin instanceof HandlerCall handlerCall) {
            return handlerCall.invoke(body);
        }
        if (origin instanceof StartupCalls.StartupCall call) {
            return guard.startupCalls(electionName).invoke(call, body);
        }
        Election.Work work = origin == Origin.TIMER ? Election.Work.NEW : Election.Work.DIRECT;
        Object result = guard.invoke(electionName, work, origin == Origin.TIMER ? () -> runForTimer(body) : body);
        if (result == Election.Skipped.CALL && origin == Origin.TIMER && missedTick != null) {
            missedTick.keep(invocation.getProxy());
        } else if (result == Election.Skipped.CALL && origin == Origin.DIRECT) {
            reportSkippedCall();
        }
        return result;
    }

    /** The scheduler would log an error for a call that the end of its leadership has cut short, as every deployment does. */
    private @Nullable Object runForTimer(Election.Body body) throws Throwable {
        Call call = Objects.requireNonNull(Call.current());
        try {
            return body.proceed();
        } catch (Exception e) {
            if (!call.hasLostLease()) {
                throw e;
            }
            LOG.info("@LeaderOnly method " + AnnotatedMethods.describe(method) + " stopped after its leadership with "
                    + e);
            return skippedResult();
        }
    }

    /** The caller of a {@code void} method cannot see that it was skipped, so only the annotation can permit that. */
    private boolean throwsIfSkipped() {
        return annotation.throwIfSkipped() || (method.getReturnType() == void.class && !annotation.returnIfSkipped());
    }

    private void reportSkippedCall() {
        if (throwsIfSkipped()) {
            String advice = ". If this call may be dropped, add returnIfSkipped = true to @LeaderOnly.";
            throw new NotLeaderException(method, annotation.throwIfSkipped() ? "" : advice, null);
        }
        guard.whyNoInstanceRuns()
                .filter(reportedReasons::add)
                .ifPresent(reason -> LOG.warn("Skipped a call of @LeaderOnly method "
                        + AnnotatedMethods.describe(method) + " " + reason + " This is logged once."));
    }
}
