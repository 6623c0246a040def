package io.matriarch.candidate;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.internal.concurrent.ShutdownHook;
import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.junit.VerifyTier;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Stops a service with SIGTERM. Its session would expire only after 10 seconds, and it has no last will. */
@Timeout(90)
@VerifyTier
class ShutdownHookTest extends TwoSessions {
    static final class Service {
        private Service() {}

        private static void work() throws InterruptedException {
            System.out.println("working");
            try {
                new CountDownLatch(1).await();
            } finally {
                System.out.println("stopped");
            }
        }

        private static void workAndExit() {
            try {
                work();
            } catch (InterruptedException e) {
                System.exit(3);
            }
        }

        public static void main(String[] args) throws Exception {
            ElectionSession session = ElectionSession.builder(args[0])
                    .shutdownHook(!args[1].equals("own order"))
                    .start();
            switch (args[1]) {
                case "own session" ->
                    Candidacy.builder(args[0], "/e")
                            .whileLeading(leadership -> work())
                            .start();
                case "shared session" ->
                    session.candidacy("/e").whileLeading(leadership -> work()).start();
                case "share" -> session.share("/e", List.of("a"), (part, leadership) -> work());
                case "job" ->
                    session.job("/e", Schedule.every(Duration.ofMillis(100)), due -> System.out.println("working"));
                case "polling" -> {
                    session.candidacy("/e").start().nextLeadership().get();
                    System.out.println("working");
                }
                case "exit" ->
                    session.candidacy("/e")
                            .whileLeading(leadership -> System.exit(3))
                            .start();
                case "exit in a listener" ->
                    session.candidacy("/e")
                            .listener(event -> {
                                if (event instanceof CandidacyEvent.Leading) {
                                    System.exit(3);
                                }
                            })
                            .start();
                case "exit in a job" ->
                    session.job("/e", Schedule.every(Duration.ofMillis(100)), due -> System.exit(3));
                case "exit in a virtual thread" ->
                    session.candidacy("/e")
                            .whileLeading(leadership -> {
                                Thread.startVirtualThread(() -> System.exit(3));
                                work();
                            })
                            .start();
                case "exit when interrupted" ->
                    session.candidacy("/e")
                            .whileLeading(leadership -> workAndExit())
                            .start();
                case "exit in the overrun callback" -> {
                    // Keeps the hook waiting for longer than the test runs.
                    ShutdownHook.add(new CompletableFuture<>()::join, new CompletableFuture<>());
                    session.candidacy("/e")
                            .overrun(leadership -> System.exit(3))
                            .whileLeading(leadership -> workAndExit())
                            .start();
                }
                case "slow overrun callback" -> {
                    Runnable slowClose = () -> {
                        new CompletableFuture<>()
                                .completeOnTimeout(null, 1, TimeUnit.SECONDS)
                                .join();
                        System.out.println("closed");
                    };
                    ShutdownHook.add(slowClose, new CompletableFuture<>());
                    ShutdownHook.runOverrunCallback(() -> {
                        System.out.println("working");
                        new CompletableFuture<>().join();
                    });
                }
                default ->
                    session.candidacy("/e").whileLeading(leadership -> work()).start();
            }
            new CountDownLatch(1).await();
        }
    }

    private ChildProcess start(String kind) {
        return ProcessCommand.java(Service.class, "-XX:TieredStopAtLevel=1", "-Dmatriarch.witness=none")
                .arguments(server.address(), kind)
                .start();
    }

    private List<String> stop(String kind) {
        try (ChildProcess service = start(kind)) {
            service.awaitLine("working");
            service.terminate().awaitExit();
            return service.reader().lines().toList();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"own session", "shared session", "share", "job"})
    void sigterm_stopsTheWork_andGivesUpThePlaceBeforeTheProcessExits(String kind) {
        List<String> output = stop(kind);
        assertThat(server.temporaryPaths("/e")).isEmpty();
        assertThat(output.contains("stopped")).isEqualTo(!kind.equals("job"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"own order", "polling"})
    void workThatTheApplicationStops_keepsItsPlace(String kind) {
        assertThat(stop(kind)).doesNotContain("stopped");
        assertThat(server.temporaryPaths("/e")).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"exit", "exit in a listener", "exit in a job", "exit in a virtual thread"})
    void systemExit_closesNothing_andKeepsThePlaceUntilTheProcessHasExited(String kind) {
        try (ChildProcess service = start(kind)) {
            assertThat(service.awaitExit()).isEqualTo(3);
            assertThat(service.reader().lines()).doesNotContain("stopped");
        }
        assertThat(server.temporaryPaths("/e")).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"exit when interrupted", "exit in the overrun callback"})
    void systemExitAfterSigterm_endsTheProcess_whichKeepsItsPlaceUntilThen(String kind) {
        assertThat(stop(kind)).contains("stopped");
        assertThat(server.temporaryPaths("/e")).hasSize(1);
    }

    @Test
    void slowOverrunCallback_doesNotCutOtherRecipesShort() {
        assertThat(stop("slow overrun callback")).contains("closed");
    }
}
