package io.matriarch.candidate;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A program whose main method only starts some work. */
@Timeout(90)
@VerifyTier
class KeepAliveTest extends TwoSessions {
    static final class Service {
        private Service() {}

        public static void main(String[] args) {
            ElectionSession session = ElectionSession.builder(args[0]).start();
            CandidacyBuilder.Task work = leadership -> {
                System.in.readAllBytes();
                // This throws during a shutdown, whose hook would wait for this task.
                Runtime.getRuntime().addShutdownHook(new Thread(() -> {}));
                System.out.println("working");
                new Thread(session::close).start();
            };
            switch (args[1]) {
                case "task" -> session.candidacy("/e").whileLeading(work).start();
                case "share" -> session.share("/e", List.of("a"), (part, leadership) -> work.lead(leadership));
                default ->
                    session.job("/e", Schedule.every(Duration.ofMillis(100)))
                            .start((due, leadership) -> work.lead(leadership));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"task", "share", "job"})
    void work_keepsTheJvmRunning_untilItsSessionIsClosed(String kind) throws IOException {
        try (ChildProcess service = ProcessCommand.java(
                        Service.class, "-XX:TieredStopAtLevel=1", "-Dmatriarch.witness=none")
                .arguments(server.address(), kind)
                .start()) {
            service.awaitLine("The main thread has ended");
            service.input().close();
            service.awaitLine("working");
            assertThat(service.awaitExit()).isZero();
        }
    }
}
