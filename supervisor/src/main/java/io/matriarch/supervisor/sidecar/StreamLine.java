package io.matriarch.supervisor.sidecar;

import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/** Builds one JSON line of a stream. It uses only Jackson's generator, because a mapper would load 500 classes into every sidecar. */
final class StreamLine {
    private static final JsonFactory FACTORY =
            JsonFactory.builderWithJackson2Defaults().build();

    private final StringWriter text = new StringWriter();
    private final JsonGenerator json =
            FACTORY.createGenerator(ObjectWriteContext.empty(), text).writeStartObject();

    StreamLine(String state) {
        json.writeStringProperty("state", state);
    }

    StreamLine put(String name, String value) {
        json.writeStringProperty(name, value);
        return this;
    }

    StreamLine put(String name, long value) {
        json.writeNumberProperty(name, value);
        return this;
    }

    StreamLine put(String name, boolean value) {
        json.writeBooleanProperty(name, value);
        return this;
    }

    void putLeader(long term, String data) {
        json.writeObjectPropertyStart("leader")
                .writeNumberProperty("term", term)
                .writeStringProperty("data", data)
                .writeEndObject();
    }

    /** Ends the line, and returns it in UTF-8 with its line feed. */
    byte[] bytes() {
        json.writeEndObject().close();
        return (text + "\n").getBytes(StandardCharsets.UTF_8);
    }
}
