package io.matriarch.supervisor.elect;

import io.matriarch.admin.context.CallerEnvironment;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A health check that runs a shell command. Exit status 0 means healthy. */
final class HealthCommand implements BooleanSupplier {
    /** Identifies the processes of one check, including those that have lost their parent. */
    private static final String MARK_VARIABLE = "MATRIARCH_HEALTH_CHECK";

    private static final String INTERRUPTED = "interrupted";
    private static final int MAX_KILL_ROUNDS = 10;

    private final String command;
    private final Map<String, String> variables;
    private final Duration timeout;
    private final Consumer<String> errorOutput;

    private @Nullable ProcessTree running;
    private volatile boolean isClosed;

    /** The last reported failure, or an empty string. */
    private String told = "";

    /**
     * Creates a health check.
     *
     * @param command the shell command
     * @param timeout the time after which the check fails and the command and its descendants are killed
     * @param errorOutput receives one line for each change of the result
     */
    HealthCommand(String command, Map<String, String> variables, Duration timeout, Consumer<String> errorOutput) {
        this.command = command;
        this.variables = variables;
        this.timeout = timeout;
        this.errorOutput = errorOutput;
    }

    @Override
    public boolean getAsBoolean() {
        String wrong = run();
        if (!wrong.equals(told) && !wrong.equals(INTERRUPTED) && !isClosed) {
            errorOutput.accept(
                    wrong.isEmpty()
                            ? "--health: healthy again; rejoining the election"
                            : "--health: " + wrong + "; leaving the election until the check passes");
            told = wrong;
        }
        return wrong.isEmpty();
    }

    /** Runs the command once. Returns the reason for a failure, or an empty string. */
    private String run() {
        try {
            Process process = start();
            process.getOutputStream().close();
            if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                return "the command did not finish within " + timeout.toMillis() + " ms and was killed";
            }
            forget();
            return process.exitValue() == 0 ? "" : "the command exited with status " + process.exitValue();
        } catch (IOException e) {
            return "the command cannot be started: " + e.getMessage();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return INTERRUPTED;
        } finally {
            kill();
        }
    }

    private synchronized Process start() throws IOException, InterruptedException {
        if (isClosed) {
            throw new InterruptedException();
        }
        String mark = UUID.randomUUID().toString();
        ProcessBuilder builder = CallerEnvironment.restore(new ProcessBuilder("/bin/sh", "-c", command))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        builder.environment().putAll(variables);
        builder.environment().put(MARK_VARIABLE, mark);
        Process process = builder.start();
        running = new ProcessTree(process.toHandle(), mark);
        return process;
    }

    /** A command that has exited may leave helpers running on purpose, such as a shared SSH connection. */
    private synchronized void forget() {
        running = null;
    }

    private synchronized void kill() {
        ProcessTree family = running;
        running = null;
        if (family != null) {
            // A process may fork between the search and the signal, so search until nothing new appears.
            Set<ProcessHandle> killed = new HashSet<>();
            for (int round = 0; round < MAX_KILL_ROUNDS && killed.addAll(family.living()); round++) {
                killed.forEach(ProcessHandle::destroyForcibly);
            }
        }
    }

    /** Kills a command that is still running, and starts no other. */
    synchronized void close() {
        isClosed = true;
        kill();
    }
}
