package io.matriarch.console.request;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.matriarch.wire.Bytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Parses a request body that is a JSON array of flat objects. It keeps only the expected fields of a bounded number of elements,
 * because a full tree can take 30 times the size of the body.
 */
public final class JsonList {
    private static final JsonMapper MAPPER = new JsonMapper(JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .build());

    private JsonList() {}

    /** Converts one element. */
    public interface Converter<T> {
        T convert(JsonNode element) throws ApiException;
    }

    /** Parses {@code body}, keeping only the scalar fields named in {@code fields}. */
    public static <T> List<T> parse(Bytes body, int maxElements, Set<String> fields, Converter<T> converter)
            throws ApiException {
        try (JsonParser parser = MAPPER.createParser(body.array(), body.offset(), body.length())) {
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
        } catch (JsonProcessingException e) {
            throw ApiException.badRequest("the body is not valid JSON: " + e.getOriginalMessage());
        } catch (IOException e) {
            throw ApiException.badRequest("The body has an invalid encoding: " + e.getMessage());
        }
    }

    private static JsonNode element(JsonParser parser, Set<String> fields) throws IOException, ApiException {
        if (parser.currentToken() != JsonToken.START_OBJECT) {
            throw ApiException.badRequest("Each element of the list must be a JSON object.");
        }
        ObjectNode element = MAPPER.createObjectNode();
        for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
            boolean isScalar = parser.nextToken().isScalarValue();
            if (!fields.contains(name)) {
                parser.skipChildren();
            } else if (isScalar) {
                element.set(name, parser.readValueAsTree());
            } else {
                throw ApiException.badRequest("The field '" + name + "' must be a string or a number.");
            }
        }
        return element;
    }
}
