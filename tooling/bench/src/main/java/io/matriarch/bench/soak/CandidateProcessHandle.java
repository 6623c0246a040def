package io.matriarch.bench.soak;

import io.matriarch.harness.ensemble.ChildProcesses;
import io.matriarch.harness.ensemble.ProcessSignal;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Controls one candidate process and its proxies to the servers, and passes its output to the {@link LeadershipChecker}. The process can be killed
 * and restarted. Not thread-safe.
 */
final class CandidateProcessHandle extends CandidateHost {
    private static final int ANSWER_SECONDS = 30;
    private static final long CLOCK_DIFFERENCE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final int candidates;
    private final SoakSettings settings;
    private final LeadershipChecker checker;
    private final SynchronousQueue<Size> sizes = new SynchronousQueue<>();
    private @Nullable Process process;

    CandidateProcessHandle(
            String name, int candidates, SoakSettings settings, List<Integer> ports, LeadershipChecker checker) {
        super(name, ports);
        this.candidates = candidates;
        this.settings = settings;
        this.checker = checker;
    }

    @Override
    void start() {
        Path errors = settings.directory().resolve(name() + ".log");
        List<String> command = ChildProcesses.javaCommand(
                jvmOptions(ManagementFactory.getRuntimeMXBean().getInputArguments()),
                CandidateProcess.class,
                List.of(
                        connectString(),
                        Soak.PATH,
                        name(),
                        Integer.toString(candidates),
                        Integer.toString(settings.timeoutMillis()),
                        Boolean.toString(settings.ignoresLeases())));
        try {
            Process started = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.appendTo(errors.toFile()))
                    .start();
            ChildProcesses.started(started);
            process = started;
            Thread reader = new Thread(() -> read(started), "reads " + name());
            reader.setDaemon(true);
            reader.start();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start " + name(), e);
        }
    }

    /**
     * Returns the options of the child JVM. It inherits variables such as JAVA_TOOL_OPTIONS, and fails to start with two collectors.
     *
     * @param ownOptions the options of this JVM, which include those from the environment
     */
    static List<String> jvmOptions(List<String> ownOptions) {
        List<String> options = new ArrayList<>(List.of("-XX:TieredStopAtLevel=1", "-Xmx96m"));
        if (ownOptions.stream()
                .noneMatch(option -> option.matches("-XX:(\\+Use\\w+GC|-UseSerialGC|\\+AggressiveHeap)"))) {
            options.add("-XX:+UseSerialGC");
        }
        return options;
    }

    /** Sends SIGKILL. The last will can let a successor lead before this method continues. */
    @Override
    void kill() {
        Process killed = running();
        long at = System.nanoTime();
        killed.destroyForcibly();
        try {
            killed.waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        ChildProcesses.ended(killed);
        checker.killed(prefix(), at);
        // The sockets of a killed process close, so the proxies must close their server connections too.
        breakConnections();
    }

    @Override
    void pause() {
        ProcessSignal.STOP.sendTo(running().pid());
    }

    @Override
    void resume() {
        if (running().isAlive()) {
            ProcessSignal.CONT.sendTo(running().pid());
        }
    }

    @Override
    void resign() {
        send("resign");
    }

    @Override
    Size size() throws InterruptedException {
        send("size");
        Size size = sizes.poll(ANSWER_SECONDS, TimeUnit.SECONDS);
        if (size == null) {
            throw new IllegalStateException(name() + " did not respond");
        }
        return size;
    }

    /** The code 0 means that standard input was closed. */
    @Override
    Optional<Integer> exitCode() {
        return running().isAlive() ? Optional.empty() : Optional.of(running().exitValue());
    }

    @Override
    void killAll() {
        if (process != null && process.isAlive()) {
            kill();
        }
    }

    private Process running() {
        Process current = process;
        if (current == null) {
            throw new IllegalStateException(name() + " was not started");
        }
        return current;
    }

    private void send(String command) {
        Writer in = running().outputWriter(StandardCharsets.UTF_8);
        try {
            in.write(command + "\n");
            in.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(name() + " exited unexpectedly", e);
        }
    }

    private void read(Process from) {
        try (BufferedReader lines = from.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.endsWith(CandidateProcess.END)) {
                    String whole = line.substring(0, line.length() - CandidateProcess.END.length());
                    handleLine(whole.split(" ", 5));
                }
            }
        } catch (IOException e) {
            // The process was killed in the middle of a line.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Handles one output line; see {@link CandidateProcess}. */
    private void handleLine(String[] words) throws InterruptedException {
        switch (words[0]) {
            case "hello" -> compareClock(Long.parseLong(words[1]));
            case "leads" ->
                checker.leads(words[1], Long.parseLong(words[2]), Long.parseLong(words[3]), Long.parseLong(words[4]));
            case "ceased" -> checker.ceased(words[1], Long.parseLong(words[2]), Long.parseLong(words[3]), words[4]);
            case "late" -> checker.writesLate(Long.parseLong(words[1]));
            case "size" -> sizes.put(new Size(Long.parseLong(words[1]), Integer.parseInt(words[2])));
            default -> checker.cannotJudge(name() + " printed an unknown line: " + String.join(" ", words));
        }
    }

    private void compareClock(long nanos) {
        if (Math.abs(System.nanoTime() - nanos) > CLOCK_DIFFERENCE_NANOS) {
            checker.cannotJudge("the processes on this machine do not share System.nanoTime");
        }
    }
}
