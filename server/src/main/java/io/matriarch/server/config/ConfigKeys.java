package io.matriarch.server.config;

import static io.matriarch.server.config.Key.Source.JVM_OPTION;
import static io.matriarch.server.config.Key.Source.MEMBERSHIP;

import io.matriarch.server.config.Key.Feature;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The index of all settings (SURFACE-1.2 and SURFACE-1.3), which the other {@code *Keys} classes declare by subject. Parsing, {@code
 * --check}, spelling suggestions, the detection of mistyped protective settings and the tables in docs/reference/configuration.md derive
 * from these declarations. CONTRIBUTING.md describes how to add one.
 *
 * <p>The declarations are initialized during startup, so they are plain data and contain no lambdas.
 */
final class ConfigKeys {
    /** In the order of the rows in docs/reference/configuration.md. */
    private static final List<Section> SECTIONS = List.of(
            AuthenticationKeys.SECTION,
            ClientSaslKeys.SECTION,
            AuthenticationKeys.ENSEMBLE_SCHEME,
            IsolationKeys.SECTION,
            AuditKeys.SECTION,
            QuorumSaslKeys.FIPS,
            ClientTlsKeys.PORTS,
            ClientTlsKeys.SECTION,
            CertificateKeys.CLIENTS,
            QuorumTlsKeys.SECTION,
            QuorumTlsKeys.OPTIONS,
            CertificateKeys.SERVERS,
            QuorumSaslKeys.SECTION,
            EnsembleKeys.SECTION,
            ClientKeys.SECTION,
            DataKeys.SECTION,
            NetworkKeys.SECTION,
            ZnodeKeys.SECTION,
            ZnodeKeys.EXPIRY,
            ThrottlingKeys.REQUESTS,
            ThrottlingKeys.CONNECTIONS,
            AdminKeys.SECTION,
            MetricsKeys.SECTION,
            MetricsTlsKeys.SECTION,
            SyncKeys.SECTION,
            ObserverKeys.SECTION);

    /** The JVM options that are read outside a server's configuration. They are listed here only for advice. */
    private static final List<String> PROCESS_OPTIONS = List.of(
            "matriarch.home",
            "matriarch.log.level",
            "matriarch.log.format",
            "matriarch.diskWarnPercent",
            "matriarch.certificateWarnDays",
            "matriarch.recoverHintSeconds",
            "matriarch.scrub.bytesPerSecond",
            "matriarch.rehearsal");

    private static final Map<String, Key<?>> BY_NAME = new LinkedHashMap<>();
    private static final List<Key<?>> PREFIXES = new ArrayList<>();

    static {
        for (Section section : SECTIONS) {
            for (Key<?> key : section.keys()) {
                if (BY_NAME.put(key.name(), key) != null) {
                    throw new IllegalStateException("The key " + key + " is declared twice.");
                }
                if (key.isPrefix()) {
                    PREFIXES.add(key);
                }
            }
        }
    }

    private static final List<Key<?>> ALL = List.copyOf(BY_NAME.values());
    private static final List<Key<?>> PROTECTIVE = protectiveByFeature();

    private ConfigKeys() {}

    /** Returns all keys in the order of their declaration. */
    static List<Key<?>> all() {
        return ALL;
    }

    /** Returns the protective keys. If a misspelling resembles two of them equally, the earlier one is meant. */
    static List<Key<?>> protective() {
        return PROTECTIVE;
    }

    /** Returns the key that has this name or is a prefix of it, or null if there is none. */
    static @Nullable Key<?> find(String name) {
        for (Key<?> prefix : PREFIXES) {
            if (name.startsWith(prefix.name())) {
                return prefix;
            }
        }
        return BY_NAME.get(name);
    }

    /** Explains the effective value of the setting with this name. The configuration can be invalid. */
    static String effectOf(String name, ServerConfig config) {
        Key<?> key = find(name);
        return key == null ? Explanation.NONE : key.effectIn(config, name);
    }

    /** Returns whether the name has an effect in zoo.cfg and is not a membership key. */
    static boolean isSupported(String name) {
        Key<?> key = find(name);
        return key != null && key.source() != JVM_OPTION && key.source() != MEMBERSHIP;
    }

    /** Returns the sorted names that are {@linkplain #isSupported supported}, without the prefixes. */
    static SortedSet<String> supported() {
        SortedSet<String> names = new TreeSet<>();
        for (Key<?> key : ALL) {
            if (!key.isPrefix() && isSupported(key.name())) {
                names.add(key.name());
            }
        }
        return names;
    }

    /** Returns the names and prefixes that have an effect in zoo.cfg or as a JVM option. */
    static List<String> names() {
        return Stream.concat(BY_NAME.keySet().stream(), PROCESS_OPTIONS.stream())
                .toList();
    }

    /** Returns whether Matriarch or ZooKeeper has a key with this name. */
    static boolean isKnown(String name) {
        return isSupported(name) || isNumbered(name) || isJvmOption(name) || IgnoredZooKeeperKeys.isListed(name);
    }

    /** Returns whether the name is a server, group or weight key with a number. */
    static boolean isNumbered(String name) {
        return isMembership(name) && name.matches("(server|group|weight)\\.[+-]?\\d+");
    }

    /** Returns whether {@code -Dzookeeper.name} is one of the options that ZooKeeper's scripts set for its logging configuration. */
    static boolean isLoggingOption(String name) {
        return name.matches("\\w*log\\..*|.*logger");
    }

    /** Returns whether {@code -Dzookeeper.name} sets the key. */
    static boolean isPrefixedOption(String name) {
        Key<?> key = find(name);
        return key != null && isSupported(name) && key.source() != Key.Source.FILE;
    }

    /** Returns whether {@code -Dname} is one of the server's settings. */
    static boolean isUnprefixedOption(String name) {
        Key<?> key = BY_NAME.get(name);
        return key == null
                ? PROCESS_OPTIONS.contains(name)
                : key.source() == JVM_OPTION || key.source() == Key.Source.ANY;
    }

    /** Returns whether the name is allowed in a dynamic configuration file. Compat: group and weight match without the dot. */
    static boolean isMembership(String name) {
        return name.startsWith("server.") || name.startsWith("group") || name.startsWith("weight");
    }

    /** Returns whether the name works only as a JVM option, {@code -Dname=value}, and not in the file. */
    static boolean isJvmOption(String name) {
        Key<?> key = find(name);
        return (key != null && key.source() == JVM_OPTION) || PROCESS_OPTIONS.contains(name);
    }

    private static List<Key<?>> protectiveByFeature() {
        List<Key<?>> keys = new ArrayList<>();
        for (Feature feature : Feature.values()) {
            for (Key<?> key : ALL) {
                if (key.isProtective() && key.feature() == feature) {
                    keys.add(key);
                }
            }
        }
        return List.copyOf(keys);
    }
}
