package io.matriarch.cli.disk;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.text.Escapes;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One line of output, built from named values in order. In JSON, each value is a field of one object. In text, {@link #bare} prints only
 * the value, {@link #named} prints the name and the value, and {@link #json} prints nothing. Zxids, session ids and digests are hexadecimal
 * strings because many JSON parsers lack 64-bit integers.
 */
final class PrintedLine {

    private final Map<String, Object> fields = new LinkedHashMap<>();
    private final StringBuilder text = new StringBuilder();

    /** Starts a line. {@code kind} appears only in JSON. */
    PrintedLine(String kind) {
        fields.put("kind", kind);
    }

    /** Adds a value that is printed without its name. */
    PrintedLine bare(String name, Object value) {
        return shown(name, value, textOf(value));
    }

    /** Adds a value that is printed after its name. */
    PrintedLine named(String name, Object value) {
        return shown(name, value, name + " " + textOf(value));
    }

    /** Adds a value with separate JSON and text forms. */
    PrintedLine shown(String name, Object value, String asText) {
        fields.put(name, value);
        text.append(text.isEmpty() ? "" : "  ").append(asText);
        return this;
    }

    /** Adds a value that appears only in JSON. */
    PrintedLine json(String name, Object value) {
        fields.put(name, value);
        return this;
    }

    /** Adds all values with their names. In text, a boolean appears as its name if true and is omitted if false. */
    PrintedLine all(Map<String, Object> values) {
        values.forEach((name, value) -> {
            if (value instanceof Boolean is) {
                shownIf(name, is);
            } else {
                named(name, value);
            }
        });
        return this;
    }

    /** Adds the length of {@code data}. If {@code isWhole} is set, also adds the data, as UTF-8 text or else in hexadecimal. */
    PrintedLine data(@Nullable Bytes data, boolean isWhole) {
        if (data == null) {
            return shown("dataBytes", -1, "no data");
        }
        shown("dataBytes", data.length(), data.length() + " bytes of data");
        if (isWhole && !data.isEmpty()) {
            String readable = readable(data);
            if (readable != null) {
                shown("data", readable, "data \"" + Escapes.printable(readable) + '"');
            } else {
                String hex = HexFormat.of().formatHex(data.toByteArray());
                shown("dataHex", hex, "data 0x" + hex);
            }
        }
        return this;
    }

    Map<String, Object> fields() {
        return fields;
    }

    @Override
    public String toString() {
        return text.toString();
    }

    private void shownIf(String name, boolean isShown) {
        fields.put(name, isShown);
        if (isShown) {
            text.append(text.isEmpty() ? "" : "  ").append(name);
        }
    }

    private static String textOf(Object value) {
        if (value instanceof List<?> list) {
            return String.join(",", list.stream().map(PrintedLine::textOf).toList());
        }
        return Escapes.printable(value.toString());
    }

    private static @Nullable String readable(Bytes data) {
        try {
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(data.array(), data.offset(), data.length()))
                    .toString();
            return text.chars().allMatch(c -> c == '\n' || c == '\r' || c == '\t' || !Character.isISOControl(c))
                    ? text
                    : null;
        } catch (CharacterCodingException notText) {
            return null;
        }
    }
}
