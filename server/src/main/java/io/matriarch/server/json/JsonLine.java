package io.matriarch.server.json;

import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.text.Escapes;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Serializes a record as one line of JSON: the timestamp, the kind, and then the record's fields.
 *
 * <pre>
 * {"atMicros":1763839864123456,"kind":"voteChanged","from":{"peerEpoch":4,"zxid":"0x400000007","leader":1,"round":6},…}
 * </pre>
 *
 * Server ids, epochs and rounds are numbers. Zxids are hexadecimal strings, and enum values are their names. A reader must ignore unknown
 * kinds and fields.
 */
public final class JsonLine {
    private JsonLine() {}

    /**
     * Serializes {@code entry}, which must be a public record, without a trailing newline.
     *
     * @param atMicros the wall-clock time in microseconds since the Unix epoch
     */
    public static String of(long atMicros, Record entry) {
        return of(atMicros, entry, Map.of());
    }

    /** Writes {@code entry} as {@link #of(long, Record)} does, followed by {@code extraFields}. Their names are not escaped. */
    public static String of(long atMicros, Record entry, Map<String, ?> extraFields) {
        StringBuilder line = new StringBuilder(200)
                .append("{\"atMicros\":")
                .append(atMicros)
                .append(",\"kind\":\"")
                .append(kindOf(entry))
                .append('"');
        for (RecordComponent field : entry.getClass().getRecordComponents()) {
            line.append(",\"").append(field.getName()).append("\":");
            value(line, valueOf(entry, field));
        }
        extraFields.forEach(
                (name, value) -> value(line.append(",\"").append(name).append("\":"), value));
        return line.append('}').toString();
    }

    /** Returns the record's class name with the first letter in lowercase. */
    private static String kindOf(Record entry) {
        String name = entry.getClass().getSimpleName();
        return name.substring(0, 1).toLowerCase(Locale.ROOT) + name.substring(1);
    }

    private static void value(StringBuilder line, @Nullable Object value) {
        if (value instanceof Zxid zxid) {
            Escapes.appendAsciiJson(line, zxid.toString());
        } else if (value instanceof ServerId sid) {
            line.append(sid.value());
        } else if (value == null || value instanceof Number || value instanceof Boolean) {
            line.append(value);
        } else if (value instanceof Enum<?> constant) {
            Escapes.appendAsciiJson(line, constant.name());
        } else if (value instanceof Collection<?> many) {
            list(line, many);
        } else if (value instanceof Map<?, ?> fields) {
            map(line, fields);
        } else if (value instanceof Record nested) {
            object(line, nested);
        } else {
            Escapes.appendAsciiJson(line, value.toString());
        }
    }

    private static void list(StringBuilder line, Collection<?> many) {
        String separator = "";
        line.append('[');
        for (Object one : many) {
            line.append(separator);
            value(line, one);
            separator = ",";
        }
        line.append(']');
    }

    private static void map(StringBuilder line, Map<?, ?> fields) {
        String separator = "";
        line.append('{');
        for (Map.Entry<?, ?> field : fields.entrySet()) {
            Escapes.appendAsciiJson(line.append(separator), String.valueOf(field.getKey()));
            value(line.append(':'), field.getValue());
            separator = ",";
        }
        line.append('}');
    }

    private static void object(StringBuilder line, Record nested) {
        String separator = "";
        line.append('{');
        for (RecordComponent field : nested.getClass().getRecordComponents()) {
            line.append(separator).append('"').append(field.getName()).append("\":");
            value(line, valueOf(nested, field));
            separator = ",";
        }
        line.append('}');
    }

    private static @Nullable Object valueOf(Record entry, RecordComponent field) {
        try {
            return field.getAccessor().invoke(entry);
        } catch (IllegalAccessException | InvocationTargetException e) {
            throw new IllegalArgumentException("only public records can be written: " + entry.getClass(), e);
        }
    }
}
