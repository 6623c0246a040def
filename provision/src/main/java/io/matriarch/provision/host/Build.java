package io.matriarch.provision.host;

import java.util.Arrays;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A build of Matriarch, as {@code matriarch version} describes it.
 *
 * @param time the time of the commit, as text that sorts chronologically; empty if it is unknown
 * @param digest the SHA-256 of the jar in hex; empty if it is unknown
 */
public record Build(String version, String commit, String time, String digest) implements Comparable<Build> {
    /** The earliest release that a host may run. An upgrade from an older one must go through it. */
    public static final Build OLDEST_SUPPORTED = new Build("0.3.0", "", "", "");

    private static final Pattern LINE = Pattern.compile(
            "Matriarch (\\d{1,9}(?:\\.\\d{1,9})*(?:-\\S+)?) on [^(]*(?:\\(commit ([^,)]+)(?:, ([^,)]+))?)?");

    /** Returns null if {@code output} names no version. */
    public static @Nullable Build parse(String output) {
        Matcher line = LINE.matcher(output);
        return line.find()
                ? new Build(
                        line.group(1),
                        Objects.requireNonNullElse(line.group(2), ""),
                        Objects.requireNonNullElse(line.group(3), ""),
                        "")
                : null;
    }

    Build withDigest(String jar) {
        return new Build(version, commit, time, jar);
    }

    /** Whether this build is newer than {@code installed}, or is another build of the same age. */
    public boolean replaces(Build installed) {
        int order = compareTo(installed);
        boolean hasDigests = !digest.isEmpty() && !installed.digest.isEmpty();
        return order > 0
                || (order == 0 && !(hasDigests ? digest.equals(installed.digest) : commit.equals(installed.commit)));
    }

    /** Describes the change from {@code installed} to this build. */
    public String describeUpgradeFrom(Build installed) {
        return "from " + installed + " to " + (toString().equals(installed.toString()) ? "another build of " : "")
                + this;
    }

    /** A release follows its snapshots. Builds of one version are ordered by time, if both have one. */
    @Override
    public int compareTo(Build other) {
        int order = Arrays.compare(numbers(), other.numbers());
        order = order != 0 ? order : Boolean.compare(isRelease(), other.isRelease());
        return order != 0 || time.isEmpty() || other.time.isEmpty() ? order : time.compareTo(other.time);
    }

    public boolean isSupported() {
        return Arrays.compare(numbers(), OLDEST_SUPPORTED.numbers()) >= 0;
    }

    private int[] numbers() {
        return Stream.of(version.replaceFirst("-.*", "").split("\\."))
                .mapToInt(Integer::parseInt)
                .toArray();
    }

    private boolean isRelease() {
        return !version.contains("-");
    }

    @Override
    public String toString() {
        return isRelease() || commit.isEmpty() ? version : version + " (" + commit + ")";
    }
}
