package io.matriarch.backup.archive;

import io.matriarch.keys.internal.FileLimit;
import io.matriarch.storage.RealFileSystem;
import io.matriarch.storage.StoredFile;
import io.matriarch.storage.StoredHistory;
import io.matriarch.wire.EnsembleId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the other parts of a directory such as {@code version-2/former.N}, in which a server keeps a replaced history. */
final class FormerCopy {
    private static final String VERSIONED = BackupManifest.DATA_DIRECTORY;

    private FormerCopy() {}

    static boolean is(Path directory) {
        return String.valueOf(directory.toAbsolutePath().normalize().getFileName())
                .matches("former\\.(snap\\.|lag\\.)?[0-9]+");
    }

    /** Returns the directory with the logs of {@code copy}. {@code given} is a dataLogDir or any directory in it; null if unknown. */
    static Path logsOf(Path copy, @Nullable Path given) throws IOException {
        String name = String.valueOf(copy.toAbsolutePath().normalize().getFileName());
        if (given != null) {
            return Stream.of(given.resolve(VERSIONED).resolve(name), given.resolve(name))
                    .filter(Files::isDirectory)
                    .findFirst()
                    .orElse(given);
        }
        // The server has named both directories in the instructions that it wrote.
        Path about = copy.resolve("about.txt");
        Matcher second = Pattern.compile("/" + Pattern.quote(name) + " and (.+)")
                .matcher(Files.exists(about) ? new String(FileLimit.SETTINGS.read(about), StandardCharsets.UTF_8) : "");
        boolean isElsewhere =
                StoredFile.logsIn(new RealFileSystem(), copy.toString()).isEmpty() && second.find();
        if (isElsewhere && !Files.isDirectory(Path.of(second.group(1)))) {
            throw new ArchiveException("The logs of " + copy + " were in " + second.group(1)
                    + ", which is not a directory. Specify the server's dataLogDir with --log-dir.");
        }
        return isElsewhere ? Path.of(second.group(1)) : copy;
    }

    /** Returns the ID of the ensemble whose server holds {@code copy}. */
    static EnsembleId ensembleOf(Path copy) throws IOException {
        String versioned = String.valueOf(copy.toAbsolutePath().normalize().getParent());
        return StoredHistory.open(new RealFileSystem(), versioned, versioned, name -> false)
                .ensemble();
    }
}
