package io.matriarch.cli.sidecar;

import java.nio.charset.StandardCharsets;
import java.util.StringJoiner;
import tools.jackson.core.io.JsonStringEncoder;

/** Builds one JSON line of a stream. Printing Jackson's tree model would load 500 classes into every sidecar. */
final class StreamLine {
    private final StringJoiner fields = new StringJoiner(",", "{", "}");

    StreamLine put(String name, String value) {
        return add(name, '"' + new String(JsonStringEncoder.getInstance().quoteAsCharArray(value)) + '"');
    }

    StreamLine put(String name, long value) {
        return add(name, Long.toString(value));
    }

    StreamLine put(String name, boolean value) {
        return add(name, Boolean.toString(value));
    }

    StreamLine put(String name, StreamLine nested) {
        return add(name, nested.fields.toString());
    }

    private StreamLine add(String name, String json) {
        fields.add('"' + name + "\":" + json);
        return this;
    }

    /** Returns the line in UTF-8, with its line feed. */
    byte[] bytes() {
        return (fields + "\n").getBytes(StandardCharsets.UTF_8);
    }
}
