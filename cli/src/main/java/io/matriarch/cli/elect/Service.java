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
final class Service implements Consumer<CandidacyEvent> {
    /** The exit status after SIGTERM. */
    static final int TERMINATED = 128 + 15;

    /** The exit status when access is denied; the same as for invalid arguments. */
    private static final int DENIED = 2;

    private static final Duration SAY_AGAIN = Duration.ofMinutes(1);

    /** How long to wait for a reconnect on exit. With a connection, the znode is deleted immediately instead of at session expiry. */
    private static final int RECONNECTION_SECONDS = 3;

    /** The command and its command-line options. */
    record Wishes(List<String> command, Duration grace, boolean isOnce, boolean isAgain, Duration rest) {}

    private final Wishes wishes;
    private final CommandGuard guard;
    private final Consumer<String> words;
    private final Consumer<String> complaints;
    private final CompletableFuture<Integer> status = new CompletableFuture<>();

    /** A future, because the command may exit before {@link #standsAs} is called. */
    private final CompletableFuture<Candidacy> candidacy = new CompletableFuture<>();

    /** Completes during shutdown when the command has exited and no server could be reached in time. */
    private final CompletableFuture<Void> isAlone = new CompletableFuture<>();

    /** Written only on the listener thread, like {@link #isConnected}. */
    private volatile @Nullable LedProcess running;

    private volatile boolean isConnected;
    private volatile boolean isLeaving;

    private boolean hasStood;

    private String lastTrouble = "";
    private long lastTroubleNanos;

    private volatile int lastStatus = TERMINATED;

    /**
     * Creates the listener.
     *
     * @param guard kills the command if this process is killed
     * @param words receives informational messages, one line each
     * @param complaints receives error messages
     */
    Service(Wishes wishes, CommandGuard guard, Consumer<String> words, Consumer<String> complaints) {
        this.wishes = wishes;
        this.guard = guard;
        this.words = words;
        this.complaints = complaints;
    }

    /** Sets the candidacy that this listener belongs to. */
    void standsAs(Candidacy made) {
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
    void leave(Candidacy mine, Duration patience) {
        isLeaving = true;
        CompletableFuture<Void> closed = mine.closeAsync();
        giveUpIfAlone();
        try {
            CompletableFuture.anyOf(closed, isAlone).get(patience.toMillis(), TimeUnit.MILLISECONDS);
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
        if (!hasStood && !status.isDone()) {
            if (!lastTrouble.startsWith(why)) {
                complaints.accept(why);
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
            hasStood = true;
        } else if (event instanceof CandidacyEvent.Waiting waiting) {
            words.accept("waiting behind " + waiting.predecessor());
        } else if (event instanceof CandidacyEvent.SessionLost && !isLeaving) {
            words.accept("the session was lost; rejoining the election with a new session");
        } else if (event instanceof CandidacyEvent.Troubled troubled && !status.isDone()) {
            complain(troubled.what());
        } else if (event instanceof CandidacyEvent.Connected) {
            isConnected = true;
        } else if (event instanceof CandidacyEvent.Disconnected) {
            isConnected = false;
            words.accept("disconnected from the server");
        }
    }

    /** Rate-limits repeated errors. The same error is reported on every retry, which can be every second. */
    private void complain(String trouble) {
        long now = System.nanoTime();
        if (!trouble.equals(lastTrouble) || now - lastTroubleNanos >= SAY_AGAIN.toNanos()) {
            complaints.accept(trouble);
            lastTrouble = trouble;
            lastTroubleNanos = now;
        }
    }

    private void lead(Leadership leadership) {
        words.accept("leading in term " + leadership.term() + ", fencing token " + leadership.fencingToken());
        // This leadership may already have ended while the thread was stopping the previous command.
        if (wishes.command().isEmpty() || !leadership.isCurrent()) {
            return;
        }
        LedProcess started = LedProcess.start(wishes.command(), leadership, guard, complaints);
        running = started;
        var unused = started.ended().thenAccept(code -> endedByItself(started, code));
    }

    /** Called on the command's thread when the command exits, whether or not this process stopped it. */
    private void endedByItself(LedProcess ended, int code) {
        if (ended.isStopping()) {
            return;
        }
        if (code == LedProcess.NOT_STARTED) {
            complaints.accept("cannot start " + wishes.command().get(0) + ": " + ended.failure());
        }
        if (wishes.isAgain()) {
            words.accept("the command exited with status " + code + "; rejoining the election in "
                    + wishes.rest().toSeconds() + " s");
            CompletableFuture<Void> unused = candidacy.thenAccept(mine -> mine.resign(wishes.rest()));
        } else {
            status.complete(code);
        }
    }

    private void stepDown(CandidacyEvent.SteppedDown event) {
        words.accept("stepped down: " + event.reason());
        LedProcess ending = running;
        if (ending != null) {
            end(ending, event.leadership());
            running = null;
        }
        if (wishes.isOnce()) {
            status.complete(lastStatus);
        }
    }

    private void end(LedProcess ending, Leadership leadership) {
        Duration fitting = leadership.timeToStop().minus(LedProcess.MARGIN);
        Duration patience = fitting.compareTo(wishes.grace()) < 0 ? fitting : wishes.grace();
        try {
            if (!ending.stop(patience)) {
                complaints.accept("the command did not exit after SIGTERM and was killed");
            }
            lastStatus = ending.ended().join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
