package io.matriarch.provision.check;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** An Apache ZooKeeper release. See docs/reference/compatibility.md for the releases that can share an ensemble with Matriarch. */
public record Release(int major, int minor, int patch) {
    private static final Pattern JAR = Pattern.compile("zookeeper-(\\d+)\\.(\\d+)\\.(\\d+)[^/]*\\.jar");
    private static final Pattern NUMBERS = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})\\.(\\d{1,4})");
    private static final Pattern VERSION = Pattern.compile("Zookeeper version: " + NUMBERS);

    /**
     * Parses a version such as 3.10.0.
     *
     * @throws IllegalArgumentException if {@code version} has another form
     */
    public static Release named(String version) {
        Matcher numbers = NUMBERS.matcher(version);
        if (!numbers.matches()) {
            throw new IllegalArgumentException(
                    "'" + version + "' is not a ZooKeeper release: expected three numbers, such as 3.10.0");
        }
        return parse(numbers);
    }

    /** Returns whether this release is {@code other} or has a higher version. */
    public boolean isAtLeast(Release other) {
        return Arrays.compare(new int[] {major, minor, patch}, new int[] {other.major, other.minor, other.patch}) >= 0;
    }

    /** Returns the distinct releases in responses to {@code srvr}. */
    public static List<Release> reportedIn(String responses) {
        return VERSION.matcher(responses)
                .results()
                .map(Release::parse)
                .distinct()
                .toList();
    }

    /** Reads the release from the name of the first ZooKeeper jar, or link to one, in {@code places}; null if there is none. */
    public static @Nullable Release among(Collection<Path> places) {
        for (Path place : places) {
            Release named = of(place);
            if (named != null) {
                return named;
            }
        }
        return null;
    }

    private static @Nullable Release of(Path jar) {
        String name = String.valueOf(jar.getFileName());
        if (!name.startsWith("zookeeper") || !name.endsWith(".jar")) {
            return null;
        }
        try {
            // Packages install an unversioned symlink to the versioned jar.
            name = String.valueOf(jar.toRealPath().getFileName());
        } catch (IOException gone) {
            // Fall back to the link's own name.
        }
        Matcher matcher = JAR.matcher(name);
        return matcher.matches() ? parse(matcher) : null;
    }

    private static Release parse(MatchResult numbers) {
        return new Release(
                Integer.parseInt(numbers.group(1)),
                Integer.parseInt(numbers.group(2)),
                Integer.parseInt(numbers.group(3)));
    }

    /** Returns why this release cannot share an ensemble with Matriarch, with the fix; null if it can. */
    public @Nullable String obstacle() {
        boolean isLastOf34 = major == 3 && minor == 4 && patch >= 14;
        boolean isOld = major < 3 || (major == 3 && (minor < 5 || (minor == 5 && patch < 10)) && !isLastOf34);
        if (isOld) {
            return "ZooKeeper " + this + " is too old for a rolling migration: upgrade all servers to 3.4.14,"
                    + " 3.5.10 or later first";
        }
        boolean isHoled = major == 3 && minor == 9 && patch == 3;
        return isHoled
                ? "ZooKeeper 3.9.3 can replicate a history with missing transactions (ZOOKEEPER-4925): upgrade all"
                        + " servers to 3.9.4 or later"
                        + " first"
                : null;
    }

    @Override
    public String toString() {
        return major + "." + minor + "." + patch;
    }
}
