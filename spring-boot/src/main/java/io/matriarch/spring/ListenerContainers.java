package io.matriarch.spring;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.config.SingletonBeanRegistry;
import org.springframework.context.SmartLifecycle;
import org.springframework.util.ClassUtils;

/**
 * Finds the listener containers of {@link LeaderOnly} methods, and takes them over before Spring starts them. Fails the startup if
 * a listener could lose messages.
 */
final class ListenerContainers implements SmartLifecycle {
    /** Limits how long a refused message waits for its container to stop. */
    private static final Duration STOPPING_TIMEOUT = Duration.ofSeconds(5);

    private static final String UNMANAGED = "it has no listener container that the starter can stop on a follower."
            + " Use a standard container for JMS, a Kafka consumer group or a RabbitMQ queue, as a bean or with"
            + " @EnableJms, @EnableKafka or @EnableRabbit. For any other container, remove @LeaderOnly, turn off its"
            + " automatic start, and start and stop it on CandidacyEvent.Leading and CandidacyEvent.SteppedDown.";

    private final Guard guard;
    private final Map<GuardedMethod, List<LeaderContainer>> byMethod = new ConcurrentHashMap<>();

    /** Guarded by {@code this}. */
    private final Set<BrokerContainer> adopted = new HashSet<>();

    private volatile boolean isRunning;

    ListenerContainers(Guard guard) {
        this.guard = guard;
    }

    boolean manages(GuardedMethod method) {
        return byMethod.containsKey(method);
    }

    /** Adds the dispatchers of the method's containers, whose listener need not have an annotation. */
    Set<Dispatcher> dispatchersOf(GuardedMethod method, Set<Dispatcher> declared) {
        List<LeaderContainer> containers = byMethod.get(method);
        return containers == null
                ? declared
                : Stream.concat(declared.stream(), containers.stream().map(LeaderContainer::dispatcher))
                        .collect(Collectors.toSet());
    }

    /** Takes over the containers that are new, in an order that is the same on all instances. */
    void adopt() {
        List<BrokerContainer> all = findAll();
        all.removeIf(container -> ListenerMethods.of(container.listener()).isEmpty());
        all.sort(Comparator.comparing(container -> container
                .durableSubscription()
                .map(DurableSubscription::identity)
                .orElse("")));
        for (BrokerContainer container : all) {
            guard.election(ListenerMethods.of(container.listener()).get(0).electionName())
                    .ifPresent(election -> takeOver(container, all, election));
        }
    }

    private synchronized void takeOver(BrokerContainer container, List<BrokerContainer> all, Election election) {
        List<GuardedMethod> methods = ListenerMethods.of(container.listener());
        GuardedMethod first = methods.get(0);
        if (methods.stream().anyMatch(method -> !method.electionName().equals(first.electionName()))) {
            String problem =
                    "its listener container also has a handler with another election. Use one name for all of them.";
            throw AnnotatedMethods.invalid(LeaderOnly.class, first.method(), problem, null);
        }
        if (!adopted.add(container)) {
            return;
        }
        SubscriptionCheck subscription = container
                .durableSubscription()
                .map(own -> new SubscriptionCheck(
                        guard.session(), election.ownPath(), keyOf(container, all), first.method(), own))
                .orElse(null);
        LeaderContainer managed = new LeaderContainer(
                container,
                first.method(),
                election,
                subscription,
                () -> findAll().contains(container));
        methods.forEach(method -> byMethod.computeIfAbsent(method, key -> new CopyOnWriteArrayList<>())
                .add(managed));
        managed.takeOver(delivery -> new HandlerCall(first, container.dispatcher(), guard).enter(delivery::proceed));
    }

    /**
     * One method can have several subscriptions of a topic. Their number is part of the key, so that a version with more or fewer of them
     * has records of its own.
     */
    private static String keyOf(BrokerContainer container, List<BrokerContainer> all) {
        String listener = listenerOf(container);
        List<BrokerContainer> siblings =
                all.stream().filter(other -> listenerOf(other).equals(listener)).toList();
        return listener + " " + (siblings.indexOf(container) + 1) + " of " + siblings.size();
    }

    private static String listenerOf(BrokerContainer container) {
        Method method = ListenerMethods.of(container.listener()).get(0).method();
        return method.getDeclaringClass().getName() + "." + method.getName() + " "
                + container
                        .durableSubscription()
                        .map(DurableSubscription::topic)
                        .orElse("");
    }

    private void refuseHandoverProblem(BrokerContainer container) {
        for (GuardedMethod method : ListenerMethods.of(container.listener())) {
            container.handoverProblem(guard.beans()).ifPresent(problem -> {
                throw AnnotatedMethods.invalid(LeaderOnly.class, method.method(), problem, null);
            });
        }
    }

    /** Another container would run on followers too, and its broker may drop each message that they refuse. */
    private void refuseOtherContainers(Object bean) {
        for (GuardedMethod method : EntryAdvisor.guardsOf(bean).values()) {
            Class<?> type = ClassUtils.getUserClass(AopProxyUtils.ultimateTargetClass(bean));
            if (byMethod.getOrDefault(method, List.of()).size()
                    < MessageListeners.containersOf(type, method.method())) {
                throw AnnotatedMethods.invalid(LeaderOnly.class, method.method(), UNMANAGED, null);
            }
        }
    }

    private List<BrokerContainer> findAll() {
        List<BrokerContainer> all = new ArrayList<>();
        if (isPresent("org.springframework.jms.listener.MessageListenerContainer")
                && isPresent("jakarta.jms.Session")) {
            all.addAll(JmsContainer.findAll(guard.beans()));
        }
        if (isPresent("org.springframework.kafka.listener.MessageListenerContainer")) {
            all.addAll(KafkaContainer.findAll(guard.beans()));
        }
        if (isPresent("org.springframework.amqp.rabbit.listener.AbstractMessageListenerContainer")) {
            all.addAll(RabbitContainer.findAll(guard.beans()));
        }
        return all;
    }

    private static boolean isPresent(String className) {
        return ClassUtils.isPresent(className, ListenerContainers.class.getClassLoader());
    }

    /** Delays a refusal until the container stops. Otherwise the message would come back at once and use up its delivery attempts. */
    void awaitStopping(GuardedMethod method) {
        if (!guard.isClosed()) {
            adopt();
        }
        List<LeaderContainer> containers = byMethod.getOrDefault(method, List.of());
        Monitors.poll(
                () -> containers.stream().noneMatch(LeaderContainer::mustStop),
                System.nanoTime() + STOPPING_TIMEOUT.toNanos());
    }

    @Override
    public int getPhase() {
        return Integer.MIN_VALUE;
    }

    @Override
    public void start() {
        isRunning = true;
        findAll().forEach(this::refuseHandoverProblem); // before a subscription that cannot work is recorded
        adopt();
        SingletonBeanRegistry singletons = (SingletonBeanRegistry) guard.beans();
        Stream.of(singletons.getSingletonNames())
                .flatMap(name -> Stream.ofNullable(singletons.getSingleton(name)))
                .forEach(this::refuseOtherContainers);
        // Stops at the first check without a response, so that unreachable servers delay the startup only once.
        boolean _ = byMethod.values().stream()
                .flatMap(List::stream)
                .distinct()
                .allMatch(LeaderContainer::checkSubscription);
    }

    /** The containers have stopped with their elections. */
    @Override
    public void stop() {
        isRunning = false;
    }

    @Override
    public boolean isRunning() {
        return isRunning;
    }
}
