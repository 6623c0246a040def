package io.matriarch.admin.status;

import io.matriarch.server.internal.BuildInfo;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The product, release and build in a server's version string.
 *
 * @param product Matriarch or ZooKeeper, or null if the server did not report a version
 * @param release the release of that product, such as 0.3.0
 * @param build the Matriarch build; null for ZooKeeper, and if the version string has another format
 */
public record ServerRelease(
        @Nullable String product, String release, @Nullable BuildInfo build) {
    public static final String UNKNOWN = "unknown";

    private static final String MATRIARCH = "Matriarch";
    private static final String INFIX = "-matriarch-";
    private static final Pattern BUILD = Pattern.compile(
            "(?<release>[^,]+)-(?:unknown|(?<commit>[0-9a-f]{40,64}))(?<modified>-modified)?, built on (?<date>.*)");

    /** Parses a version string. Matriarch's starts with the compatible ZooKeeper release. */
    public static ServerRelease of(String version) {
        int infixAt = version.indexOf(INFIX);
        if (infixAt >= 0) {
            return ofMatriarch(version.substring(infixAt + INFIX.length()));
        }
        // A server that is not serving and does not answer 'peer' can be either product.
        boolean isKnown = !version.isEmpty() && Character.isDigit(version.charAt(0));
        return new ServerRelease(isKnown ? "ZooKeeper" : null, version.split("[-,]", 2)[0], null);
    }

    private static ServerRelease ofMatriarch(String version) {
        Matcher parts = BUILD.matcher(version);
        if (!parts.matches()) {
            return new ServerRelease(MATRIARCH, version.split(",", 2)[0], null);
        }
        BuildInfo build = new BuildInfo(
                parts.group("release"),
                parts.group("commit"),
                parts.group("commit") == null ? null : parseDate(parts.group("date")),
                parts.group("modified") != null);
        return new ServerRelease(MATRIARCH, build.version(), build);
    }

    private static @Nullable Instant parseDate(String text) {
        try {
            return Instant.parse(text.replace(" UTC", ":00Z").replace(' ', 'T'));
        } catch (DateTimeParseException e) {
            return null;
        }
    }

    /** Returns the text for the status table. */
    public String text() {
        if (product == null) {
            return UNKNOWN;
        }
        return MATRIARCH.equals(product) ? "matriarch " + (build == null ? release : build.text()) : release;
    }
}
