package io.matriarch.supervisor.elect;

import io.matriarch.candidate.Candidacy;
import io.matriarch.candidate.CandidacyEvent;
import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.internal.session.WarningLimiter;
import io.matriarch.supervisor.LeasePromise;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs a command while a candidacy is the leader. This listener runs on a thread that may block. When leadership ends, it returns only
 * after the command has exited, so that the candidate znode is not deleted while the command is running. Without a command, it waits for
 * the end of the last lease that {@link LeaderEndpoint} has reported.
 */
final class CommandSupervisor implements Consumer<CandidacyEvent> {
    /** The exit status when access is denied or no server responds; the same as for invalid arguments. */
    static final int CANNOT_JOIN = 2;

    /** The time to wait for a reconnect on exit. With a connection, the znode is deleted immediately instead of at session expiry. */
    static final int RECONNECTION_SECONDS = 3;

    private final ExitPolicy options;
    private final @Nullable CommandRunner runner;
    private final LeasePromise reportedLease;
    private final Consumer<String> infoOutput;
    private final Consumer<String> errorOutput;

    /** The session and the candidacy report some warnings both, and repeat them on every retry. */
    private final WarningLimiter warnings;

    private final CompletableFuture<Integer> status = new CompletableFuture<>();

    /** A future, because the command may exit before {@link #setCandidacy} is called. */
    private final CompletableFuture<Candidacy> candidacy = new CompletableFuture<>();

    /** Completes during shutdown when the command has exited and no server could be reached in time. */
    private final CompletableFuture<Void> isAlone = new CompletableFuture<>();

    /** Used only on the listener thread. */
    private @Nullable CommandProcess running;

    private volatile boolean hasLed;
    private volatile boolean isLeading;
    private volatile boolean isConnected;
    private volatile boolean isLeaving;

    private boolean hasJoined;

    private volatile String lastWarning = "";

    /**
     * Creates the listener.
     *
     * @param runner null if there is no command
     * @param infoOutput receives informational messages, one line each
     * @param errorOutput receives error messages
     */
    CommandSupervisor(
            ExitPolicy options,
            @Nullable CommandRunner runner,
            LeasePromise reportedLease,
            Consumer<String> infoOutput,
            Consumer<String> errorOutput) {
        this.options = options;
        this.runner = runner;
        this.reportedLease = reportedLease;
        this.infoOutput = infoOutput;
        this.errorOutput = errorOutput;
        this.warnings = new WarningLimiter(errorOutput, Runnable::run);
    }

    /** Sets the candidacy that this listener belongs to. */
    void setCandidacy(Candidacy made) {
        candidacy.complete(made);
    }

    /** Returns a future that completes with the exit status when this process should exit. */
    CompletableFuture<Integer> status() {
        return status;
    }

    /** Stops the command at an operator's request. Blocks. The leadership ends afterward. */
    void drain(Leadership leadership) {
        if (runner != null) {
            infoOutput.accept("an operator asked this instance to step down; stopping COMMAND");
            runner.drain(leadership);
        }
    }

    /** Called when the time to stop has passed. After a stall, the guard has already stopped the command. */
    void overrun(Leadership leadership) {
        if (runner != null && runner.hasProcesses()) {
            errorOutput.accept("COMMAND is still running, although another instance may now lead");
        }
    }

    /** Returns whether load balancers should send requests to this instance during {@code leadership}. */
    boolean isServing(Leadership leadership) {
        return runner == null || !runner.isDrained(leadership);
    }

    /** Gives up unless this instance has led or skipped by now. */
    void joinTimedOut(Duration timeout) {
        if (!hasLed && !status.isDone()) {
            errorOutput.accept("--no-wait: could not join the election within " + timeout.toMillis()
                    + " ms; COMMAND was not started");
            status.complete(CANNOT_JOIN);
        }
    }

    /** Leaves the election. Waits until the command has exited and the znode is deleted, or until no server can be reached. */
    void leave(Candidacy mine, Duration timeout) {
        isLeaving = true;
        if (runner != null) {
            runner.close();
        }
        CompletableFuture<Void> closed = mine.closeAsync();
        giveUpIfAlone();
        try {
            CompletableFuture.anyOf(closed, isAlone).get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            // The session will expire after its timeout.
        }
        if (runner == null) {
            // The caller closes the session next. A lease can outlast the timeout if the servers granted a longer one.
            reportedLease.awaitEnd();
        }
    }

    /**
     * Called on the listener thread when the servers deny access. If this instance has never joined the election, its credentials or the
     * ACL are wrong, so it exits. Otherwise it keeps retrying, because the credentials have worked before.
     */
    void denied(String why) {
        if (!hasJoined && !status.isDone()) {
            if (!lastWarning.startsWith(why)) {
                errorOutput.accept(why);
            }
            status.complete(CANNOT_JOIN);
        }
    }

    private void giveUpIfAlone() {
        if (isLeaving && !isConnected && !isLeading) {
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
            waitBehind(waiting.predecessor());
        } else if (event instanceof CandidacyEvent.SessionLost && !isLeaving) {
            infoOutput.accept("the session was lost; rejoining the election with a new session");
        } else if (event instanceof CandidacyEvent.Warning warning) {
            warn(warning.message());
        } else if (event instanceof CandidacyEvent.Connected) {
            isConnected = true;
        } else if (event instanceof CandidacyEvent.Disconnected) {
            isConnected = false;
            infoOutput.accept("disconnected from the server");
        }
    }

    /** Reports a warning of the session or the candidacy. May be called on any thread. */
    void warn(String warning) {
        if (!status.isDone()) {
            lastWarning = warning;
            warnings.report(warning);
        }
    }

    private void waitBehind(String predecessor) {
        Integer skipStatus = options.skipStatus();
        if (skipStatus == null) {
            infoOutput.accept("waiting behind " + predecessor);
        } else if (!status.isDone()) {
            infoOutput.accept("skipping COMMAND, because " + predecessor + " is ahead");
            status.complete(skipStatus);
        }
    }

    private void lead(Leadership leadership) {
        if (status.isDone()) {
            return;
        }
        hasLed = true;
        isLeading = true;
        infoOutput.accept("leading in term " + leadership.term() + ", fencing token " + leadership.fencingToken());
        CommandProcess started = runner == null ? null : runner.start(leadership, Map.of());
        running = started;
        if (started != null) {
            var _ = started.ended().thenAccept(code -> ended(started, leadership, code));
        }
    }

    /** Called on any thread when the command exits, whether or not this process stopped it. */
    private void ended(CommandProcess process, Leadership leadership, int code) {
        if (process.isStalled() && leadership.isCurrent() && isServing(leadership) && !isLeaving) {
            // The last renewal did not reach the guard. A leader without its command would block the election.
            CompletableFuture<Void> _ = candidacy.thenAccept(Candidacy::resign);
        }
        if (process.isStopping()) {
            return;
        }
        if (options.isAgain()) {
            infoOutput.accept("the command exited with status " + code + "; rejoining the election in "
                    + options.rest().toSeconds() + " s");
            CompletableFuture<Void> _ = candidacy.thenAccept(mine -> mine.resign(options.rest()));
        } else {
            status.complete(code);
        }
    }

    private void stepDown(CandidacyEvent.SteppedDown event) {
        infoOutput.accept("stepped down: " + event.reason());
        if (runner == null) {
            reportedLease.awaitEnd();
        } else {
            runner.stop();
        }
        boolean isLost = !isLeaving && (running == null || running.isStopping());
        running = null;
        isLeading = false;
        Integer lostStatus = options.lostStatus();
        if (isLost && lostStatus != null) {
            status.complete(lostStatus);
        } else if (options.isOnce()) {
            status.complete(runner == null ? CommandRunner.TERMINATED : runner.lastStatus());
        }
    }
}
