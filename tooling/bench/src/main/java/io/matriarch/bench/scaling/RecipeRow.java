package io.matriarch.bench.scaling;

import io.matriarch.harness.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A workload of the client library. Each run has its own JVM, so that threads and memory are those of one library at one size. */
record RecipeRow(String name, int usualSize, Optional<String> peer, Workload workload) implements Row {
    /** The time for starting the JVM and closing its sessions. */
    private static final Duration OVERHEAD = Duration.ofMinutes(1);

    interface Workload {
        void run(RecipeTrial trial) throws Exception;
    }

    @Override
    public RowOutcome measure(Testbed testbed, int size, boolean isPeer) throws IOException, InterruptedException {
        ScratchServer server = testbed.recipeServer();
        RecipeTrial.Settings settings = new RecipeTrial.Settings(
                name,
                size,
                isPeer,
                server.connectString(),
                server.process().clientAddress().getPort(),
                testbed.scale(),
                testbed.duration(),
                testbed.timeLimit());
        ProcessCommand command = ProcessCommand.of(
                        ProcessCommand.JAVA,
                        "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider",
                        "-Dslf4j.internal.verbosity=ERROR")
                .arguments("-cp", isPeer ? System.getProperty("java.class.path") : testbed.classPath())
                .arguments(RecipeTrial.class.getName())
                .arguments(settings.arguments());
        Optional<ClientRun> run = ClientRun.of(
                command, 0, server, testbed.timeLimit().multipliedBy(2).plus(OVERHEAD));
        if (run.isEmpty() || run.get().linesWith(RecipeTrial.TIMED_OUT) > 0) {
            return new RowOutcome.TimedOut(testbed.timeLimit());
        }
        List<Long> numbers = Files.readAllLines(run.get().output()).stream()
                .map(Long::valueOf)
                .toList();
        return run.get().measured(numbers.get(0), new Cost(numbers.get(1), numbers.get(2), numbers.get(3)));
    }
}
