package io.matriarch.compat.verdicts;

import io.matriarch.compat.LogTampering;
import io.matriarch.harness.await.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.apache.commons.io.FileUtils;

/** Takes a backup under load, and makes a copy that lacks the last transaction. */
final class BackupCopies {
    static final String INTACT = "intact";
    static final String TRUNCATED = "truncated";

    private BackupCopies() {}

    /** Creates both directories on the operator's machine. */
    static void create(OperatorMachine operator, Duration timeout) {
        Path intact = operator.directory().resolve(INTACT);
        Path files = intact.resolve("version-2");
        // The first run writes a snapshot, and a later one continues it with a log.
        if (!Await.isTrueWithin(
                timeout.multipliedBy(2),
                () -> operator.backUp(INTACT) && newestZxid(files, "log.") > newestZxid(files, "snapshot."))) {
            throw new IllegalStateException("no backup with a log could be taken");
        }
        Path copy = operator.directory().resolve(TRUNCATED).resolve("version-2");
        try {
            FileUtils.copyDirectory(intact.toFile(), copy.getParent().toFile());
            LogTampering.cutLast(copy);
            // A copy of a running backup lacks the marker that the backup writes when it exits.
            Files.deleteIfExists(copy.resolve("complete." + Long.toHexString(newestZxid(copy, "complete."))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static long newestZxid(Path directory, String prefix) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.startsWith(prefix))
                    .mapToLong(name -> Long.parseLong(name.split("\\.", -1)[1], 16))
                    .max()
                    .orElse(0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
