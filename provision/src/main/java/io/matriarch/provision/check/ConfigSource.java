package io.matriarch.provision.check;

import io.matriarch.server.config.ConfigCheck;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The input from which a configuration is read, in a form that can be passed to another process.
 *
 * @param properties the server's system properties; null for those of this process
 * @param unwritten the contents of the files that a container generates, by path
 */
public record ConfigSource(String zooCfg, @Nullable Map<String, String> properties, Map<String, String> unwritten) {
    /** Returns the input of a server that has the options of this process. */
    public static ConfigSource of(Path zooCfg) {
        return new ConfigSource(zooCfg.toString(), null, Map.of());
    }

    ConfigCheck read() {
        return read((id, errors) -> {});
    }

    ConfigCheck read(BiConsumer<String, List<String>> refusals) {
        Map<Path, String> files = new HashMap<>();
        unwritten.forEach((path, text) -> files.put(Path.of(path), text));
        return ConfigCheck.of(Path.of(zooCfg), properties, files, refusals);
    }
}
