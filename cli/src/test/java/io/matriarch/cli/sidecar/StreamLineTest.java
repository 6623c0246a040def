package io.matriarch.cli.sidecar;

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
        expected.put("term", -1L).put("draining", true).putObject("leader").put("data", text);

        StreamLine line = new StreamLine().put("term", -1L).put("draining", true);
        line.put("leader", new StreamLine().put("data", text));

        assertThat(new String(line.bytes(), UTF_8)).isEqualTo(expected + "\n");
    }
}
