package io.matriarch.admin.journal;

import io.matriarch.admin.connection.JsonRecord;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.server.journal.JournalEntry;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Decodes one journal line into its event record, matching JSON fields to record components by name. */
final class JournalDecoder {
    private static final Map<String, Class<?>> KINDS = kinds();

    private final JsonMapper mapper = JsonMapper.builderWithJackson2Defaults().build();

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
                String name = kind.getSimpleName();
                kinds.put(name.substring(0, 1).toLowerCase(Locale.ROOT) + name.substring(1), kind);
            }
        }
    }

    /** Returns null if the line is incomplete, is not a journal entry, or has a format from another release. */
    @Nullable
    Decoded decode(String line) {
        try {
            JsonNode fields = mapper.readTree(line);
            Class<?> kind = KINDS.get(fields.path("kind").asString(""));
            JsonNode at = fields.path("atMicros");
            return kind == null || !at.canConvertToLong()
                    ? null
                    : new Decoded(at.longValue(), JsonRecord.of(kind, fields));
        } catch (JacksonException | IllegalArgumentException e) {
            return null;
        }
    }
}
