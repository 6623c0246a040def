package io.matriarch.compat.guide;

import io.matriarch.compat.fault.MachineFaults;
import io.matriarch.harness.await.Await;
import io.matriarch.harness.database.DatabaseServer;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.awaitility.core.ConditionTimeoutException;

/** Two instances of an example with their ensemble, database and broker, and the violations that were found so far. */
final class SoakedService implements AutoCloseable {
    /** The time in which work must resume. It includes the 45 seconds for which Kafka waits for a silent consumer. */
    static final Duration BOUND = Duration.ofSeconds(90);

    private static final Duration START_BOUND = Duration.ofMinutes(3);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    final GuideScenario scenario;
    final Path directory;
    final ExampleProgram program;
    final WriteGate gate;
    final LedgerTables tables;
    final SoakEnsemble ensemble;
    final List<ExampleInstance> instances = new ArrayList<>();
    final List<String> violations = new ArrayList<>();

    private final MachineFaults machine;
    private final String databaseUrl;
    private final String brokerAddress = "127.0.0.1:" + FreePorts.next();
    private ChildProcess broker;

    /** Starts no process yet. */
    SoakedService(TestedCheckout checkout, GuideScenario scenario, DatabaseServer database, Path directory)
            throws IOException, SQLException {
        this.scenario = scenario;
        this.directory = directory;
        program = new ExampleProgram(checkout, scenario, directory);
        gate = new WriteGate(directory);
        machine = MachineFaults.in(directory);
        List<String> wrapper = new ArrayList<>(List.of("env", "MATRIARCH_BUILD=never"));
        wrapper.addAll(scenario == GuideScenario.JOBS ? machine.words() : List.of());
        ensemble = new SoakEnsemble(checkout, directory, wrapper);
        String name = database.createDatabase();
        databaseUrl = database.url(name);
        tables = new LedgerTables(databaseUrl);
        for (String host : List.of("a", "b")) {
            instances.add(new ExampleInstance(
                    host,
                    directory,
                    ensemble.port(),
                    database.port(),
                    (servers, port) -> program.instance(
                                    servers, database.url(name, DatabaseServer.USER, port), brokerProperties())
                            .wrappedIn(wrapper)
                            .env("TZ", host.equals("a") ? "UTC" : "Asia/Tokyo")));
        }
    }

    /** With Kafka's default, a new group would skip the messages that were sent before it first joined. */
    private List<String> brokerProperties() {
        return switch (scenario) {
            case ACTIVEMQ -> List.of("--spring.activemq.broker-url=tcp://" + brokerAddress);
            case KAFKA ->
                List.of(
                        "--spring.kafka.bootstrap-servers=" + brokerAddress,
                        "--spring.kafka.consumer.auto-offset-reset=earliest");
            default -> List.of();
        };
    }

    /** Starts the broker with its producer, and returns its process. */
    ChildProcess startBroker() {
        broker = program.java(scenario == GuideScenario.KAFKA ? "KafkaBroker" : "ActiveMqBroker", "-Xmx256m")
                .arguments(brokerAddress, "127.0.0.1:" + FreePorts.next())
                .env("SOAK_DATABASE", databaseUrl)
                .in(directory)
                .outputTo(directory.resolve("broker.log"))
                .start();
        await(
                START_BOUND,
                POLL_INTERVAL,
                "the broker accepts messages",
                () -> !tables.ids("sent").isEmpty());
        return broker;
    }

    /** Sets the wall clock of the server and the instances of the job scenario. */
    void setClock(Instant now) {
        machine.clockAhead(Duration.between(Instant.now(), now));
    }

    void startMissingInstances() {
        instances.stream().filter(instance -> !instance.isRunning()).forEach(ExampleInstance::start);
    }

    void stopInstances() {
        List<ExampleInstance> running =
                instances.stream().filter(ExampleInstance::isRunning).toList();
        running.forEach(instance -> instance.process().terminate());
        running.forEach(instance -> instance.process().awaitExit(BOUND));
    }

    void awaitParticipants() {
        await(START_BOUND, Duration.ofSeconds(1), "all instances take part", () -> {
            for (ExampleInstance instance : instances) {
                if (!instance.isRunning()) {
                    throw new IllegalStateException(instance.name() + " has exited:\n"
                            + instance.process().output());
                }
            }
            return ensemble.participants() == instances.size();
        });
    }

    /** Waits until an instance is held at the gate and the other one is ready to take over. Returns the former. */
    ExampleInstance awaitVictim() {
        awaitParticipants();
        await(BOUND, POLL_INTERVAL, "an instance works", () -> gate.holder().isPresent());
        String name = gate.holder().orElseThrow();
        return instances.stream()
                .filter(instance -> instance.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(name + " works after its end"));
    }

    /** Records a violation if the condition does not become true in time. */
    void expect(String what, Duration bound, Callable<Boolean> condition) {
        long startNanos = System.nanoTime();
        try {
            await(bound, POLL_INTERVAL, what, condition);
            report(what + " after " + (System.nanoTime() - startNanos) / 1_000_000 + " ms");
        } catch (ConditionTimeoutException e) {
            violate("not within " + bound.toSeconds() + " s: " + what);
        }
    }

    private static void await(Duration bound, Duration interval, String what, Callable<Boolean> condition) {
        Await.await(what).atMost(bound).pollInterval(interval).until(condition);
    }

    /** Lets time pass, as a part of a fault or to observe that something does not happen. */
    static void letPass(Duration time) {
        Await.isTrueWithin(time, POLL_INTERVAL, () -> false);
    }

    void violate(String violation) {
        violations.add(violation);
        report("VIOLATION: " + violation);
    }

    void report(String line) {
        System.out.printf("%tT %s: %s%n", System.currentTimeMillis(), scenario, line);
    }

    @Override
    public void close() throws SQLException {
        instances.forEach(ExampleInstance::close);
        if (broker != null) {
            broker.close();
        }
        ensemble.close();
        tables.close();
    }
}
