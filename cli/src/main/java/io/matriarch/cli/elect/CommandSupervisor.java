package io.matriarch.cli.elect;

import io.matriarch.candidate.Candidacy;
import io.matriarch.candidate.CandidacyEvent;
import io.matriarch.candidate.Leadership;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs a command while a candidacy is the leader. This listener runs on a thread that may block. When leadership ends, it returns only
 * after the command has exited, so that the candidate znode is not deleted while the command is running.
 */
final class CommandSupervisor implements Consumer<CandidacyEvent> {
    /** The exit status after SIGTERM. */
    static final int TERMINATED = 128 + 15;

    /** The exit status when access is denied; the same as for invalid arguments. */
    private static final int DENIED = 2;

    private static final Duration SAY_AGAIN = Duration.ofMinutes(1);

    /** The time to wait for a reconnect on exit. With a connection, the znode is deleted immediately instead of at session expiry. */
    private static final int RECONNECTION_SECONDS = 3;

    /** The command and its command-line options. */
    record Options(List<String> command, Duration grace, boolean isOnce, boolean isAgain, Duration rest) {}

    private final Options options;
    private final CommandGuard guard;
    private final Consumer<String> infoOutput;
    private final Consumer<String> errorOutput;
    private final CompletableFuture<Integer> status = new CompletableFuture<>();

    /** A future, because the command may exit before {@link #setCandidacy} is called. */
    private final CompletableFuture<Candidacy> candidacy = new CompletableFuture<>();

    /** Completes during shutdown when the command has exited and no server could be reached in time. */
    private final CompletableFuture<Void> isAlone = new CompletableFuture<>();

    /** Written only on the listener thread, like {@link #isConnected}. */
    private volatile @Nullable CommandProcess running;

    private volatile boolean isConnected;
    private volatile boolean isLeaving;

    private boolean hasJoined;

    private String lastTrouble = "";
    private long lastTroubleNanos;

    private volatile int lastStatus = TERMINATED;

    /**
     * Creates the listener.
     *
     * @param guard kills the command if this process is killed
     * @param infoOutput receives informational messages, one line each
     * @param errorOutput receives error messages
     */
    CommandSupervisor(Options options, CommandGuard guard, Consumer<String> infoOutput, Consumer<String> errorOutput) {
        this.options = options;
        this.guard = guard;
        this.infoOutput = infoOutput;
        this.errorOutput = errorOutput;
    }

    /** Sets the candidacy that this listener belongs to. */
    void setCandidacy(Candidacy made) {
        candidacy.complete(made);
    }

    /** Returns a future that completes with the exit status when this process should exit. */
    CompletableFuture<Integer> status() {
        return status;
    }

    /** Returns the command's last exit status, or {@link #TERMINATED} if it never ran. Call after closing the candidacy. */
    int lastStatus() {
        return lastStatus;
    }

    /** Leaves the election. Waits until the command has exited and the znode is deleted, or until no server can be reached. */
    void leave(Candidacy mine, Duration timeout) {
        isLeaving = true;
        CompletableFuture<Void> closed = mine.closeAsync();
        giveUpIfAlone();
        try {
            CompletableFuture.anyOf(closed, isAlone).get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            // The session will expire after its timeout.
        }
    }

    /**
     * Called on the listener thread when the servers deny access. If this instance has never joined the election, its credentials or the
     * ACL are wrong, so it exits. Otherwise it keeps retrying, because the credentials have worked before.
     */
    void denied(String why) {
        if (!hasJoined && !status.isDone()) {
            if (!lastTrouble.startsWith(why)) {
                errorOutput.accept(why);
            }
            status.complete(DENIED);
        }
    }

    private void giveUpIfAlone() {
        if (isLeaving && !isConnected && running == null) {
            isAlone.completeOnTimeout(null, RECONNECTION_SECONDS, TimeUnit.SECONDS);
        }
    }

    @Override
    public void accept(CandidacyEvent event) {
        tell(event);
        giveUpIfAlone();
    }

    private void tell(CandidacyEvent event) {
        if (event instanceof CandidacyEvent.Leading leading) {
            lead(leading.leadership());
        } else if (event instanceof CandidacyEvent.SteppedDown down) {
            stepDown(down);
        } else if (event instanceof CandidacyEvent.Entered) {
            hasJoined = true;
        } else if (event instanceof CandidacyEvent.Waiting waiting) {
            infoOutput.accept("waiting behind " + waiting.predecessor());
        } else if (event instanceof CandidacyEvent.SessionLost && !isLeaving) {
            infoOutput.accept("the session was lost; rejoining the election with a new session");
        } else if (event instanceof CandidacyEvent.Warning warning && !status.isDone()) {
            complain(warning.message());
        } else if (event instanceof CandidacyEvent.Connected) {
            isConnected = true;
        } else if (event instanceof CandidacyEvent.Disconnected) {
            isConnected = false;
            infoOutput.accept("disconnected from the server");
        }
    }

    /** Rate-limits repeated errors. The same error is reported on every retry, which can be every second. */
    private void complain(String trouble) {
        long now = System.nanoTime();
        if (!trouble.equals(lastTrouble) || now - lastTroubleNanos >= SAY_AGAIN.toNanos()) {
            errorOutput.accept(trouble);
            lastTrouble = trouble;
            lastTroubleNanos = now;
        }
    }

    private void lead(Leadership leadership) {
        infoOutput.accept("leading in term " + leadership.term() + ", fencing token " + leadership.fencingToken());
        // This leadership may already have ended while the thread was stopping the previous command.
        if (options.command().isEmpty() || !leadership.isCurrent()) {
            return;
        }
        CommandProcess started = CommandProcess.start(options.command(), leadership, guard, errorOutput);
        running = started;
        var unused = started.ended().thenAccept(code -> endedByItself(started, code));
    }

    /** Called on the command's thread when the command exits, whether or not this process stopped it. */
    private void endedByItself(CommandProcess ended, int code) {
        if (ended.isStopping()) {
            return;
        }
        if (code == CommandProcess.NOT_STARTED) {
            errorOutput.accept("cannot start " + options.command().get(0) + ": " + ended.failure());
        }
        if (options.isAgain()) {
            infoOutput.accept("the command exited with status " + code + "; rejoining the election in "
                    + options.rest().toSeconds() + " s");
            CompletableFuture<Void> unused = candidacy.thenAccept(mine -> mine.resign(options.rest()));
        } else {
            status.complete(code);
        }
    }

    private void stepDown(CandidacyEvent.SteppedDown event) {
        infoOutput.accept("stepped down: " + event.reason());
        CommandProcess ending = running;
        if (ending != null) {
            end(ending, event.leadership());
            running = null;
        }
        if (options.isOnce()) {
            status.complete(lastStatus);
        }
    }

    private void end(CommandProcess ending, Leadership leadership) {
        Duration fitting = leadership.timeToStop().minus(CommandProcess.MARGIN);
        Duration timeout = fitting.compareTo(options.grace()) < 0 ? fitting : options.grace();
        try {
            if (!ending.stop(timeout)) {
                errorOutput.accept("the command did not exit after SIGTERM and was killed");
            }
            lastStatus = ending.ended().join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
