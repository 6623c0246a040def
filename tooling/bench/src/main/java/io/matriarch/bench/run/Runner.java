package io.matriarch.bench.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs rounds in which the subjects of a benchmark take turns, so that all see the same background load. It decides the order of the
 * turns, provides their data directories, handles their failures and collects their results.
 *
 * <p>By default there is one round, the order is fixed, data is temporary, and the first failure ends the run.
 *
 * @param <S> the subjects to compare, such as server implementations, client libraries or builds
 */
public final class Runner<S> {
    private final List<List<S>> groups;
    private int rounds = 1;
    private int warmUpRounds;
    private boolean isAlternating;
    private @Nullable Path dataDirectory;
    private boolean isDataKept;
    private @Nullable BiConsumer<Turn<S>, Exception> failureHandler;

    /** The work of a turn. */
    public interface Action<S> {
        /** Runs the turn, and stops the processes that use its directory. */
        void run(Turn<S> turn) throws IOException, InterruptedException;
    }

    /** The work of a turn that has a result. */
    public interface Task<S, R> {
        /** Runs the turn, and stops the processes that use its directory. */
        R run(Turn<S> turn) throws IOException, InterruptedException;
    }

    private Runner(List<List<S>> groups) {
        this.groups = groups;
    }

    /** Returns a runner that gives each subject one turn per round. */
    public static <S> Runner<S> of(List<S> subjects) {
        return ofGroups(List.of(subjects));
    }

    /** Returns a runner for several comparisons. Each round runs the groups in order, and subjects alternate within their group. */
    public static <S> Runner<S> ofGroups(List<List<S>> groups) {
        return new Runner<>(groups);
    }

    /** Sets the number of measured rounds. */
    public Runner<S> rounds(int count) {
        rounds = count;
        return this;
    }

    /** Sets the number of preceding rounds whose results are discarded. */
    public Runner<S> warmUpRounds(int count) {
        warmUpRounds = count;
        return this;
    }

    /** Reverses the order in even rounds, so that no subject always gets the warmer machine. */
    public Runner<S> alternating() {
        isAlternating = true;
        return this;
    }

    /**
     * Creates the directories of the turns in {@code parent}, which must exist.
     * @param isKept whether they remain; they are then named {@code round-N-SUBJECT}, with the subject's {@code toString()} in lowercase
     */
    public Runner<S> dataIn(Path parent, boolean isKept) {
        dataDirectory = parent;
        isDataKept = isKept;
        return this;
    }

    /** Continues after an I/O error or an {@link IllegalStateException}, which is how the harness reports a failed server. */
    public Runner<S> onFailure(BiConsumer<Turn<S>, Exception> handler) {
        failureHandler = handler;
        return this;
    }

    /** Runs all turns and returns each subject's results in the order of the rounds. Warm-up turns and failed turns have no result. */
    public <R> Map<S, List<R>> collect(Task<S, R> task) throws IOException, InterruptedException {
        Map<S, List<R>> results = new LinkedHashMap<>();
        run(turn -> {
            R result = task.run(turn);
            if (turn.round() >= 1) {
                results.computeIfAbsent(turn.subject(), subject -> new ArrayList<>())
                        .add(result);
            }
        });
        return results;
    }

    /** Runs all turns and returns whether all succeeded. */
    public boolean run(Action<S> action) throws IOException, InterruptedException {
        boolean isSuccessful = true;
        for (int round = 1 - warmUpRounds; round <= rounds; round++) {
            for (List<S> group : groups) {
                List<S> order = new ArrayList<>(group);
                if (isAlternating && round % 2 == 0) {
                    Collections.reverse(order);
                }
                for (S subject : order) {
                    isSuccessful &= runTurn(new Turn<>(subject, round, dataDirectory, isDataKept), action);
                }
            }
        }
        return isSuccessful;
    }

    private boolean runTurn(Turn<S> turn, Action<S> action) throws IOException, InterruptedException {
        try {
            action.run(turn);
            return true;
        } catch (IOException | UncheckedIOException | IllegalStateException e) {
            if (failureHandler == null) {
                throw e;
            }
            failureHandler.accept(turn, e);
            return false;
        } finally {
            turn.deleteTemporaryData();
        }
    }
}
