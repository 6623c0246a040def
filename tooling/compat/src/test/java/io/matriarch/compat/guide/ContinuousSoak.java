package io.matriarch.compat.guide;

import io.matriarch.compat.guide.LedgerTables.Write;
import io.matriarch.harness.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.stream.IntStream;

/** The soak of work that never ends: a leader's loop, a lock, an outbox or a broker's listener. */
final class ContinuousSoak extends ExampleSoak {
    /** Only a last will or a handover is this fast. Without one, the successor waits for most of the session timeout of 10 seconds. */
    private static final Duration HANDOVER_BOUND = Duration.ofSeconds(6);

    private ChildProcess broker;

    ContinuousSoak(SoakedService service) {
        super(service);
    }

    @Override
    void start() {
        if (service.scenario.hasBroker()) {
            broker = service.startBroker();
        }
        service.ensemble.backUp();
    }

    @Override
    void prepare(GuideFault fault) throws IOException {
        service.startMissingInstances();
        if (service.scenario != GuideScenario.RECIPES) { // a lock has no waiter until its holder is held
            service.awaitParticipants();
        }
        service.gate.arm(injected.size(), fault, "");
    }

    /** Kafka decides when a consumer takes over, so the bound of a handover does not apply. */
    @Override
    void awaitSuccessor(GuideFault fault, ExampleInstance victim) {
        String condition = "began > " + injectedNanos + " AND instance <> '" + victim.name() + "'";
        if ((fault == GuideFault.KILL || fault == GuideFault.DEPLOYMENT) && service.scenario != GuideScenario.KAFKA) {
            service.expect("a successor writes after " + fault, HANDOVER_BOUND, () -> service.tables.has(condition));
        } else {
            service.expect(
                    "a successor writes during " + fault, SoakedService.BOUND, () -> service.tables.has(condition));
        }
    }

    @Override
    void beforeRestore(ExampleInstance victim) {}

    @Override
    void awaitRecovery(GuideFault fault) {
        String condition = "began > " + System.nanoTime();
        service.expect("work continues after " + fault, SoakedService.BOUND, () -> service.tables.has(condition));
    }

    @Override
    void audit() throws IOException, SQLException {
        if (broker != null) {
            Files.createFile(service.directory.resolve("stop-sending"));
            service.expect(
                    "the broker has no unacknowledged message",
                    SoakedService.BOUND,
                    () -> !broker.isAlive() && broker.awaitExit() == 0);
        }
        service.stopInstances();
        List<String> entries =
                service.tables.writes().stream().map(Write::entry).toList();
        if (broker != null) {
            checkMessages(entries);
        } else if (service.scenario.hasOutbox()) {
            checkOutbox(entries);
        }
    }

    /** A broker may repeat a message. */
    private void checkMessages(List<String> entries) throws SQLException {
        List<String> lost = service.tables.ids("sent");
        lost.removeAll(new HashSet<>(entries));
        if (!lost.isEmpty()) {
            service.violate("lost messages: " + lost);
        }
        service.report(entries.size() - new HashSet<>(entries).size() + " messages were repeated");
    }

    private void checkOutbox(List<String> entries) throws SQLException {
        List<String> all = new ArrayList<>(entries);
        all.addAll(service.tables.ids("outbox"));
        if (!all.equals(IntStream.rangeClosed(1, LedgerTables.OUTBOX_ROWS)
                .mapToObj(String::valueOf)
                .toList())) {
            service.violate("the outbox was not relayed once and in order: " + entries);
        }
    }
}
