package io.matriarch.cli.elect;

import io.matriarch.cli.Main;
import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One process of {@code matriarch elect}, in a session of its own where that is possible, and what it and its command say. */
final class RunningElect {
    static final Path SETSID = Path.of("/usr/bin/setsid");

    /** Whoever is started in the background by a shell without job control ignores Ctrl-C, and so do all below it. */
    private static final List<String> HEARING_CTRL_C = hearingCtrlC();

    private static final int TIMEOUT_SECONDS = 40;

    private final ChildProcess process;
    private final BlockingQueue<String> said = new LinkedBlockingQueue<>();

    RunningElect(List<String> options, String script) throws IOException {
        this(options, script, Map.of());
    }

    /** @param script for sh, as the command; none if it is empty */
    RunningElect(List<String> options, String script, Map<String, String> environment) throws IOException {
        this(List.of(), options, script, environment);
    }

    /** @param wrapper a command that executes its remaining arguments */
    RunningElect(List<String> wrapper, List<String> options, String script, Map<String, String> environment)
            throws IOException {
        ProcessCommand command = ProcessCommand.java(Main.class)
                .arguments("elect")
                .arguments(options)
                .wrappedIn(HEARING_CTRL_C)
                .wrappedIn(wrapper);
        if (Files.isExecutable(SETSID)) {
            command.wrappedIn(List.of(SETSID.toString()));
        }
        if (!script.isEmpty()) {
            command.arguments("--", "/bin/sh", "-c", script);
        }
        process = command.env(environment).start();
        Thread reader = new Thread(this::read);
        reader.setDaemon(true);
        reader.start();
    }

    private static List<String> hearingCtrlC() {
        List<String> env = List.of("/usr/bin/env", "--default-signal=INT,HUP");
        return ProcessCommand.of(env).arguments("true").succeeds() ? env : List.of();
    }

    private void read() {
        try (BufferedReader lines = process.reader()) {
            lines.lines().forEach(said::add);
        } catch (IOException | UncheckedIOException e) {
            // It was ended.
        }
    }

    /** Its handle: the process itself closes the streams when it is ended. */
    ProcessHandle process() {
        return process.process().toHandle();
    }

    void signal(String name) {
        ProcessCommand.shell("kill -s " + name + " " + process.pid()).run().checked();
    }

    /** The next line in which the pattern is found. */
    Matcher await(String pattern) throws InterruptedException {
        StringBuilder all = new StringBuilder();
        for (String line = next(); line != null; line = next()) {
            all.append(line).append('\n');
            Matcher matcher = Pattern.compile(pattern).matcher(line);
            if (matcher.find()) {
                return matcher;
            }
        }
        throw new AssertionError("no line with " + pattern + " in:\n" + all);
    }

    private String next() throws InterruptedException {
        return said.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    int status() {
        return process.awaitExit(Duration.ofSeconds(TIMEOUT_SECONDS));
    }

    /** For the end of a test: leaves nothing behind. */
    void kill() {
        process.close();
    }
}
