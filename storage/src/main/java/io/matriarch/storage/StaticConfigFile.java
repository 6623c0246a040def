package io.matriarch.storage;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites the text of a zoo.cfg when the membership moves to a dynamic configuration file (SURFACE-2). All other lines are preserved,
 * including comments.
 */
final class StaticConfigFile {
    private static final String DYNAMIC_FILE = "dynamicConfigFile";
    private static final String ON_ALL = "quorumListenOnAllIPs";
    private static final List<String> REPLACED_WITH_MEMBERS =
            List.of(DYNAMIC_FILE, "peerType", "oraclePath", "standaloneEnabled");
    private static final char LAST_LATIN_1 = 0xFF;

    /** A setting and its source lines. A comment or blank line has an empty key. */
    private record Entry(String key, String value, String text) {}

    private final List<Entry> entries;

    private StaticConfigFile(List<Entry> entries) {
        this.entries = entries;
    }

    static StaticConfigFile of(String text) {
        List<Entry> entries = new ArrayList<>();
        StringBuilder logical = new StringBuilder();
        for (String line : text.lines().toList()) {
            logical.append(logical.isEmpty() ? "" : "\n").append(line);
            if (isComment(logical.toString()) || !isContinued(line)) {
                entries.add(entry(logical.toString()));
                logical.setLength(0);
            }
        }
        if (!logical.isEmpty()) {
            entries.add(entry(logical.toString()));
        }
        return new StaticConfigFile(entries);
    }

    /** Whether the file itself lists members. */
    boolean hasMembers() {
        return entries.stream().anyMatch(entry -> isMembership(entry.key));
    }

    /** Returns the value of {@code dynamicConfigFile}, or null if it is not set. */
    @Nullable
    String dynamicFile() {
        String named = null;
        for (Entry entry : entries) {
            named = entry.key.equals(DYNAMIC_FILE) ? entry.value : named;
        }
        return named;
    }

    /** The line of member {@code sid}; null if there is none. */
    @Nullable
    String lineOf(String sid) {
        return entries.stream()
                .filter(entry -> entry.key.equals("server." + sid))
                .map(Entry::text)
                .findFirst()
                .orElse(null);
    }

    /** Whether the local line of member {@code sid} has a wildcard address. The line shared with other members does not. */
    boolean listensOnAll(String sid) {
        return entries.stream()
                .filter(entry -> entry.key.equals("server." + sid))
                .anyMatch(entry -> entry.value.startsWith("0.0.0.0:") || entry.value.startsWith("[::]:"));
    }

    /**
     * Returns the text with a reference to {@code dynamicFile} and without the settings that moved there. If {@code listensOnAll}, sets
     * {@code quorumListenOnAllIPs} to preserve the effect of a wildcard address.
     */
    String withDynamicFile(String dynamicFile, boolean listensOnAll, boolean holdsClientPort, boolean holdsSecurePort) {
        StringBuilder text = new StringBuilder();
        for (Entry entry : entries) {
            boolean isClientPort = entry.key.equals("clientPort") || entry.key.equals("clientPortAddress");
            boolean isSecurePort = entry.key.equals("secureClientPort") || entry.key.equals("secureClientPortAddress");
            boolean isMoved = isMembership(entry.key)
                    || entry.key.equals("peerType")
                    || entry.key.equals(DYNAMIC_FILE)
                    || (listensOnAll && entry.key.equals(ON_ALL))
                    || (holdsClientPort && isClientPort)
                    || (holdsSecurePort && isSecurePort);
            if (!isMoved) {
                text.append(entry.text).append('\n');
            }
        }
        if (listensOnAll) {
            text.append(ON_ALL).append("=true\n");
        }
        return text.append(DYNAMIC_FILE)
                .append('=')
                .append(dynamicFile)
                .append('\n')
                .toString();
    }

    /** Returns the text with {@code serverLine} as the only member of an ensemble. */
    String withOnlyMember(String serverLine) {
        StringBuilder text = new StringBuilder();
        for (Entry entry : entries) {
            if (!isMembership(entry.key) && !REPLACED_WITH_MEMBERS.contains(entry.key)) {
                // The empty line ends a continuation at the end of the file.
                text.append(entry.text).append(isContinued(entry.text) ? "\n\n" : "\n");
            }
        }
        return text + "standaloneEnabled=false\n" + serverLine + "\n";
    }

    /** Replaces characters outside Latin-1 with Unicode escapes. They occur only in files with a byte order mark or in UTF-16. */
    static String escaped(String text) {
        StringBuilder escaped = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c > LAST_LATIN_1) {
                escaped.append("\\u").append(HexFormat.of().toHexDigits(c));
            } else {
                escaped.append(c);
            }
        }
        return escaped.toString();
    }

    private static boolean isMembership(String key) {
        return key.startsWith("server.") || key.startsWith("group") || key.startsWith("weight");
    }

    private static Entry entry(String logical) {
        String stripped = logical.strip();
        if (stripped.isEmpty() || isComment(logical)) {
            return new Entry("", "", logical);
        }
        int end = 0;
        while (end < stripped.length() && "=: \t".indexOf(stripped.charAt(end)) < 0) {
            end++;
        }
        String value = stripped.substring(end).strip();
        boolean hasSeparator = value.startsWith("=") || value.startsWith(":");
        return new Entry(
                stripped.substring(0, end), hasSeparator ? value.substring(1).strip() : value, logical);
    }

    private static boolean isComment(String line) {
        String stripped = line.strip();
        return stripped.startsWith("#") || stripped.startsWith("!");
    }

    private static boolean isContinued(String line) {
        int backslashes = 0;
        for (int i = line.length() - 1; i >= 0 && line.charAt(i) == '\\'; i--) {
            backslashes++;
        }
        return backslashes % 2 == 1;
    }
}
