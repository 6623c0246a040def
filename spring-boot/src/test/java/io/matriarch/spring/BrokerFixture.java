package io.matriarch.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.Candidacy;
import io.matriarch.harness.await.Await;
import io.matriarch.harness.process.ChildProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.ConfigurableApplicationContext;

/** The tests that every kind of message listener passes, with two instances and a real broker. */
abstract class BrokerFixture extends ApplicationFixture {
    static final Duration BROKER_TIMEOUT = Duration.ofMinutes(3);

    final String queue = path.substring(1);

    /** Records each message. The first instance blocks on the messages "slow" and "late". */
    static class Orders {
        @Autowired
        Journal journal;

        @Autowired
        Guarded guarded;

        @Value("${instance}")
        String instance;

        /** Called by the container before the guard. */
        void received(String order) {
            blockOn("late", order);
        }

        void handle(String order) {
            blockOn("slow", order);
            if (order.equals("slow") && !CurrentLeadership.get().isCurrent()) {
                throw new IllegalStateException("cut short");
            }
            inThread(() -> guarded.run(() -> journal.add(instance + " " + order)))
                    .join(); // also during a drain
        }

        private void blockOn(String expected, String order) {
            if (instance.equals("first") && order.equals(expected)) {
                journal.add("blocked");
                journal.hang();
            }
        }
    }

    static void awaitPort(ChildProcess server, int port) {
        Await.await().atMost(BROKER_TIMEOUT).until(() -> {
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                return socket.isConnected();
            } catch (IOException e) {
                return !server.isAlive();
            }
        });
        assertThat(server.isAlive()).as(server::output).isTrue();
    }

    /** Returns the configuration with the listener, which consumes {@code ${queue}}. */
    abstract Class<?> consumer();

    abstract void send(String order);

    ConfigurableApplicationContext start(String instance) {
        return run(application(consumer(), Orders.class, Guarded.class)
                .properties("queue=" + queue, "instance=" + instance));
    }

    private ConfigurableApplicationContext startLeader() {
        send("0");
        ConfigurableApplicationContext first = start("first");
        journal.await("first 0");
        return first;
    }

    @Test
    void onlyTheLeaderConsumes_andHandoversNeitherLoseNorRepeatAMessage() throws Exception {
        ConfigurableApplicationContext first = startLeader();
        ConfigurableApplicationContext second = start("second");
        awaitCandidates(path, 2);
        List.of("1", "2", "slow", "3", "4").forEach(this::send);
        journal.await("blocked");
        assertStillHeld(requestStepDown(first));
        journal.release();
        awaitLeadership(second.getBean(Candidacy.class));
        send("5");
        journal.await("second 5");
        second.close();
        send("6");
        journal.await("first 6");
        eventually(() -> assertThat(journal.entries())
                .contains("first 1", "first 2", "first slow")
                .map(entry -> entry.replaceFirst("(first|second) ", ""))
                .containsExactlyInAnyOrder("0", "1", "2", "blocked", "slow", "3", "4", "5", "6"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"late", "slow"})
    void messageWithoutALease_reachesTheNextLeader(String order) throws Exception {
        Candidacy first = startLeader().getBean(Candidacy.class);
        ConfigurableApplicationContext second = start("second");
        awaitCandidates(path, 2);
        send(order);
        journal.await("blocked");
        first.resign(Duration.ZERO);
        eventually(() -> assertThat(first.leadership()).isEmpty());
        journal.release();
        journal.await("second " + order);
        second.close();
        send("again");
        journal.await("first again");
        assertThat(journal.entries()).doesNotContain("first " + order, "dead letter");
    }
}
