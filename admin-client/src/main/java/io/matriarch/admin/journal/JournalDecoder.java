package io.matriarch.admin.journal;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.server.journal.JournalEntry;
import io.matriarch.server.json.Json;
import io.matriarch.server.json.JsonLine;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** Decodes one journal line into its event record, matching JSON fields to record components by name. */
final class JournalDecoder {
    private static final Map<String, Class<?>> KINDS = kinds();

    /** A well-formed entry of a known kind. */
    record Decoded(long atMicros, Record event) {}

    private static Map<String, Class<?>> kinds() {
        Map<String, Class<?>> kinds = new TreeMap<>();
        addKindsOf(TraceEvent.class, kinds);
        addKindsOf(JournalEntry.class, kinds);
        return kinds;
    }

    private static void addKindsOf(Class<?> family, Map<String, Class<?>> kinds) {
        for (Class<?> kind : family.getPermittedSubclasses()) {
            if (kind.isSealed()) {
                addKindsOf(kind, kinds);
            } else {
                kinds.put(JsonLine.kindOf(kind), kind);
            }
        }
    }

    /** Returns null if the line is incomplete, is not a journal entry, or has a format from another release. */
    @Nullable
    Decoded decode(String line) {
        try {
            JsonNode fields = Json.MAPPER.readTree(line);
            Class<?> kind = KINDS.get(fields.path("kind").asString(""));
            JsonNode at = fields.path("atMicros");
            return kind == null || !at.canConvertToLong()
                    ? null
                    : new Decoded(at.longValue(), (Record) JsonLine.read(fields, kind));
        } catch (JacksonException e) {
            return null;
        }
    }
}
