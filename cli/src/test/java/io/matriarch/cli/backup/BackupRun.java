package io.matriarch.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.matriarch.harness.await.Await;
import io.matriarch.storage.FileSystem;
import io.matriarch.storage.RealFileSystem;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;

/** One run of the backup command on its own thread. */
final class BackupRun implements AutoCloseable {
    static final Duration BOUND = Duration.ofSeconds(90);

    private final StringWriter text = new StringWriter();
    private final BackupCommand command;
    private final FutureTask<Integer> exit;

    BackupRun(FileSystem files, Object... arguments) {
        command = new BackupCommand(files);
        PrintWriter out = new PrintWriter(text, true);
        String[] words = Arrays.stream(arguments).map(String::valueOf).toArray(String[]::new);
        exit = new FutureTask<>(
                () -> new CommandLine(command).setOut(out).setErr(out).execute(words));
        Thread thread = new Thread(exit, "backup-run");
        thread.setDaemon(true);
        thread.start();
    }

    static BackupRun start(Object... arguments) {
        return new BackupRun(new RealFileSystem(), arguments);
    }

    /** Runs the command, checks its exit code and returns its output. */
    static String expect(int exitCode, Object... arguments) throws Exception {
        return start(arguments).awaitExit(exitCode);
    }

    String awaitExit(int exitCode) throws Exception {
        int actual = exit.get(BOUND.toSeconds(), TimeUnit.SECONDS);
        assertThat(actual).as(text()).isEqualTo(exitCode);
        return text();
    }

    String text() {
        return text.toString();
    }

    /** Polls {@code condition} while the command runs. */
    void await(Callable<Boolean> condition) throws Exception {
        assertThatCode(() -> Await.await()
                        .atMost(BOUND)
                        .failFast("the command has exited", () -> exit.isDone() && !condition.call())
                        .until(condition))
                .as(this::text)
                .doesNotThrowAnyException();
    }

    @Override
    public void close() {
        if (!exit.isDone()) {
            command.stopAndWait();
        }
    }
}
