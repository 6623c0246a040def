package io.matriarch.spring;

/**
 * A position in a topic that the broker keeps between consumers: a durable JMS subscription, or a Kafka consumer group.
 *
 * @param identity equal for the instances that use the same subscription
 * @param settings names the settings that make up the identity, for error messages
 */
record DurableSubscription(String topic, String identity, String settings) {}
