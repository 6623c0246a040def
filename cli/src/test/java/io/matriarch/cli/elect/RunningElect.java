package io.matriarch.cli.elect;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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

    private final Process process;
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
        List<String> line = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                "io.matriarch.cli.Main",
                "elect"));
        line.addAll(0, HEARING_CTRL_C);
        line.addAll(0, wrapper);
        if (Files.isExecutable(SETSID)) {
            line.add(0, SETSID.toString());
        }
        line.addAll(options);
        if (!script.isEmpty()) {
            line.addAll(List.of("--", "/bin/sh", "-c", script));
        }
        ProcessBuilder builder = new ProcessBuilder(line).redirectErrorStream(true);
        builder.environment().putAll(environment);
        process = builder.start();
        Thread reader = new Thread(this::read);
        reader.setDaemon(true);
        reader.start();
    }

    private static List<String> hearingCtrlC() {
        List<String> env = List.of("/usr/bin/env", "--default-signal=INT,HUP");
        try {
            List<String> trial = new ArrayList<>(env);
            trial.add("true");
            return new ProcessBuilder(trial).start().waitFor() == 0 ? env : List.of();
        } catch (IOException e) {
            return List.of();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }

    private void read() {
        try (BufferedReader lines =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            lines.lines().forEach(said::add);
        } catch (IOException | UncheckedIOException e) {
            // It was ended.
        }
    }

    /** Its handle: the process itself closes the streams when it is ended. */
    ProcessHandle process() {
        return process.toHandle();
    }

    void signal(String name) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder("/bin/sh", "-c", "kill -s " + name + " " + process.pid())
                        .start()
                        .waitFor())
                .isZero();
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

    int status() throws InterruptedException {
        assertThat(process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS))
                .as("it has ended")
                .isTrue();
        return process.exitValue();
    }

    /** For the end of a test: leaves nothing behind. */
    void kill() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }
}
