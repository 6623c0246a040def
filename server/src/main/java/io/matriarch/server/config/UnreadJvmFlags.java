package io.matriarch.server.config;

import io.matriarch.keys.internal.FileLimit;
import io.matriarch.server.config.Problem.Kind;
import io.matriarch.storage.TextFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Checks JVM options that ZooKeeper's scripts would apply but Matriarch's launcher does not read. They come from {@code java.env} and
 * {@code zookeeper-env.sh} next to zoo.cfg, and from SERVER_JVMFLAGS. Options that are also set in JVMFLAGS are not reported.
 */
final class UnreadJvmFlags {
    private static final List<String> FILES = List.of("java.env", "zookeeper-env.sh");
    private static final Pattern OPTION = Pattern.compile("-D([\\w.-]+)=(\"[^\"]*\"|'[^']*'|[^\\s\"']*)");

    private final Settings settings;

    UnreadJvmFlags(Settings settings) {
        this.settings = settings;
    }

    /**
     * Reports the options that would be ignored.
     *
     * @param serverFlags the value of SERVER_JVMFLAGS; null if it is not set
     */
    void check(@Nullable String serverFlags) {
        for (String name : FILES) {
            Path file = settings.file().toAbsolutePath().resolveSibling(name);
            try {
                String text = Files.isRegularFile(file)
                        ? TextFiles.decode(FileLimit.SETTINGS.read(file), StandardCharsets.ISO_8859_1)
                        : "";
                text.lines()
                        .filter(line -> !line.strip().startsWith("#"))
                        .forEach(line -> check(file.toString(), line));
            } catch (IOException e) {
                settings.report(
                        Kind.WARNING,
                        file,
                        0,
                        "cannot be read, so any JVM options in it were not checked: " + TextFiles.describeReadError(e));
            }
        }
        check("SERVER_JVMFLAGS", serverFlags == null ? "" : serverFlags);
    }

    private void check(String where, String line) {
        Matcher option = OPTION.matcher(line);
        while (option.find()) {
            if (settings.systemProperty(option.group(1)) == null) {
                check(where, option.group(1), option.group(2).replaceAll("[\"']", ""));
            }
        }
    }

    private void check(String where, String name, String value) {
        String key = name.startsWith(Settings.PREFIX) ? name.substring(Settings.PREFIX.length()) : "";
        if (settings.isInFile(key)) {
            return;
        }
        Setting option = Setting.option(where, name, value);
        String remedy = ConfigKeys.isSupported(key) && !ConfigKeys.isPrefixedOption(key)
                ? KeySpelling.remedy(key, true)
                : "move it to JVMFLAGS";
        Key<?> declared = ConfigKeys.find(key);
        if (declared != null && declared.rejectsClientsWith(value)) {
            settings.report(
                    Kind.IGNORED_SECURITY,
                    option,
                    "Matriarch does not read options from here, so it would serve clients that this"
                            + " setting rejects; " + remedy);
        } else if (ConfigKeys.isSupported(key) || ConfigKeys.isJvmOption(name) || name.startsWith("java.security.")) {
            settings.report(
                    Kind.WARNING, option, "has no effect because Matriarch does not read options from here; " + remedy);
        }
    }
}
