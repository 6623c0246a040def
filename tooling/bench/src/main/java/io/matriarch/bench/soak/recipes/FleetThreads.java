package io.matriarch.bench.soak.recipes;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Runs the steps of one trial for all of its fleets at the same time. */
final class FleetThreads {
    /** The part of a step that concerns one fleet. */
    interface Action<T> {
        void run(T subject) throws InterruptedException;
    }

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Path directory;

    FleetThreads(Path directory) {
        this.directory = directory;
    }

    /** Runs the action on one thread for each subject, and waits for all. */
    <T> void forEach(List<T> subjects, Action<T> action) throws InterruptedException {
        List<Callable<Boolean>> tasks = new ArrayList<>();
        for (T subject : subjects) {
            tasks.add(() -> {
                action.run(subject);
                return true;
            });
        }
        for (Future<Boolean> task : threads.invokeAll(tasks)) {
            try {
                task.get();
            } catch (ExecutionException e) {
                throw new IllegalStateException("the trial in " + directory + " failed", e.getCause());
            }
        }
    }

    /** Closes the fleets, and stops the threads. */
    void close(List<? extends Fleet> fleets) throws InterruptedException {
        fleets.forEach(fleet -> threads.execute(fleet::close));
        threads.shutdown();
        if (!threads.awaitTermination(2, TimeUnit.MINUTES)) {
            throw new IllegalStateException("the sessions of the trial in " + directory + " did not close");
        }
    }
}
