package io.matriarch.server.config;

import io.matriarch.server.internal.Internal;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A report of how a server interprets each setting of a configuration. It is produced by the same code that reads the configuration at
 * startup. It only reads files; it opens no ports and creates nothing.
 *
 * @param lines the lines of zoo.cfg and the dynamic configuration file, in order
 * @param options the JVM options that affect the server, sorted by name
 * @param defaults the defaults of a few important keys that are not set
 * @param problems the errors that belong to no line, such as a missing key
 * @param warnings the warnings that belong to no line
 * @param config the resulting configuration; empty if it is invalid
 * @param exitCode the exit code with which startup would fail, or 0
 */
public record ConfigCheck(
        Path file,
        List<ConfigLine> lines,
        List<ConfigLine> options,
        List<ConfigLine> defaults,
        List<String> problems,
        List<String> warnings,
        Optional<ServerConfig> config,
        int exitCode) {
    /** Copies the lists. */
    public ConfigCheck {
        lines = List.copyOf(lines);
        options = List.copyOf(options);
        defaults = List.copyOf(defaults);
        problems = List.copyOf(problems);
        warnings = List.copyOf(warnings);
    }

    /** Checks the file as {@link ServerConfig#load} would read it in this process. */
    public static ConfigCheck of(Path zooCfg) {
        return ConfigReader.ofThisProcess(zooCfg).check();
    }

    /**
     * Checks the file for a process that has these system properties and no other external settings.
     *
     * @param unwritten the paths and contents of files that will be written before the server starts
     */
    public static ConfigCheck of(Path zooCfg, Map<String, String> systemProperties, Map<Path, String> unwritten) {
        return ConfigReader.ofProcess(zooCfg, systemProperties)
                .withFiles(unwritten)
                .check();
    }

    /**
     * Checks the file for the command-line tools. Not for applications.
     *
     * @param systemProperties null for the properties and environment of this process
     * @param refusals receives the ID and the errors of each violated row of "Limits and refusals" in docs/reference/compatibility.md
     */
    @Internal
    public static ConfigCheck of(
            Path zooCfg,
            @Nullable Map<String, String> systemProperties,
            Map<Path, String> unwritten,
            BiConsumer<String, List<String>> refusals) {
        ConfigReader reader = systemProperties == null
                ? ConfigReader.ofThisProcess(zooCfg)
                : ConfigReader.ofProcess(zooCfg, systemProperties);
        return reader.withFiles(unwritten).check(refusals);
    }
}
