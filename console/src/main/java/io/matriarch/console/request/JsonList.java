package io.matriarch.console.request;

import io.matriarch.server.json.Json;
import io.matriarch.wire.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Parses a request body that is a JSON array of flat objects. It keeps only the expected fields of a bounded number of elements,
 * because a full tree can take 30 times the size of the body.
 */
public final class JsonList {
    /** Keeps no table of field names, which a body could fill. */
    private static final JsonFactory FACTORY = JsonFactory.builderWithJackson2Defaults()
            .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
            .build();

    private JsonList() {}

    /** Converts one element. */
    public interface Converter<T> {
        T convert(JsonNode element) throws ApiException;
    }

    /** Parses {@code body}, keeping only the scalar fields named in {@code fields}. */
    public static <T> List<T> parse(Bytes body, int maxElements, Set<String> fields, Converter<T> converter)
            throws ApiException {
        try (JsonParser parser =
                FACTORY.createParser(ObjectReadContext.empty(), body.array(), body.offset(), body.length())) {
            if (parser.nextToken() != JsonToken.START_ARRAY) {
                throw ApiException.badRequest("the body must be a JSON list");
            }
            List<T> elements = new ArrayList<>();
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                if (elements.size() == maxElements) {
                    throw ApiException.badRequest("The list has more than " + maxElements + " elements.");
                }
                elements.add(converter.convert(element(parser, fields)));
            }
            return elements;
        } catch (JacksonIOException e) {
            throw ApiException.badRequest("The body has an invalid encoding: " + e.getOriginalMessage());
        } catch (JacksonException e) {
            throw ApiException.badRequest("the body is not valid JSON: " + e.getOriginalMessage());
        }
    }

    private static JsonNode element(JsonParser parser, Set<String> fields) throws ApiException {
        if (parser.currentToken() != JsonToken.START_OBJECT) {
            throw ApiException.badRequest("Each element of the list must be a JSON object.");
        }
        ObjectNode element = Json.MAPPER.createObjectNode();
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            boolean isScalar = parser.nextToken().isScalarValue();
            if (!fields.contains(name)) {
                parser.skipChildren();
            } else if (isScalar) {
                element.set(name, Json.MAPPER.readTree(parser));
            } else {
                throw ApiException.badRequest("The field '" + name + "' must be a string or a number.");
            }
        }
        return element;
    }
}
