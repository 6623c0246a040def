package io.matriarch.provision.adopt;

import io.matriarch.provision.check.Release;
import io.matriarch.server.config.ConfigCheck;
import io.matriarch.server.config.ConfigLine;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A default of newer ZooKeeper releases that differs from Matriarch's. A migration sets it explicitly. That does not change the behavior
 * of the release itself, so a rollback can keep the setting. See "Defaults of newer releases" in docs/reference/packages.md.
 *
 * @param since the first release with this default
 * @param property the system property; with the prefix {@code zookeeper.}, the rest is also a key of zoo.cfg
 * @param behavior the effect of the value, as a clause
 */
record ReleaseDefault(Release since, String property, String value, String behavior) {
    private static final String PREFIX = "zookeeper.";

    private static final List<ReleaseDefault> ALL = List.of(
            // Earlier releases have this default too, but their servers accept DIGEST-MD5 in spite of it.
            row("3.9.6", "zookeeper.fips-mode", "true", "refuses DIGEST-MD5 logins"),
            row("3.9.7", "zookeeper.multiRead.maxOps", "1000", "limits a multiRead to 1000 operations"),
            row("3.10.0", "zookeeper.admin.enableServer", "false", "opens no admin port"),
            row(
                    "3.10.0",
                    "znode.container.maxNeverUsedIntervalMs",
                    "300000",
                    "deletes a container that has no child in its first 5 minutes"));

    private static ReleaseDefault row(String since, String property, String value, String behavior) {
        return new ReleaseDefault(Release.named(since), property, value, behavior);
    }

    /** Returns the defaults of {@code release}; none if it is unknown. */
    static List<ReleaseDefault> of(@Nullable Release release) {
        return ALL.stream()
                .filter(row -> release != null && release.isAtLeast(row.since))
                .toList();
    }

    /**
     * Returns the defaults that a migration must set: the user has set no value, and the server uses the feature.
     *
     * @param properties the system properties that Matriarch would get
     */
    static List<ReleaseDefault> missing(
            @Nullable Release release, Installation installation, Map<String, String> properties) {
        List<ReleaseDefault> unset = of(release).stream()
                .filter(row -> !properties.containsKey(row.property))
                .toList();
        if (unset.isEmpty()) {
            return unset;
        }
        // The server ignores an option if zoo.cfg sets its key.
        ConfigCheck check = ConfigCheck.of(installation.zooCfg(), added(properties, unset), installation.unwritten());
        List<String> effective = check.options().stream()
                .filter(option -> option.effect() != ConfigLine.Effect.IGNORED)
                .map(ConfigLine::key)
                .toList();
        return unset.stream().filter(row -> effective.contains(row.property)).toList();
    }

    /** Returns a copy of {@code properties} with {@code defaults}. */
    static Map<String, String> added(Map<String, String> properties, List<ReleaseDefault> defaults) {
        Map<String, String> all = new HashMap<>(properties);
        defaults.forEach(row -> all.put(row.property, row.value));
        return all;
    }

    /** Returns whether {@code option} only repeats this default. */
    boolean matches(ConfigLine option) {
        return option.key().equals(property) && option.value().equals(value);
    }

    boolean fitsInZooCfg() {
        return property.startsWith(PREFIX);
    }

    /** Returns the line for zoo.cfg, or else the JVM option. */
    String setting() {
        return fitsInZooCfg() ? property.substring(PREFIX.length()) + "=" + value : option();
    }

    String option() {
        return "-D" + property + "=" + value;
    }
}
