package io.matriarch.core.request.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.request.WriteRequest;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import java.util.List;
import org.junit.jupiter.api.Test;

/** ZAB-19: what is passed on to servers of 3.4, or proposed to them. */
class LegacyWriteCompatibilityTest {
    private static Request.Create create(int opcode) {
        return new Request.Create(opcode, "/a", Bytes.utf8("data"), List.of(), 0, Request.Create.NO_TTL);
    }

    private static WriteRequest written(Request request) {
        JuteWriter out = new JuteWriter();
        request.encode(out);
        return new WriteRequest(7, 3, request.opcode(), out.toBytes(), List.of());
    }

    @Test
    void aCreateWithStatBecomesACreate() {
        WriteRequest asked = written(create(OpCode.CREATE2));
        WriteRequest passed = LegacyWriteCompatibility.translated(asked);
        assertThat(passed.opcode()).isEqualTo(OpCode.CREATE);
        assertThat(passed.body()).isEqualTo(asked.body());
    }

    @Test
    void aCreateWithStatInAMultiBecomesACreate() {
        Request delete = new Request.Delete("/b", 1);
        WriteRequest passed = LegacyWriteCompatibility.translated(
                written(new Request.Multi(List.of(create(OpCode.CREATE2), delete))));
        assertThat(passed).isEqualTo(written(new Request.Multi(List.of(create(OpCode.CREATE), delete))));
    }

    @Test
    void unsupportedOperationsAreFoundInsideAMulti() {
        Request container = create(OpCode.CREATE_CONTAINER);
        assertThat(LegacyWriteCompatibility.isUnsupported(container)).isTrue();
        assertThat(LegacyWriteCompatibility.isUnsupported(
                        written(new Request.Multi(List.of(create(OpCode.CREATE), container)))))
                .isTrue();
        assertThat(LegacyWriteCompatibility.isUnsupported(written(new Request.Multi(List.of(create(OpCode.CREATE2))))))
                .isFalse();
    }
}
