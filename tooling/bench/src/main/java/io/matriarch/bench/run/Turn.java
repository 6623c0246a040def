package io.matriarch.bench.run;

import io.matriarch.harness.ensemble.ChildProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The turn of one subject in one round of a {@link Runner}. */
public final class Turn<S> {
    private final S subject;
    private final int round;
    private final @Nullable Path parent;
    private final boolean isDataKept;
    private @Nullable Path directory;

    Turn(S subject, int round, @Nullable Path parent, boolean isDataKept) {
        this.subject = subject;
        this.round = round;
        this.parent = parent;
        this.isDataKept = isDataKept;
    }

    /** Returns the subject to measure. */
    public S subject() {
        return subject;
    }

    /** Returns the number of the round. Measured rounds count from 1, so the last warm-up round is 0. */
    public int round() {
        return round;
    }

    /** Returns the directory for this turn's data. It is created on first use, so that a turn without data causes no disk I/O. */
    public Path directory() throws IOException {
        if (directory == null) {
            directory = createDirectory();
        }
        return directory;
    }

    private Path createDirectory() throws IOException {
        if (parent == null) {
            return ChildProcesses.temporaryDirectory("matriarch-bench-");
        }
        String prefix = "round-" + round + "-";
        return isDataKept
                ? Files.createDirectories(
                        parent.resolve(prefix + subject.toString().toLowerCase(Locale.ROOT)))
                : Files.createTempDirectory(parent, prefix);
    }

    void deleteTemporaryData() {
        if (directory != null && !isDataKept) {
            ChildProcesses.delete(directory.toFile());
        }
    }
}
