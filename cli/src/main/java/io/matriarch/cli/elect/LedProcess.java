package io.matriarch.cli.elect;

import io.matriarch.candidate.Leadership;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;

/**
 * The command of {@code elect}, running under one leadership, with {@code MATRIARCH_TERM} and {@code MATRIARCH_FENCING_TOKEN}
 * (decimal) in its environment and this process's own input and output. With all that it has started it ends before this
 * process gives its place up, or is killed: {@link CommandGuard}.
 */
final class LedProcess {
    /** In the environment of all that the command starts; runs within runs add theirs. */
    private static final String RUN = "MATRIARCH_RUN";

    private static final Duration SAY_AGAIN = Duration.ofSeconds(5);

    /** What exit statuses of programs that cannot be started are in shells. */
    static final int NOT_STARTED = 127;

    /** Left for the kernel to end processes once they were sent SIGKILL. */
    static final Duration MARGIN = Duration.ofMillis(100);

    private final String mark = UUID.randomUUID().toString();
    private final CommandGuard guard;
    private final Consumer<String> complaints;
    private final CompletableFuture<ProcessFamily> started = new CompletableFuture<>();
    private final CompletableFuture<Integer> ended = new CompletableFuture<>();

    /** Complete once nothing of it is left. */
    private final CompletableFuture<Void> hasLeft = new CompletableFuture<>();

    private volatile boolean isStopping;

    private LedProcess(CommandGuard guard, Consumer<String> complaints) {
        this.guard = guard;
        this.complaints = complaints;
    }

    /**
     * @param guard ends it if this process is killed
     * @param complaints takes what the user must know, a line each
     */
    static LedProcess start(
            List<String> command, Leadership leadership, CommandGuard guard, Consumer<String> complaints) {
        LedProcess led = new LedProcess(guard, complaints);
        Thread thread = new Thread(() -> led.run(command, leadership), "command");
        thread.setDaemon(true);
        thread.start();
        return led;
    }

    private void run(List<String> command, Leadership leadership) {
        ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
        builder.environment().put("MATRIARCH_TERM", Long.toString(leadership.term()));
        builder.environment().put("MATRIARCH_FENCING_TOKEN", Long.toString(leadership.fencingToken()));
        builder.environment().merge(RUN, mark, (outer, own) -> outer + " " + own);
        guard.expect(mark);
        var unused = hasLeft.thenRun(guard::release);
        try {
            Process process = builder.start();
            guard.protect(process.pid());
            started.complete(new ProcessFamily(process.toHandle(), mark));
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

    /** Complete with the exit status once the command has ended; 128 and the signal's number if a signal ended it. */
    CompletableFuture<Integer> ended() {
        return ended.copy();
    }

    /** Whether it is, or was, ended from here. */
    boolean isStopping() {
        return isStopping;
    }

    /** Why it could not be started; empty if it could. */
    String failure() {
        try {
            started.join();
            return "";
        } catch (CompletionException e) {
            return String.valueOf(e.getCause() == null ? e : e.getCause().getMessage());
        }
    }

    /**
     * Ends the command and all that it has started, also if it has ended itself: SIGTERM now, SIGKILL to what is left after
     * {@code patience}. Returns once all are gone, and says whether SIGTERM was enough.
     */
    boolean stop(Duration patience) throws InterruptedException {
        isStopping = true;
        ProcessFamily family;
        try {
            family = started.get();
        } catch (ExecutionException e) {
            return true;
        }
        family.living().forEach(ProcessHandle::destroy);
        boolean isGone = family.isGoneWithin(patience);
        if (!isGone) {
            kill(family);
        }
        hasLeft.complete(null);
        return isGone;
    }

    /** Somebody else may lead once this returns, so that it waits for as long as something is left. */
    private void kill(ProcessFamily family) throws InterruptedException {
        long toldNanos = System.nanoTime();
        List<ProcessHandle> left = family.living();
        while (!left.isEmpty()) {
            left.forEach(ProcessHandle::destroyForcibly);
            if (!family.isGoneWithin(MARGIN) && System.nanoTime() - toldNanos > SAY_AGAIN.toNanos()) {
                toldNanos = System.nanoTime();
                complaints.accept("cannot kill these processes of COMMAND; keeping the candidate znode until they"
                        + " exit: "
                        + family.living().stream().map(ProcessHandle::pid).toList());
            }
            left = family.living();
        }
    }
}
