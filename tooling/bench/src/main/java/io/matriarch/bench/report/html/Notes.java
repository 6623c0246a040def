package io.matriarch.bench.report.html;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;

/** Reads the explanations of the curves from the resource {@code notes.txt}. Each line has a name, a colon and the text. */
public final class Notes {
    private static final String FILE = "notes.txt";

    private Notes() {}

    /** Returns the explanations by curve name. */
    public static Map<String, String> read() {
        try (InputStream in = Notes.class.getResourceAsStream(FILE)) {
            if (in == null) {
                throw new IllegalStateException(FILE + " is missing from the package of " + Notes.class);
            }
            return parse(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Map<String, String> parse(String text) {
        Map<String, String> notes = new LinkedHashMap<>();
        text.lines().filter(line -> !line.isBlank() && !line.startsWith("#")).forEach(line -> {
            int colon = line.indexOf(':');
            if (colon < 0) {
                throw new IllegalArgumentException("no colon in " + FILE + ": " + line);
            }
            notes.merge(
                    line.substring(0, colon).strip(), line.substring(colon + 1).strip(), (a, b) -> a + " " + b);
        });
        return notes;
    }
}
