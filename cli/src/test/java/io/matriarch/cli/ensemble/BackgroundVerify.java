package io.matriarch.cli.ensemble;

import static io.matriarch.harness.await.Await.await;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A run of {@code ensemble verify --json} on another thread. */
final class BackgroundVerify implements AutoCloseable {
    private static final JsonMapper MAPPER = new JsonMapper();

    private final StringWriter out = new StringWriter();
    private final FutureTask<Integer> exit;
    private final Thread thread;

    BackgroundVerify(Object... args) {
        String[] words = Stream.concat(Stream.of("--json"), Stream.of(args).map(String::valueOf))
                .toArray(String[]::new);
        exit = new FutureTask<>(() -> new CommandLine(new VerifyCommand())
                .setOut(new PrintWriter(out, true))
                .execute(words));
        thread = new Thread(exit, "verify");
        thread.start();
    }

    /** Returns the complete lines of one kind that have been printed. */
    List<JsonNode> all(String kind) {
        String text = out.toString();
        return text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                .map(BackgroundVerify::parse)
                .filter(line -> line.path("kind").asString().equals(kind))
                .toList();
    }

    /** Waits for the line of one kind with this number, counted from 1. */
    JsonNode awaitLine(String kind, int number) {
        await().until(out::toString, text -> all(kind).size() >= number);
        return all(kind).get(number - 1);
    }

    int awaitExit() throws InterruptedException, ExecutionException {
        return exit.get();
    }

    /** Ends the run early, and returns its summary. */
    JsonNode stop() {
        close();
        return awaitLine("summary", 1);
    }

    JsonNode lastLine() {
        List<String> lines = out.toString().lines().toList();
        return parse(lines.get(lines.size() - 1));
    }

    private static JsonNode parse(String line) {
        return MAPPER.readTree(line);
    }

    @Override
    public String toString() {
        return out.toString();
    }

    @Override
    public void close() {
        thread.interrupt();
        await().until(exit::isDone);
    }
}
