package io.matriarch.storage;

import io.matriarch.storage.PropertiesFile.Entry;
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

    private final List<Entry> entries;

    private StaticConfigFile(List<Entry> entries) {
        this.entries = entries;
    }

    static StaticConfigFile of(String text) {
        return new StaticConfigFile(PropertiesFile.parse(text));
    }

    /** Whether the file itself lists members. */
    boolean hasMembers() {
        return entries.stream().anyMatch(entry -> isMembership(entry.key()));
    }

    /** Returns the value of {@code dynamicConfigFile}, or null if it is not set. */
    @Nullable
    String dynamicFile() {
        String named = null;
        for (Entry entry : entries) {
            named = entry.key().equals(DYNAMIC_FILE) ? entry.value() : named;
        }
        return named;
    }

    /** The line of member {@code sid}; null if there is none. */
    @Nullable
    String lineOf(String sid) {
        return entries.stream()
                .filter(entry -> entry.key().equals("server." + sid))
                .map(Entry::text)
                .findFirst()
                .orElse(null);
    }

    /** Whether the local line of member {@code sid} has a wildcard address. The line shared with other members does not. */
    boolean listensOnAll(String sid) {
        return entries.stream()
                .filter(entry -> entry.key().equals("server." + sid))
                .anyMatch(entry ->
                        entry.value().startsWith("0.0.0.0:") || entry.value().startsWith("[::]:"));
    }

    /**
     * Returns the text with a reference to {@code dynamicFile} and without the settings that moved there. If {@code listensOnAll}, sets
     * {@code quorumListenOnAllIPs} to preserve the effect of a wildcard address.
     */
    String withDynamicFile(String dynamicFile, boolean listensOnAll, boolean holdsClientPort, boolean holdsSecurePort) {
        StringBuilder text = new StringBuilder();
        for (Entry entry : entries) {
            boolean isClientPort =
                    entry.key().equals("clientPort") || entry.key().equals("clientPortAddress");
            boolean isSecurePort =
                    entry.key().equals("secureClientPort") || entry.key().equals("secureClientPortAddress");
            boolean isMoved = isMembership(entry.key())
                    || entry.key().equals("peerType")
                    || entry.key().equals(DYNAMIC_FILE)
                    || (listensOnAll && entry.key().equals(ON_ALL))
                    || (holdsClientPort && isClientPort)
                    || (holdsSecurePort && isSecurePort);
            if (!isMoved) {
                append(text, entry);
            }
        }
        if (listensOnAll) {
            text.append(ON_ALL).append("=true\n");
        }
        return text.append(DYNAMIC_FILE)
                .append('=')
                .append(dynamicFile.replace("\\", "\\\\"))
                .append('\n')
                .toString();
    }

    /** Returns the text with {@code serverLine} as the only member of an ensemble. */
    String withOnlyMember(String serverLine) {
        StringBuilder text = new StringBuilder();
        for (Entry entry : entries) {
            if (!isMembership(entry.key()) && !REPLACED_WITH_MEMBERS.contains(entry.key())) {
                append(text, entry);
            }
        }
        return text + "standaloneEnabled=false\n" + serverLine + "\n";
    }

    /** Replaces characters outside Latin-1 with Unicode escapes. They occur only in files with a byte order mark. */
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

    private static void append(StringBuilder text, Entry entry) {
        // The empty line ends a continuation at the end of the file.
        boolean isOpen = entry.type() != PropertiesFile.Type.COMMENT && PropertiesFile.isContinued(entry.text());
        text.append(entry.text()).append(isOpen ? "\n\n" : "\n");
    }

    private static boolean isMembership(String key) {
        return key.startsWith("server.") || key.startsWith("group") || key.startsWith("weight");
    }
}
