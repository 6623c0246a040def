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
 * Runs a command while a candidacy leads. It listens to the candidacy, on a thread that may block: it returns from the end of a
 * leadership only once the command is gone, so that the znode is not taken back before.
 */
final class Service implements Consumer<CandidacyEvent> {
    /** Whoever was ended by a SIGTERM and had nothing to say exits so. */
    static final int TERMINATED = 128 + 15;

    /** As for arguments that are wrong. */
    private static final int DENIED = 2;

    private static final Duration SAY_AGAIN = Duration.ofMinutes(1);

    /** For a connection to come back through which the place can be given up at once, and not by the end of the session. */
    private static final int RECONNECTION_SECONDS = 3;

    /** What the user asked for. */
    record Wishes(List<String> command, Duration grace, boolean isOnce, boolean isAgain, Duration rest) {}

    private final Wishes wishes;
    private final CommandGuard guard;
    private final Consumer<String> words;
    private final Consumer<String> complaints;
    private final CompletableFuture<Integer> status = new CompletableFuture<>();

    /** Complete once known: the command may end before. */
    private final CompletableFuture<Candidacy> candidacy = new CompletableFuture<>();

    /** Complete once there is nothing to wait for any more: the command is gone, and no server has been there to be told so. */
    private final CompletableFuture<Void> isAlone = new CompletableFuture<>();

    /** Changed on the listener's thread only, as {@link #isConnected}. */
    private volatile @Nullable LedProcess running;

    private volatile boolean isConnected;
    private volatile boolean isLeaving;

    private boolean hasStood;

    private String lastTrouble = "";
    private long lastTroubleNanos;

    private volatile int lastStatus = TERMINATED;

    /**
     * @param guard ends the command if this process is killed
     * @param words takes what the user may want to read, a line each
     * @param complaints takes what the user must know
     */
    Service(Wishes wishes, CommandGuard guard, Consumer<String> words, Consumer<String> complaints) {
        this.wishes = wishes;
        this.guard = guard;
        this.words = words;
        this.complaints = complaints;
    }

    /** Says whose events these are. */
    void standsAs(Candidacy made) {
        candidacy.complete(made);
    }

    /** Complete with the exit status when there is nothing more to do. */
    CompletableFuture<Integer> status() {
        return status;
    }

    /** The status that the command ended with last; {@link #TERMINATED} if it never ran. Asked after the candidacy is closed. */
    int lastStatus() {
        return lastStatus;
    }

    /** Leaves the election; waits until the command is gone and the servers know it, or cannot be told. */
    void leave(Candidacy mine, Duration patience) {
        isLeaving = true;
        CompletableFuture<Void> closed = mine.closeAsync();
        giveUpIfAlone();
        try {
            CompletableFuture.anyOf(closed, isAlone).get(patience.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            // The session ends by its timeout at the latest.
        }
    }

    /**
     * On the listener's thread: the servers turn this instance away. That ends one that has never stood, because its credentials or the
     * access list are wrong; one that has stood goes on trying, for they have been right.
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

    /** The same trouble is told at each try, which may be each second. */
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
        // The thread may have been busy with the end of the leadership before this one.
        if (wishes.command().isEmpty() || !leadership.isCurrent()) {
            return;
        }
        LedProcess started = LedProcess.start(wishes.command(), leadership, guard, complaints);
        running = started;
        var unused = started.ended().thenAccept(code -> endedByItself(started, code));
    }

    /** On the command's thread: it ended, perhaps because it was stopped. */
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
