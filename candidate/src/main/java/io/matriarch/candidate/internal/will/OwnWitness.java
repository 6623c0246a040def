package io.matriarch.candidate.internal.will;

import io.matriarch.candidate.LastWill;
import io.matriarch.candidate.Witness;
import io.matriarch.candidate.internal.client.ClientLogin;
import java.io.IOException;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The process's own witness: one {@link WitnessShell} in which each session has a slot for its will. The shell starts with the first
 * session and stops after the last. All state is guarded by the class's lock, which is not held while writing to the shell.
 */
final class OwnWitness {
    /** A system on which the shell cannot run is not tried again for each session. */
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(30);

    /**
     * Keeps the shell for the next session. A process's first shell stops at once, because the JVM exits 300 ms later while a thread waits
     * for a child process.
     */
    private static final Executor AFTER_IDLE_TIME =
            CompletableFuture.delayedExecutor(2, TimeUnit.SECONDS, Runnable::run);

    private static @Nullable OwnWitness current;
    private static @Nullable Failure failure;
    private static long starts;

    private record Failure(IOException cause, long atNanos) {}

    private final WitnessLink link;
    private final Set<Slot> slots = new HashSet<>();
    private final BitSet numbers = new BitSet();
    private long reservations;

    private OwnWitness(WitnessLink link) {
        this.link = link;
    }

    /** Returns a witness for one session, and starts the shell unless it is running. */
    static synchronized Witness reserve(Supplier<ClientLogin> login) throws IOException {
        OwnWitness witness = current == null ? start() : current;
        Slot slot = witness.new Slot(witness.numbers.nextClearBit(0), login);
        witness.numbers.set(slot.number);
        witness.slots.add(slot);
        witness.reservations++;
        return slot;
    }

    private static OwnWitness start() throws IOException {
        if (failure != null && System.nanoTime() - failure.atNanos() < RETRY_NANOS) {
            throw failure.cause();
        }
        OwnWitness witness;
        try {
            witness = new OwnWitness(WitnessShell.start());
        } catch (IOException e) {
            failure = new Failure(e, System.nanoTime());
            throw e;
        }
        current = witness;
        starts++;
        var _ = witness.link.whenGone().thenRun(witness::exited);
        return witness;
    }

    private void exited() {
        List<Slot> lost;
        synchronized (OwnWitness.class) {
            if (current == this) {
                current = null;
                if (!link.hasReplied()) {
                    failure = new Failure(new IOException("the witness has exited"), System.nanoTime());
                }
            }
            lost = List.copyOf(slots);
        }
        lost.forEach(slot -> slot.gone.complete(null));
    }

    private void release(Slot slot) {
        synchronized (OwnWitness.class) {
            slots.remove(slot);
            numbers.clear(slot.number);
            long seen = reservations;
            if (slots.isEmpty() && starts == 1) {
                stopIfIdleSince(seen);
            } else if (slots.isEmpty()) {
                AFTER_IDLE_TIME.execute(() -> stopIfIdleSince(seen));
            }
        }
    }

    private void stopIfIdleSince(long seenReservations) {
        synchronized (OwnWitness.class) {
            if (current == this && reservations == seenReservations) {
                current = null;
                link.close();
            }
        }
    }

    /** The place of one session's will. Its number is reused after it is closed, so a closed slot must send nothing. */
    private final class Slot implements Witness {
        private final int number;
        private final Supplier<ClientLogin> login;
        private final CompletableFuture<Void> gone = new CompletableFuture<>();

        /** The line of the will that the shell holds. Guarded by this slot, like {@link #isClosed}. */
        private String accepted = "";

        private boolean isClosed;

        Slot(int number, Supplier<ClientLogin> login) {
            this.number = number;
            this.login = login;
        }

        @Override
        public synchronized void take(LastWill will) throws IOException {
            String line = will.line();
            if (isClosed) {
                throw new IOException("the session is closed");
            } else if (!line.equals(accepted)) {
                String input = WillExecutor.inputFor(will, login.get()).orElse("");
                link.leave("slot " + number + "\nlogin " + input + "\n" + line);
                accepted = line;
            }
        }

        @Override
        public CompletableFuture<Void> whenGone() {
            return gone;
        }

        @Override
        public synchronized void close() {
            if (!isClosed) {
                isClosed = true;
                try {
                    link.send("slot " + number + "\nvoid\n");
                } catch (IOException e) {
                    // The shell has exited.
                }
                release(this);
            }
        }
    }
}
