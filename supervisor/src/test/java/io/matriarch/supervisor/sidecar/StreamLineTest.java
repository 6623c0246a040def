package io.matriarch.supervisor.sidecar;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

class StreamLineTest {
    @Test
    void line_equalsJacksonsOutput() {
        String text = "\"a\\/\n\r\t\0\037é😀";
        ObjectNode expected = JsonNodeFactory.instance.objectNode();
        expected.put("state", "leading")
                .put("term", -1L)
                .put("draining", true)
                .putObject("leader")
                .put("term", 7)
                .put("data", text);

        StreamLine line = new StreamLine("leading").put("term", -1L).put("draining", true);
        line.putLeader(7, text);

        assertThat(new String(line.bytes(), UTF_8)).isEqualTo(expected + "\n");
    }
}
