package io.matriarch.check;

import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Properties;

/**
 * One run of a part. Each attempt has its own directory, so the results of several machines are merged by copying. The table needs only
 * the file {@link #FILE}.
 *
 * @param checks the number of tests, seeds or steps that ran
 * @param summary the part's own description of these checks
 * @param note the reason for the status
 */
record Attempt(
        Path directory,
        String commit,
        Status status,
        long checks,
        Duration duration,
        Seed seed,
        String java,
        String machine,
        String summary,
        String note) {
    static final String FILE = "result.properties";
    static final String LOG = "output.log";

    static Attempt read(Path directory, String commit) throws IOException {
        Path file = directory.resolve(FILE);
        try (Reader reader = Files.newBufferedReader(file)) {
            Properties values = new Properties();
            values.load(reader);
            if (!commit.equals(values.getProperty("commit"))) {
                throw new IllegalArgumentException("it is not for commit " + commit);
            }
            return new Attempt(
                    directory,
                    commit,
                    Status.valueOf(values.getProperty("status", "")),
                    Long.parseLong(values.getProperty("checks", "")),
                    Duration.ofSeconds(Long.parseLong(values.getProperty("seconds", ""))),
                    new Seed(values.getProperty("seed", ""), Boolean.parseBoolean(values.getProperty("chosen"))),
                    values.getProperty("java", ""),
                    values.getProperty("machine", ""),
                    values.getProperty("summary", ""),
                    values.getProperty("note", ""));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "Invalid result " + file + ": " + e.getMessage() + ". Restore the file, or remove its directory.",
                    e);
        }
    }

    void write() throws IOException {
        Properties values = new Properties();
        values.setProperty("commit", commit);
        values.setProperty("status", status.name());
        values.setProperty("checks", Long.toString(checks));
        values.setProperty("seconds", Long.toString(duration.toSeconds()));
        values.setProperty("seed", seed.value());
        values.setProperty("chosen", Boolean.toString(seed.isChosen()));
        values.setProperty("java", java);
        values.setProperty("machine", machine);
        values.setProperty("summary", summary);
        values.setProperty("note", note);
        Path temporary = directory.resolve(FILE + ".tmp");
        try (Writer writer = Files.newBufferedWriter(temporary)) {
            values.store(writer, null);
        }
        Files.move(temporary, directory.resolve(FILE), StandardCopyOption.ATOMIC_MOVE);
    }
}
