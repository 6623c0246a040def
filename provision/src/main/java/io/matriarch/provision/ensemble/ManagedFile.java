package io.matriarch.provision.ensemble;

import io.matriarch.core.session.SessionPasswords;
import io.matriarch.provision.directory.HostFiles;
import io.matriarch.provision.directory.PrivateFiles;
import io.matriarch.server.config.Secrets;
import io.matriarch.storage.PropertiesFile;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A file that a server reads at startup, seen as named values. A change replaces only the lines of its values. */
enum ManagedFile {
    /** The static settings. The membership belongs to the server, which rewrites its lines. */
    SETTINGS(HostFiles.SETTINGS) {
        @Override
        Map<String, String> values(String text) throws IOException {
            Map<String, String> values = new TreeMap<>();
            for (PropertiesFile.Entry entry : PropertiesFile.parse(text)) {
                if (entry.type() == PropertiesFile.Type.MALFORMED) {
                    throw new IOException(fileName() + ":" + entry.line() + ": " + PropertiesFile.INVALID_ESCAPE);
                } else if (entry.type() == PropertiesFile.Type.SETTING
                        && !entry.key().matches("(server|group|weight)\\.\\d+|dynamicConfigFile|peerType")) {
                    values.put(entry.key(), entry.value());
                }
            }
            return values;
        }

        @Override
        String with(String text, String key, @Nullable String value) {
            String rest = PropertiesFile.parse(text).stream()
                    .filter(entry -> !entry.key().equals(key))
                    .map(entry -> entry.text() + "\n")
                    .collect(Collectors.joining());
            // An empty line ends a continuation.
            return rest
                    + (rest.endsWith("\\\n") ? "\n" : "")
                    + (value == null ? "" : PrivateFiles.property(key, value));
        }

        @Override
        String shown(String key, String value) {
            return Secrets.shownProperty("zookeeper." + key, value);
        }
    },

    /** /etc/default/matriarch or java.env. Other variables, such as JAVA_HOME, belong to the host. */
    JVM(HostFiles.JVM_OPTIONS) {
        @Override
        Map<String, String> values(String text) {
            Map<String, String> values = new TreeMap<>();
            values.put(HEAP, variable(text, "ZK_SERVER_HEAP"));
            values.put(
                    OPTIONS,
                    (variable(text, "SERVER_JVMFLAGS") + " " + variable(text, "JVMFLAGS"))
                            .strip()
                            .replaceAll("\\s+", " "));
            values.values().removeIf(String::isEmpty);
            return values;
        }

        @Override
        String with(String text, String key, @Nullable String value) {
            boolean isHeap = key.equals(HEAP);
            return without(text, ASSIGNMENT + (isHeap ? "ZK_SERVER_HEAP" : "(?:SERVER_)?JVMFLAGS") + "=.*")
                    + (value == null ? "" : (isHeap ? "ZK_SERVER_HEAP" : "SERVER_JVMFLAGS") + "=\"" + value + "\"\n");
        }

        @Override
        String shown(String key, String value) {
            return Secrets.shownProperty(key, value);
        }
    },

    SECRETS(HostFiles.SECRETS) {
        @Override
        Map<String, String> values(String text) {
            String secrets = text.lines()
                    .map(String::strip)
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .collect(Collectors.joining("\n"));
            return secrets.isEmpty() ? Map.of() : Map.of(HostFiles.SECRETS, secrets);
        }

        @Override
        String with(String text, String key, @Nullable String value) {
            return value == null ? "" : value + "\n";
        }

        @Override
        String shown(String key, String value) {
            return String.join(",", new SessionPasswords(value.lines().toList()).fingerprints());
        }
    };

    static final String HEAP = "heap";
    static final String OPTIONS = "jvmOptions";

    /** Patterns with this need the flag d, because the byte 0x85 of a UTF-8 character would otherwise end a line. */
    private static final String ASSIGNMENT = "[ \\t]*(?:export +)?";

    private final String fileName;

    ManagedFile(String fileName) {
        this.fileName = fileName;
    }

    /** Returns the name in the ensemble directory. */
    String fileName() {
        return fileName;
    }

    abstract Map<String, String> values(String text) throws IOException;

    /** Returns {@code text} with another value for {@code key}, or without the key if {@code value} is null. */
    abstract String with(String text, String key, @Nullable String value);

    /** Returns the value for a plan, without secrets. */
    abstract String shown(String key, String value);

    private static String without(String text, String line) {
        String rest = text.replaceAll("(?md)^" + line + "(?:\\n|\\z)", "");
        return rest.isEmpty() || rest.endsWith("\n") ? rest : rest + "\n";
    }

    private static String variable(String text, String name) {
        return Pattern.compile("(?md)^" + ASSIGNMENT + name + "=(.*)")
                .matcher(text)
                .results()
                .map(match -> match.group(1).strip().replaceFirst("(?s)^([\"'])(.*)\\1$", "$2"))
                .reduce("", (earlier, later) -> later);
    }
}
