package io.matriarch.candidate.internal.session;

import io.matriarch.candidate.Problem;
import io.matriarch.candidate.internal.concurrent.Deadline;
import io.matriarch.candidate.internal.znode.ResultCodes;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.zookeeper.KeeperException.Code;

/** The current {@link Problem problems} of one session and its recipes. Thread-safe. */
public final class Problems implements SessionListener {
    /** A failed operation is retried far more often, so a failure that is not reported again for this long has ended. */
    private static final long FAILURE_NANOS = TimeUnit.MINUTES.toNanos(1);
    /** Servers reject credentials only after they have accepted the connection. */
    private static final long LOGIN_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final WarningRouter warnings;
    private final Map<Slot, Entry> present = new ConcurrentHashMap<>();
    private final Slot connection = new Slot(true);
    private final Slot credentials = new Slot(true);

    private record Entry(Problem problem, long untilNanos) {}

    Problems(WarningRouter warnings) {
        this.warnings = warnings;
    }

    /** The place for the one current problem of a recipe. */
    public final class Slot {
        private final boolean isSessionWide;

        private Slot(boolean isSessionWide) {
            this.isSessionWide = isSessionWide;
        }

        /** Warns of an operation that will be retried. The problem lasts until {@link #clear}, or a minute after the last failure. */
        public void failed(Code code, String why) {
            present.put(this, new Entry(of(ResultCodes.isDenial(code), why), System.nanoTime() + FAILURE_NANOS));
            warnings.failure(code, why);
        }

        /** Sets a problem that lasts until {@link #clear}. The caller reports the warning. */
        public void set(Problem problem) {
            present.put(this, new Entry(problem, Deadline.NEVER));
        }

        public void clear() {
            present.remove(this);
        }
    }

    public static Problem of(boolean isDenial, String why) {
        return new Problem(isDenial ? Problem.Cause.DENIED : Problem.Cause.FAILING, why);
    }

    /** A slot for one recipe. */
    public Slot newSlot() {
        return new Slot(false);
    }

    /** A slot for a problem that affects every candidacy. */
    Slot newSessionSlot() {
        return new Slot(true);
    }

    public List<Problem> all() {
        return matching(slot -> true);
    }

    /** The problems of the whole session, and those in the slots of one recipe. */
    public List<Problem> affecting(List<Slot> own) {
        return matching(slot -> slot.isSessionWide || own.contains(slot));
    }

    private List<Problem> matching(Predicate<Slot> isWanted) {
        long now = System.nanoTime();
        present.values().removeIf(entry -> Deadline.isDue(entry.untilNanos, now));
        return present.entrySet().stream()
                .filter(entry -> isWanted.test(entry.getKey()))
                .map(entry -> entry.getValue().problem)
                .distinct()
                .sorted(Comparator.comparing(Problem::cause).thenComparing(Problem::message))
                .toList();
    }

    @Override
    public void connected(long sessionId, int timeoutMillis) {
        connection.clear();
        present.computeIfPresent(
                credentials, (slot, entry) -> new Entry(entry.problem, System.nanoTime() + LOGIN_NANOS));
    }

    @Override
    public void openFailed(String what) {
        connection.set(new Problem(Problem.Cause.UNREACHABLE, what));
    }

    @Override
    public void denied(String why) {
        connection.clear();
        credentials.set(of(true, why));
    }

    @Override
    public void closed() {
        present.clear();
    }
}
