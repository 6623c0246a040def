package io.matriarch.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.amqp.rabbit.annotation.EnableRabbit;
import org.springframework.amqp.rabbit.annotation.Exchange;
import org.springframework.amqp.rabbit.annotation.Queue;
import org.springframework.amqp.rabbit.annotation.QueueBinding;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.config.SimpleRabbitListenerContainerFactory;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.EnableKafka;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;

/** Tests that instances must share their consumer group or queue. The containers never start, so there is no broker. */
@VerifyTier
class SubscriptionCheckTest extends ApplicationFixture {
    @EnableKafka
    static class GroupListener {
        @Bean
        static ConcurrentKafkaListenerContainerFactory<String, String> kafkaListenerContainerFactory(
                @Value("${factory-group:default}") String group) {
            ConcurrentKafkaListenerContainerFactory<String, String> factory =
                    new ConcurrentKafkaListenerContainerFactory<>();
            factory.setConsumerFactory(new DefaultKafkaConsumerFactory<>(Map.of("group.id", group)));
            return factory;
        }

        @LeaderOnly
        @KafkaListener(topics = "orders", groupId = "${listener-group:}", autoStartup = "false")
        public void on(String order) {}
    }

    private SpringApplicationBuilder member(String property, String group) {
        return application(GroupListener.class).properties(property + "=" + group);
    }

    @ParameterizedTest
    @ValueSource(strings = {"listener-group", "factory-group"})
    void otherConsumerGroup_failsStartup_untilItsRecordIsDeleted(String property) throws Exception {
        run(member(property, "old")).close();
        run(member(property, "old")).close();

        String failure = startupFailure(member(property, "new"));

        assertThat(failure).contains("GroupListener.on", "orders", "'old'", "'new'");
        Matcher znode = Pattern.compile(path + "/\\S+\\w").matcher(failure);
        assertThat(znode.find()).isTrue();
        closeLater(new ZooKeeper(ensemble.connectString(), 10_000, event -> {})).delete(znode.group(), -1);
        assertThat(run(member(property, "new")).isRunning()).isTrue();
    }

    static class TwoGroups {
        @LeaderOnly
        @KafkaListener(id = "${first}", topics = "orders", groupId = "eu", autoStartup = "false")
        @KafkaListener(id = "${second}", topics = "orders", groupId = "us", autoStartup = "false")
        public void on(String order) {}
    }

    /** The registry lists its containers by their IDs, which Spring otherwise generates. */
    @Test
    void twoGroupsOfOneMethod_areRecognizedInAnyOrder() {
        run(application(GroupListener.class, TwoGroups.class).properties("first=a", "second=b"))
                .close();
        assertThat(run(application(GroupListener.class, TwoGroups.class).properties("first=b", "second=a"))
                        .isRunning())
                .isTrue();
    }

    @EnableRabbit
    static class BoundListener {
        @Bean
        static SimpleRabbitListenerContainerFactory rabbitListenerContainerFactory() {
            SimpleRabbitListenerContainerFactory factory = new SimpleRabbitListenerContainerFactory();
            factory.setConnectionFactory(new CachingConnectionFactory("127.0.0.1"));
            return factory;
        }

        @LeaderOnly
        @RabbitListener(
                bindings = @QueueBinding(value = @Queue("${queue:}"), exchange = @Exchange("news")),
                autoStartup = "false")
        public void on(String text) {}
    }

    @Test
    void anonymousQueue_failsStartup_untilItHasAName() {
        assertThat(startupFailure(application(BoundListener.class))).contains("BoundListener.on", "anonymous");
        assertThat(run(application(BoundListener.class).properties("queue=news"))
                        .isRunning())
                .isTrue();
    }
}
