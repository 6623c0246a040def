package io.matriarch.cli.elect;

import io.matriarch.candidate.Leadership;
import io.matriarch.cli.option.CallerLocale;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;

/**
 * One run of {@code elect}'s command, for one term. The command inherits standard input and output, and gets {@code MATRIARCH_TERM} and
 * {@code MATRIARCH_FENCING_TOKEN} (decimal) in its environment. The command and its descendants are stopped before this process deletes its
 * candidate znode. If this process is killed, {@link CommandGuard} stops them.
 */
final class CommandProcess {
    /** The environment variable that marks all descendants of the command. Nested runs append their own marks. */
    private static final String RUN = "MATRIARCH_RUN";

    private static final Duration SAY_AGAIN = Duration.ofSeconds(5);

    /** The exit status that shells use for a command that cannot be started. */
    static final int NOT_STARTED = 127;

    /** The time reserved for the kernel to terminate processes after SIGKILL. */
    static final Duration MARGIN = Duration.ofMillis(100);

    private final String mark = UUID.randomUUID().toString();
    private final CommandGuard guard;
    private final Consumer<String> errorOutput;
    private final CompletableFuture<ProcessTree> started = new CompletableFuture<>();
    private final CompletableFuture<Integer> ended = new CompletableFuture<>();

    /** Completes when the command and all its descendants have exited. */
    private final CompletableFuture<Void> hasLeft = new CompletableFuture<>();

    private volatile boolean isStopping;

    private CommandProcess(CommandGuard guard, Consumer<String> errorOutput) {
        this.guard = guard;
        this.errorOutput = errorOutput;
    }

    /**
     * Starts the command on a new thread.
     *
     * @param guard kills the command if this process is killed
     * @param errorOutput receives error messages, one line each
     */
    static CommandProcess start(
            List<String> command, Leadership leadership, CommandGuard guard, Consumer<String> errorOutput) {
        CommandProcess led = new CommandProcess(guard, errorOutput);
        Thread thread = new Thread(() -> led.run(command, leadership), "command");
        thread.setDaemon(true);
        thread.start();
        return led;
    }

    private void run(List<String> command, Leadership leadership) {
        ProcessBuilder builder =
                CallerLocale.restore(new ProcessBuilder(command)).inheritIO();
        builder.environment().put("MATRIARCH_TERM", Long.toString(leadership.term()));
        builder.environment().put("MATRIARCH_FENCING_TOKEN", Long.toString(leadership.fencingToken()));
        builder.environment().merge(RUN, mark, (outer, own) -> outer + " " + own);
        guard.expect(mark);
        var unused = hasLeft.thenRun(guard::release);
        try {
            Process process = builder.start();
            guard.protect(process.pid());
            started.complete(new ProcessTree(process.toHandle(), mark));
            ended.complete(process.waitFor());
        } catch (IOException e) {
            started.completeExceptionally(e);
            ended.complete(NOT_STARTED);
            hasLeft.complete(null);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            ended.completeExceptionally(e);
        }
    }

    /** Returns a future of the command's exit status, which is 128 plus the signal number if a signal terminated it. */
    CompletableFuture<Integer> ended() {
        return ended.copy();
    }

    /** Returns whether {@link #stop} has been called. */
    boolean isStopping() {
        return isStopping;
    }

    /** Returns the reason why the command could not be started, or an empty string. */
    String failure() {
        try {
            started.join();
            return "";
        } catch (CompletionException e) {
            return String.valueOf(e.getCause() == null ? e : e.getCause().getMessage());
        }
    }

    /**
     * Stops the command and its descendants, even if the command itself has already exited. Sends SIGTERM immediately and SIGKILL after the
     * timeout. Blocks until all processes have exited, and returns whether SIGTERM was sufficient.
     */
    boolean stop(Duration timeout) throws InterruptedException {
        isStopping = true;
        ProcessTree family;
        try {
            family = started.get();
        } catch (ExecutionException e) {
            return true;
        }
        family.living().forEach(ProcessHandle::destroy);
        boolean isGone = family.isGoneWithin(timeout);
        if (!isGone) {
            kill(family);
        }
        hasLeft.complete(null);
        return isGone;
    }

    /** Blocks without a timeout until all processes have exited, because another instance may lead as soon as this method returns. */
    private void kill(ProcessTree family) throws InterruptedException {
        long toldNanos = System.nanoTime();
        List<ProcessHandle> left = family.living();
        while (!left.isEmpty()) {
            left.forEach(ProcessHandle::destroyForcibly);
            if (!family.isGoneWithin(MARGIN) && System.nanoTime() - toldNanos > SAY_AGAIN.toNanos()) {
                toldNanos = System.nanoTime();
                errorOutput.accept("cannot kill these processes of COMMAND; keeping the candidate znode until they"
                        + " exit: "
                        + family.living().stream().map(ProcessHandle::pid).toList());
            }
            left = family.living();
        }
    }
}
