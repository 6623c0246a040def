package io.matriarch.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Compares the lists in docs/reference/configuration.md with the declarations. With {@code -Dmatriarch.rewrite=true}, it regenerates them.
 */
class ConfigurationPageTest {
    private static final Path PAGE = Path.of("../docs/reference/configuration.md");
    private static final String MARKER = "<!--keys-->\n";
    private static final int WIDTH = 140;
    private static final int MAX_PORT = 65535;

    @Test
    void listsMatchTheDeclarations() throws IOException {
        Map<String, String> lists = new LinkedHashMap<>();
        ConfigKeys.all().forEach(key -> lists.merge(key.section, item(key), String::concat));
        String page = Files.readString(PAGE).replace("\r\n", "\n");
        StringBuilder generated = new StringBuilder();
        for (String section : page.split("(?m)^(?=## )")) {
            int start = section.indexOf(MARKER);
            if (start < 0) {
                generated.append(section);
                continue;
            }
            String items = lists.remove(section.substring("## ".length(), section.indexOf('\n')));
            generated.append(section, 0, start).append(items == null ? "" : MARKER + items);
            generated.append(section.substring(start).replaceFirst(".*\n([- ] .*\n)*", ""));
        }
        assertThat(lists.keySet())
                .as("sections that need a heading and the marker in %s", PAGE)
                .isEmpty();
        if (Boolean.getBoolean("matriarch.rewrite")) {
            Files.writeString(PAGE, generated);
            return;
        }
        assertThat(page.lines().toList())
                .as("%s is stale; regenerate it as CONTRIBUTING.md describes under 'Adding a setting'", PAGE)
                .containsExactlyElementsOf(generated.toString().lines().toList());
    }

    @Test
    void everyKeyHasADescription() {
        assertThat(ConfigKeys.all())
                .filteredOn(key -> key.description.isBlank())
                .isEmpty();
    }

    private static String item(Key<?> key) {
        String suffix = key.source() == Key.Source.MEMBERSHIP ? "N" : "*";
        String name = (key.source() == Key.Source.JVM_OPTION ? "-D" : "") + key + (key.isPrefix() ? suffix : "");
        String shown = defaultOf(key);
        String term = "- `" + name + "`" + (shown.equals("none") ? "" : " (" + shown + ")");
        return wrap(repeatsClientTlsKey(key) ? term : term + ": " + key.description + range(key) + source(key));
    }

    private static String wrap(String line) {
        if (line.length() <= WIDTH) {
            return line + "\n";
        }
        int end = line.lastIndexOf(' ', WIDTH);
        return line.substring(0, end) + "\n" + wrap(" " + line.substring(end));
    }

    private static boolean repeatsClientTlsKey(Key<?> key) {
        return ConfigKeys.all().stream()
                .filter(other -> ("ssl.quorum." + other).replace(".ssl.", ".").equals(key.toString()))
                .anyMatch(other -> other.description.equals(key.description));
    }

    private static String defaultOf(Key<?> key) {
        Object value = key.defaultValue();
        if (!key.shownDefault.isEmpty()) {
            return key.shownDefault;
        }
        if (key.isYesNo()) {
            return value.equals(true) ? "yes" : "no";
        }
        if (value instanceof Double number) {
            return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
        }
        return Set.of("", Set.of(), Optional.empty()).contains(value) ? "none" : (value + " " + key.unit).strip();
    }

    /** Omits the obvious ranges, those of a port and of a positive number. The error for an invalid value states them. */
    private static String range(Key<?> key) {
        if (key.max == MAX_PORT) {
            return "";
        }
        if (key.max < Integer.MAX_VALUE) {
            return " The range is " + key.min + " to " + key.max + ".";
        }
        return key.min > 1 ? " The minimum is " + key.min + "." : "";
    }

    private static String source(Key<?> key) {
        return switch (key.source()) {
            case FILE, MEMBERSHIP -> " *File only.*";
            case ANY -> " `-D" + key + "` also works.";
            case FILE_OR_PROPERTY, JVM_OPTION -> "";
        };
    }
}
