package io.matriarch.provision.directory;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The states that an ensemble directory has had, one line each. A host stores the list that it last received. A directory whose list lacks
 * the host's last line has missed a change, even if it has changes of its own.
 *
 * @param lines each has a number, a hash of the line before it, and a hash of the state
 */
public record Revisions(List<String> lines) {
    public static final String NAME = "revisions";

    private static final int HASH_CHARS = 16;

    /** Parses a file; null stands for a missing one. */
    public static Revisions parse(@Nullable String text) {
        return new Revisions(
                text == null
                        ? List.of()
                        : text.lines().filter(line -> !line.isBlank()).toList());
    }

    /** Returns this list if its last revision has {@code state}, or else a list with one more. */
    Revisions withState(String state) {
        String last = lines.isEmpty() ? "" : lines.get(lines.size() - 1);
        String hash = hash(state);
        return last.endsWith(" " + hash)
                ? this
                : withAll(new Revisions(List.of((number() + 1) + " " + hash(last) + " " + hash)));
    }

    /** Returns this list, followed by the revisions that only {@code other} has. */
    public Revisions withAll(Revisions other) {
        return new Revisions(
                Stream.concat(lines.stream(), other.lines.stream()).distinct().toList());
    }

    /** Returns whether this list has the last revision of {@code other}. */
    public boolean includes(Revisions other) {
        return other.lines.isEmpty() || lines.contains(other.lines.get(other.lines.size() - 1));
    }

    public int number() {
        return lines.size();
    }

    public String text() {
        return lines.stream().map(line -> line + "\n").collect(Collectors.joining());
    }

    private static String hash(String text) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)))
                    .substring(0, HASH_CHARS);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
