package com.example.billing;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.matriarch.testkit.TestEnsemble;
import io.matriarch.testkit.junit.Matriarch;
import java.time.Duration;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

/** Runs two instances against three servers inside the test's JVM. */
@Matriarch(servers = 3)
class FailoverTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @Test
    void secondInstanceTakesOverAllWork(TestEnsemble ensemble) {
        try (ConfigurableApplicationContext first = start(ensemble)) {
            awaitAllWork(first);
            try (ConfigurableApplicationContext second = start(ensemble)) {
                assertFalse(second.getBean(PaymentConsumer.class).isConsuming());
                assertFalse(second.getBean(Ledger.class).contains("outbox"));

                ensemble.leader().kill();
                ensemble.leader(); // waits for the servers' own election
                first.close();
                awaitAllWork(second);
            }
        }
    }

    private static ConfigurableApplicationContext start(TestEnsemble ensemble) {
        return SpringApplication.run(
                BillingApplication.class,
                "--matriarch.candidate.servers=" + ensemble.connectString(),
                "--billing.invoices.cron=* * * * * *");
    }

    private static void awaitAllWork(ConfigurableApplicationContext instance) {
        Ledger ledger = instance.getBean(Ledger.class);
        Awaitility.await().atMost(TIMEOUT).until(instance.getBean(PaymentConsumer.class)::isConsuming);
        Awaitility.await().atMost(TIMEOUT).until(() -> Stream.of("outbox", "reports", "invoices")
                .allMatch(ledger::contains));
    }
}
