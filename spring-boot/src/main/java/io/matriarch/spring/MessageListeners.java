package io.matriarch.spring;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;

/** Recognizes the methods to which a listener container delivers a broker's messages, also those of brokers that are not supported. */
final class MessageListeners {
    private static final String MESSAGE_MAPPING = "org.springframework.messaging.handler.annotation.MessageMapping";

    /** The annotations that declare a listener, besides each {@code @…Listener} that has {@link #MESSAGE_MAPPING}. */
    private static final Set<String> ANNOTATIONS = Set.of(
            "org.springframework.kafka.annotation.KafkaHandler",
            "org.springframework.amqp.rabbit.annotation.RabbitHandler",
            "org.springframework.pulsar.annotation.PulsarReader",
            "io.awspring.cloud.sqs.annotation.SqsListener",
            "io.awspring.cloud.sqs.annotation.SqsHandler");

    private static final Set<String> INTERFACE_METHODS =
            Set.of("onMessage", "onMessageBatch", "onDelivery", "onShareRecord", "onStreamMessage", "received");

    /** The packages of listener interfaces. An application's own interface can have a method of the same name. */
    private static final List<String> LIBRARIES = List.of(
            "jakarta.jms.",
            "org.springframework.",
            "org.apache.pulsar.",
            "org.apache.rocketmq.",
            "io.awspring.cloud.",
            "com.azure.spring.");

    private MessageListeners() {}

    /** Returns the least number of containers that deliver to the method: one for each annotation, and 0 unless it is a listener. */
    static long containersOf(Class<?> type, Method method) {
        long annotated = MergedAnnotations.from(method, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY).stream()
                .filter(annotation -> declaresListener(annotation.getType()))
                .map(MergedAnnotation::getRoot)
                .map(MergedAnnotation::synthesize)
                .distinct() // an override may repeat the annotation of its interface
                .count();
        return annotated == 0 && implementsListener(type, method) ? 1 : annotated;
    }

    private static boolean declaresListener(Class<? extends Annotation> annotation) {
        return ANNOTATIONS.contains(annotation.getName())
                || (annotation.getSimpleName().endsWith("Listener")
                        && Arrays.stream(annotation.getAnnotations())
                                .anyMatch(
                                        meta -> meta.annotationType().getName().equals(MESSAGE_MAPPING)));
    }

    private static boolean implementsListener(Class<?> type, Method method) {
        return INTERFACE_METHODS.contains(method.getName())
                && ClassUtils.getAllInterfacesForClassAsSet(type).stream()
                        .flatMap(implemented -> Arrays.stream(implemented.getMethods()))
                        .filter(declared -> LIBRARIES.stream()
                                .anyMatch(declared.getDeclaringClass().getName()::startsWith))
                        .anyMatch(declared -> method.equals(AopUtils.getMostSpecificMethod(declared, type)));
    }
}
