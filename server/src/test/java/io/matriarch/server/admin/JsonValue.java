package io.matriarch.server.admin;

import io.matriarch.server.json.Json;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.DeserializationFeature;

/** Parses a response of the admin port into maps and lists. Every integer is a {@link Long}. */
public final class JsonValue {
    private JsonValue() {}

    public static Map<String, @Nullable Object> object(String text) {
        return Json.MAPPER
                .readerFor(new TypeReference<Map<String, @Nullable Object>>() {})
                .withFeatures(DeserializationFeature.USE_LONG_FOR_INTS, DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .readValue(text);
    }
}
