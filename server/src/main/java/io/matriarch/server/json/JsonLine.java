package io.matriarch.server.json;

import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.node.ObjectNode;

/**
 * A record as one line of JSON: the timestamp, the kind, and then the record's fields.
 *
 * <pre>
 * {"atMicros":1763839864123456,"kind":"voteChanged","from":{"peerEpoch":4,"zxid":"0x400000007","leader":1,"round":6},…}
 * </pre>
 *
 * A reader must ignore unknown kinds and fields. Not for an event loop; see {@link Json}.
 */
public final class JsonLine {
    /** ASCII reads the same in any charset. */
    private static final ObjectWriter WRITER = Json.MAPPER.writer().with(JsonWriteFeature.ESCAPE_NON_ASCII);

    private static final ObjectReader READER = Json.MAPPER
            .reader()
            .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .withFeatures(
                    DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
                    DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES,
                    DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES);

    private JsonLine() {}

    /**
     * Serializes {@code entry} without a trailing newline.
     *
     * @param atMicros the wall-clock time in microseconds since the Unix epoch
     */
    public static String of(long atMicros, Record entry) {
        return of(atMicros, entry, Map.of());
    }

    /** Writes {@code entry} as {@link #of(long, Record)} does, followed by {@code extraFields}. */
    public static String of(long atMicros, Record entry, Map<String, ?> extraFields) {
        ObjectNode line =
                Json.MAPPER.createObjectNode().put("atMicros", atMicros).put("kind", kindOf(entry.getClass()));
        line.setAll(Json.MAPPER.<ObjectNode>valueToTree(entry));
        extraFields.forEach(line::putPOJO);
        return WRITER.writeValueAsString(line);
    }

    /**
     * Creates a record from the fields of a line.
     *
     * @throws JacksonException if a field of the record is missing or invalid
     */
    public static <T> T read(JsonNode fields, Class<T> type) {
        return READER.treeToValue(fields.asObject(), type);
    }

    /** Returns the name of a record's class with the first letter in lowercase. */
    public static String kindOf(Class<?> type) {
        String name = type.getSimpleName();
        return Character.toLowerCase(name.charAt(0)) + name.substring(1);
    }
}
