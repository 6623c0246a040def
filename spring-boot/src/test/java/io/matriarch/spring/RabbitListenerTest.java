package io.matriarch.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.junit.ReleaseTier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.amqp.AmqpRejectAndDontRequeueException;
import org.springframework.amqp.rabbit.annotation.EnableRabbit;
import org.springframework.amqp.rabbit.annotation.RabbitHandler;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.config.SimpleRabbitListenerContainerFactory;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Bean;

/** Runs {@code @RabbitListener} against a RabbitMQ server, with a container that rejects every failed message for good. */
@ReleaseTier
class RabbitListenerTest extends BrokerFixture {
    /** The script in the PATH would switch to the package's user and directories. */
    private static final Path SERVER = Path.of("/usr/lib/rabbitmq/bin/rabbitmq-server");

    private static final Deque<AutoCloseable> STARTED = new ArrayDeque<>();

    private static CachingConnectionFactory connections;

    @BeforeAll
    static void startBroker(@TempDir Path directory) {
        assumeTrue(Files.isExecutable(SERVER), "requires apt-get install rabbitmq-server");
        int mapperPort = FreePorts.next();
        int port = FreePorts.next();
        // Erlang would otherwise start a port mapper that outlives the test.
        Map<String, String> mapper =
                Map.of("ERL_EPMD_ADDRESS", "127.0.0.1", "ERL_EPMD_PORT", String.valueOf(mapperPort));
        launch(ProcessCommand.of("epmd").env(mapper).outputTo(directory.resolve("epmd.log")), mapperPort);
        ProcessCommand server = ProcessCommand.of(SERVER.toString())
                .in(directory)
                .env(mapper)
                .env("HOME", directory.toString())
                .env(
                        "ERL_AFLAGS",
                        "+S 1 +sbwt none +sbwtdio none -start_epmd false -kernel inet_dist_use_interface {127,0,0,1}")
                .env("RABBITMQ_NODENAME", "orders@localhost")
                .env("RABBITMQ_NODE_IP_ADDRESS", "127.0.0.1")
                .env("RABBITMQ_NODE_PORT", String.valueOf(port))
                .env("RABBITMQ_DIST_PORT", String.valueOf(FreePorts.next()))
                .outputTo(directory.resolve("server.log"));
        for (String name : List.of("CONF_ENV_FILE", "CONFIG_FILE", "ENABLED_PLUGINS_FILE", "MNESIA_BASE", "LOG_BASE")) {
            server = server.env("RABBITMQ_" + name, directory.resolve(name).toString());
        }
        launch(server, port);
        connections = new CachingConnectionFactory("127.0.0.1", port);
        STARTED.push(connections::destroy);
    }

    private static void launch(ProcessCommand command, int port) {
        ChildProcess process = command.start();
        STARTED.push(process);
        awaitPort(process, port);
    }

    @AfterAll
    static void stopBroker() throws Exception {
        while (!STARTED.isEmpty()) {
            STARTED.pop().close();
        }
    }

    @EnableRabbit
    @RabbitListener(queues = "${queue}")
    static class OrderListener {
        @Autowired
        Orders orders;

        @Bean
        static SimpleRabbitListenerContainerFactory rabbitListenerContainerFactory(Orders orders) {
            SimpleRabbitListenerContainerFactory factory = new SimpleRabbitListenerContainerFactory();
            factory.setConnectionFactory(connections);
            factory.setDefaultRequeueRejected(false);
            factory.setAdviceChain((MethodInterceptor) delivery -> {
                try {
                    return delivery.proceed();
                } catch (RuntimeException e) {
                    throw new AmqpRejectAndDontRequeueException("as a retry's recoverer does", e);
                }
            });
            factory.setAfterReceivePostProcessors(message -> {
                orders.received(new String(message.getBody(), UTF_8));
                return message;
            });
            return factory;
        }

        @LeaderOnly
        @RabbitHandler
        public void on(String order) {
            orders.handle(order);
        }
    }

    @Override
    Class<?> consumer() {
        return OrderListener.class;
    }

    @Override
    void send(String order) {
        RabbitTemplate template = new RabbitTemplate(connections);
        template.execute(channel -> channel.queueDeclare(queue, true, false, false, null));
        template.convertAndSend(queue, order);
    }
}
