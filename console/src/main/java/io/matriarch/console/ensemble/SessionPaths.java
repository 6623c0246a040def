package io.matriarch.console.ensemble;

import io.matriarch.wire.ZnodePath;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The paths of each session, as {@code dump} lists its ephemeral znodes and {@code wchc} its watches. */
final class SessionPaths {
    private static final int SEQUENCE_DIGITS = 10;
    private static final Pattern SEQUENTIAL = Pattern.compile("\\d{" + SEQUENCE_DIGITS + "}$");
    private static final Pattern SESSION = Pattern.compile("0x[0-9a-f]+:?");

    private final Map<String, List<String>> bySession = new HashMap<>();

    SessionPaths(String response) {
        String owner = "";
        for (String line : response.lines().toList()) {
            if (SESSION.matcher(line).matches()) {
                owner = line.replace(":", "");
            } else if (line.startsWith("\t/") && !owner.isEmpty()) {
                bySession.computeIfAbsent(owner, none -> new ArrayList<>()).add(line.substring(1));
            } else {
                owner = "";
            }
        }
    }

    List<String> of(String session) {
        return bySession.getOrDefault(session, List.of());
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
