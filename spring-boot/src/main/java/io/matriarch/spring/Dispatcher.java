package io.matriarch.spring;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.http.HttpStatus;
import org.springframework.util.ClassUtils;
import org.springframework.web.server.ResponseStatusException;

/**
 * A framework that reports success to a client or broker when a handler method returns. Calls of a handler are refused instead of skipped.
 * A method with several dispatchers is refused as the first of them requires.
 */
enum Dispatcher {
    KAFKA("org.springframework.kafka."),
    RABBIT("org.springframework.amqp.core.", "org.springframework.amqp.rabbit."),
    JMS("jakarta.jms.", "org.springframework.jms."),
    WEB("org.springframework.web."),
    /** Consumes messages, without a container that the starter manages. */
    OTHER_MESSAGES("org.springframework.", "jakarta.", "io.awspring.cloud.", "org.apache.pulsar."),
    OTHER_REQUESTS;

    /** The actuator also works without spring-web. */
    private static final boolean HAS_WEB = ClassUtils.isPresent(
            "org.springframework.web.server.ResponseStatusException", Dispatcher.class.getClassLoader());

    private static final String MESSAGE_MAPPING = "org.springframework.messaging.handler.annotation.MessageMapping";

    /** The annotations and meta-annotations of handlers. */
    private static final Map<String, Dispatcher> ANNOTATIONS = Map.ofEntries(
            Map.entry("org.springframework.jms.annotation.JmsListener", JMS),
            Map.entry("org.springframework.kafka.annotation.KafkaListener", KAFKA),
            Map.entry("org.springframework.kafka.annotation.KafkaHandler", KAFKA),
            Map.entry("org.springframework.amqp.rabbit.annotation.RabbitListener", RABBIT),
            Map.entry("org.springframework.amqp.rabbit.annotation.RabbitHandler", RABBIT),
            Map.entry("org.springframework.web.bind.annotation.RequestMapping", WEB),
            Map.entry("org.springframework.web.service.annotation.HttpExchange", WEB),
            Map.entry("org.springframework.boot.actuate.endpoint.annotation.ReadOperation", WEB),
            Map.entry("org.springframework.boot.actuate.endpoint.annotation.WriteOperation", WEB),
            Map.entry("org.springframework.boot.actuate.endpoint.annotation.DeleteOperation", WEB),
            Map.entry("org.springframework.integration.annotation.ServiceActivator", OTHER_MESSAGES),
            Map.entry("io.awspring.cloud.sqs.annotation.SqsListener", OTHER_MESSAGES),
            Map.entry("org.springframework.jmx.export.annotation.ManagedOperation", OTHER_REQUESTS),
            Map.entry("org.springframework.graphql.data.method.annotation.SchemaMapping", OTHER_REQUESTS),
            Map.entry("jakarta.ws.rs.HttpMethod", OTHER_REQUESTS));

    /** The methods of listener and handler interfaces. */
    private static final Set<String> HANDLER_METHODS =
            Set.of("onMessage", "onMessageBatch", "handleMessage", "handleRequest");

    /** The packages of those interfaces. An application's own method can have the same name. */
    @SuppressWarnings("ImmutableEnumChecker") // from List.of
    private final List<String> packages;

    Dispatcher(String... packages) {
        this.packages = List.of(packages);
    }

    /** Returns the dispatchers for which the method is declared as a handler. Empty for any other method. */
    static Set<Dispatcher> declaredBy(Class<?> type, Method method) {
        MergedAnnotations annotations = MergedAnnotations.from(method, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY);
        Set<Dispatcher> declared = EnumSet.noneOf(Dispatcher.class);
        ANNOTATIONS.forEach((annotation, dispatcher) -> {
            if (annotations.isPresent(annotation)) {
                declared.add(dispatcher);
            }
        });
        if (HANDLER_METHODS.contains(method.getName())) {
            interfacesDeclaring(type, method)
                    .flatMap(contract -> owning(contract).stream())
                    .forEach(declared::add);
        }
        // The listener annotations of the brokers have this one too.
        if (declared.isEmpty() && annotations.isPresent(MESSAGE_MAPPING)) {
            declared.add(OTHER_MESSAGES);
        }
        return declared;
    }

    private static Stream<Class<?>> interfacesDeclaring(Class<?> type, Method method) {
        return ClassUtils.getAllInterfacesForClassAsSet(type).stream()
                .flatMap(implemented -> Arrays.stream(implemented.getMethods()))
                .filter(declared -> method.equals(AopUtils.getMostSpecificMethod(declared, type)))
                .map(Method::getDeclaringClass);
    }

    private static Optional<Dispatcher> owning(Class<?> contract) {
        return Arrays.stream(values())
                .filter(dispatcher -> dispatcher.packages.stream().anyMatch(contract.getName()::startsWith))
                .findFirst();
    }

    /** Whether this is a listener container that the starter starts and stops. */
    boolean isContainer() {
        return this == JMS || this == KAFKA || this == RABBIT;
    }

    /** Whether a message is acknowledged when the handler returns. */
    boolean acknowledges() {
        return isContainer() || this == OTHER_MESSAGES;
    }

    /** Returns what the handler must throw so that another instance can receive the request or message. */
    Throwable refusal(NotLeaderException reason) {
        return switch (this) {
            case KAFKA -> new KafkaContainer.RecordRefusedError(reason);
            case RABBIT -> RabbitContainer.requeue(reason);
            case WEB -> HAS_WEB ? Http.unavailable(reason) : reason;
            case JMS, OTHER_MESSAGES, OTHER_REQUESTS -> reason;
        };
    }

    /** Separate because spring-web is optional. */
    private static final class Http {
        static Throwable unavailable(NotLeaderException reason) {
            return new ResponseStatusException(
                    HttpStatus.SERVICE_UNAVAILABLE, "This instance is not the leader", reason);
        }
    }
}
