package io.matriarch.candidate.internal.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SerialExecutorTest {
    @Test
    void tasks_runInOrder_alsoWhenGivenFromWithinATask() {
        List<Integer> ran = new ArrayList<>();
        SerialExecutor serial = new SerialExecutor(Runnable::run);
        serial.execute(() -> {
            serial.execute(() -> ran.add(2));
            ran.add(1);
        });
        serial.execute(() -> ran.add(3));
        assertThat(ran).containsExactly(1, 2, 3);
    }

    @Test
    void anErrorOfATask_doesNotStopThoseBehindIt() throws InterruptedException {
        List<Object> seen = new ArrayList<>();
        SerialExecutor serial = new SerialExecutor(Runnable::run);
        Thread thread = new Thread(() -> {
            serial.execute(() -> {
                throw new AssertionError("planted");
            });
            serial.execute(() -> seen.add("behind"));
        });
        thread.setUncaughtExceptionHandler((t, e) -> {
            seen.add(e.getMessage());
            throw new IllegalStateException("a handler that throws, too");
        });
        thread.start();
        thread.join();
        assertThat(seen).containsExactly("planted", "behind");
    }

    @Test
    void aTaskThatThrows_doesNotStopThoseBehindIt() throws InterruptedException {
        List<Object> seen = new ArrayList<>();
        SerialExecutor serial = new SerialExecutor(Runnable::run);
        Thread thread = new Thread(() -> {
            serial.execute(() -> {
                throw new IllegalStateException("planted");
            });
            serial.execute(() -> seen.add("behind"));
        });
        thread.setUncaughtExceptionHandler((t, e) -> seen.add(e.getMessage()));
        thread.start();
        thread.join();
        assertThat(seen).containsExactly("planted", "behind");
    }

    @Test
    void taskThatTheExecutorNeverStarts_runsOnTheFallback() {
        List<Integer> ran = new ArrayList<>();
        List<Runnable> forgotten = new ArrayList<>();
        SerialExecutor serial = new SerialExecutor(forgotten::add);
        serial.execute(() -> ran.add(1));
        serial.runIfStalled(Runnable::run);
        assertThat(ran).containsExactly(1);
        serial.runIfStalled(Runnable::run);
        forgotten.get(0).run();
        assertThat(ran).as("not again").containsExactly(1);
        serial.execute(() -> ran.add(2));
        forgotten.get(1).run();
        assertThat(ran).containsExactly(1, 2);
    }
}
