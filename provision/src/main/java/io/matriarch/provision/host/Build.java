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
 * @param time the time of the build, as text that sorts chronologically; empty if it is unknown
 */
public record Build(String version, String commit, String time) implements Comparable<Build> {
    /** The earliest release that a host may run. An upgrade from an older one must go through it. */
    public static final Build OLDEST_SUPPORTED = new Build("0.3.0", "", "");

    private static final Pattern LINE = Pattern.compile(
            "Matriarch (\\d{1,9}(?:\\.\\d{1,9})*(?:-\\S+)?) on [^(]*(?:\\(commit ([^,)]+)(?:, ([^)]+))?\\))?");

    /** Returns null if {@code output} names no version. */
    public static @Nullable Build parse(String output) {
        Matcher line = LINE.matcher(output);
        return line.find()
                ? new Build(
                        line.group(1),
                        Objects.requireNonNullElse(line.group(2), ""),
                        Objects.requireNonNullElse(line.group(3), ""))
                : null;
    }

    /** A release follows its snapshots, and those are ordered by time. */
    @Override
    public int compareTo(Build other) {
        int order = Arrays.compare(numbers(), other.numbers());
        order = order != 0 ? order : Boolean.compare(isRelease(), other.isRelease());
        return order != 0 || isRelease() ? order : time.compareTo(other.time);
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
