package io.matriarch.server.internal;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * The identity of a Matriarch build. The POM of this module determines it for all modules.
 *
 * @param version the version, such as 0.2.0-SNAPSHOT
 * @param commit the full hash of the commit, or null if it is unknown
 * @param commitDate the committer date, or null if it is unknown; in whole minutes, because the server's version string has no seconds
 * @param isModified whether the sources had uncommitted changes
 */
public record BuildInfo(
        String version, @Nullable String commit, @Nullable Instant commitDate, boolean isModified) {
    /** The text that replaces a missing value. */
    public static final String UNKNOWN = "unknown";

    /** The build that is running. */
    public static final BuildInfo CURRENT = read();

    private static final int SHORT_HASH_LENGTH = 8;

    private static BuildInfo read() {
        Properties properties = new Properties();
        try (InputStream in = BuildInfo.class.getResourceAsStream("build.properties")) {
            if (in != null) {
                properties.load(in);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read build.properties from the class path", e);
        }
        return of(properties);
    }

    /** Accepts missing values and an unreplaced placeholder for the commit, which an IDE's build leaves. */
    static BuildInfo of(Properties properties) {
        String version = properties.getProperty("version", "dev");
        String[] hashAndSeconds = properties.getProperty("commit", UNKNOWN).split(" ");
        if (hashAndSeconds.length != 2) {
            return new BuildInfo(version, null, null, false);
        }
        return new BuildInfo(
                version,
                hashAndSeconds[0],
                Instant.ofEpochSecond(Long.parseLong(hashAndSeconds[1]) / 60 * 60),
                Boolean.parseBoolean(properties.getProperty("modified")));
    }

    /** Returns a text such as {@code 0.2.0 (commit 1a2b3c4d, 2027-01-05 14:30 UTC)}. */
    public String text() {
        return version + " (" + commitText() + ")";
    }

    /** Returns a text such as {@code commit 1a2b3c4d, 2027-01-05 14:30 UTC, modified}, or {@code commit unknown}. */
    public String commitText() {
        if (commit == null) {
            return "commit " + UNKNOWN;
        }
        return "commit " + commit.substring(0, SHORT_HASH_LENGTH) + ", " + dateText()
                + (isModified ? ", modified" : "");
    }

    /** Returns the commit date in ZooKeeper's format, such as {@code 2027-01-05 14:30 UTC}, or {@code an unknown date}. */
    public String dateText() {
        if (commitDate == null) {
            return "an unknown date";
        }
        // Initializing DateTimeFormatter would slow startup.
        LocalDateTime time = LocalDateTime.ofEpochSecond(commitDate.getEpochSecond(), 0, ZoneOffset.UTC);
        return time.toLocalDate() + " " + time.toLocalTime() + " UTC";
    }
}
