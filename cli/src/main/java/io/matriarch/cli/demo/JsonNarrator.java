package io.matriarch.cli.demo;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.matriarch.candidate.Leadership;
import io.matriarch.server.json.Json;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.text.Hex;
import java.io.PrintWriter;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.ser.std.ToStringSerializer;

/**
 * Prints the demo as one JSON object per line. {@code millis} is the time since the demo started, and {@code kind} is the event type.
 * Server and candidate events also have {@code event}, the type of the nested event. Zxids, session ids and fencing tokens are hexadecimal
 * strings, because many JSON parsers do not support 64-bit integers.
 */
final class JsonNarrator implements Narrator {
    private final ObjectMapper mapper = Json.MAPPER
            .rebuild()
            .addModule(new SimpleModule()
                    .addSerializer(Zxid.class, ToStringSerializer.instance)
                    .addSerializer(ServerId.class, ToStringSerializer.instance)
                    .setMixInAnnotation(Leadership.class, LeadershipFields.class))
            .build();
    private final PrintWriter out;

    /** A Jackson mix-in that serializes only the immutable fields of a leadership. */
    @JsonAutoDetect(isGetterVisibility = JsonAutoDetect.Visibility.NONE)
    private interface LeadershipFields {
        @JsonProperty
        String path();

        @JsonProperty
        long sessionId();

        @JsonProperty
        long term();

        @JsonProperty
        long fencingToken();
    }

    JsonNarrator(PrintWriter out) {
        this.out = out;
    }

    @Override
    public void print(long nanos, DemoEvent event) {
        ObjectNode line = mapper.createObjectNode();
        line.put("millis", Math.rint(nanos / 1e3) / 1e3);
        line.put("kind", event.getClass().getSimpleName());
        if (event instanceof DemoEvent.ServerTold e) {
            line.put("server", e.sid());
            line.put("event", e.event().getClass().getSimpleName());
            line.setAll(tree(e.event()));
        } else if (event instanceof DemoEvent.CandidateTold e) {
            line.put("candidate", e.name());
            line.put("event", e.event().getClass().getSimpleName());
            line.setAll(tree(e.event()));
        } else {
            line.setAll(tree(event));
        }
        out.println(mapper.writeValueAsString(line));
        out.flush();
    }

    private ObjectNode tree(Object event) {
        ObjectNode tree = mapper.valueToTree(event);
        for (JsonNode holder : tree.findParents("sessionId")) {
            inHexadecimal((ObjectNode) holder, "sessionId");
        }
        for (JsonNode holder : tree.findParents("fencingToken")) {
            inHexadecimal((ObjectNode) holder, "fencingToken");
        }
        return tree;
    }

    private static void inHexadecimal(ObjectNode holder, String field) {
        holder.put(field, Hex.of(holder.get(field).asLong(0)));
    }
}
