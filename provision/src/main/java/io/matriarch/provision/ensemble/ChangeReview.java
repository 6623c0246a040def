package io.matriarch.provision.ensemble;

import io.matriarch.server.config.SettingReview;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The settings of one server, from zoo.cfg and from its JVM options. Finds what a user must know before a restart applies them. */
record ChangeReview(Map<String, String> lines, Map<String, String> options) {
    static final ChangeReview NONE = new ChangeReview(Map.of(), Map.of());

    private static final Pattern OPTION = Pattern.compile("(?<!\\S)-Dzookeeper\\.([^=\\s]+)=?(\\S*)");

    static ChangeReview of(String settings, String jvm) throws IOException {
        Map<String, String> options = new TreeMap<>();
        OPTION.matcher(ManagedFile.JVM.values(jvm).getOrDefault(ManagedFile.OPTIONS, ""))
                .results()
                .forEach(option -> options.put(option.group(1), option.group(2)));
        return new ChangeReview(ManagedFile.SETTINGS.values(settings), options);
    }

    /** Describes the keys that are new since {@code before}, and that nothing would read. A plugin can read keys of its own. */
    List<String> unknownKeysSince(ChangeReview before) {
        boolean hasPlugin = effective().keySet().stream()
                .anyMatch(key -> key.startsWith("authProvider.") || key.equals("metricsProvider.className"));
        List<String> found = new ArrayList<>();
        for (String key : lines.keySet()) {
            if (!before.lines.containsKey(key) && !SettingReview.isKnown(key, false)) {
                String correction = SettingReview.correction(key, false);
                if (correction != null) {
                    found.add("the setting " + key + " would have no effect; " + correction);
                } else if (!hasPlugin) {
                    found.add("the setting " + key + " is unknown; correct it, or put -Dzookeeper." + key
                            + " into jvmOptions if your own code reads it");
                }
            }
        }
        for (String key : options.keySet()) {
            String correction = before.options.containsKey(key) || SettingReview.isKnown(key, true)
                    ? null
                    : SettingReview.correction(key, true);
            if (correction != null) {
                found.add("the JVM option -Dzookeeper." + key + " would have no effect; " + correction);
            }
        }
        return found;
    }

    /** Returns the keys that protected the server with the settings {@code before}, and no longer do. */
    List<String> protectionsLostSince(ChangeReview before) {
        Map<String, String> former = before.effective();
        Map<String, String> next = effective();
        Map<String, String> both = new TreeMap<>(former);
        both.putAll(next);
        return both.keySet().stream()
                .filter(key -> SettingReview.removesProtection(key, former.get(key), next.get(key)))
                .toList();
    }

    private Map<String, String> effective() {
        Map<String, String> all = new TreeMap<>(options);
        all.putAll(lines);
        return all;
    }
}
