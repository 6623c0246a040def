package io.matriarch.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** JSON to the byte as Apache's server writes it (SURFACE-4). */
class AdminJsonTest {
    private static String page(Map<String, Object> fields) {
        return AdminPort.json(200, fields).body().asUtf8();
    }

    /** Recorded answers of every form: nested, empty, lists of texts, of numbers and of objects, decimals. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "standalone/configuration",
                "standalone/initial_configuration",
                "standalone/leader",
                "leader/connections",
                "leader/dump",
                "leader/observers",
                "leader/stats",
                "follower/voting_view",
                "follower/watches_by_path",
                "observer/zabstate"
            })
    void whatWasRecordedIsWrittenAsItWas(String name) throws IOException {
        try (InputStream in = AdminJsonTest.class.getResourceAsStream(name + ".json")) {
            String recorded = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            assertThat(page(JsonValue.object(recorded))).isEqualTo(recorded.strip());
        }
    }

    @Test
    void whatJsonDoesNotKnowIsText() {
        Map<String, @Nullable Object> odd = new LinkedHashMap<>();
        odd.put("a \"quoted\" \\ key", "line\nbreak\tand \u0001");
        odd.put("not a number", Double.NaN);
        odd.put("list", Arrays.asList(1, null, true, List.of()));
        assertThat(page(odd)).contains("\\u0001").contains("\"NaN\"").contains("[ 1, null, true, [ ] ]");
        assertThat(JsonValue.object(page(odd)).get("a \"quoted\" \\ key")).isEqualTo("line\nbreak\tand \u0001");
    }
}
