package io.matriarch.console.ensemble;

import io.matriarch.admin.session.WordListing;
import io.matriarch.wire.ZnodePath;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The paths of each session, as {@code dump} lists its ephemeral znodes and {@code wchc} its watches. */
final class SessionPaths {
    private static final int SEQUENCE_DIGITS = 10;
    private static final Pattern SEQUENTIAL = Pattern.compile("\\d{" + SEQUENCE_DIGITS + "}$");

    private final Map<Long, List<String>> bySession;

    SessionPaths(String response) {
        bySession = WordListing.parsePaths(response);
    }

    List<String> of(long sessionId) {
        return bySession.getOrDefault(sessionId, List.of());
    }

    /** Returns the position of each sequential znode among its siblings, starting at 0. */
    Map<String, Integer> positions() {
        Map<String, Integer> positions = new HashMap<>();
        Map<String, Integer> siblings = new HashMap<>();
        bySession.values().stream()
                .flatMap(List::stream)
                .filter(path -> SEQUENTIAL.matcher(path).find())
                .sorted(Comparator.comparing(path -> path.substring(path.length() - SEQUENCE_DIGITS)))
                .forEachOrdered(
                        path -> positions.put(path, siblings.merge(ZnodePath.parentOrRoot(path), 1, Integer::sum) - 1));
        return positions;
    }
}
