package io.matriarch.server.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.server.metrics.ClientMetrics;
import io.matriarch.server.metrics.Metrics;
import io.matriarch.server.metrics.Readings;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.ClientRequest;
import io.matriarch.wire.client.ConnectRequest;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RequestTimesTest {
    private static final long MILLI = 1_000_000;

    private final Metrics metrics = new Metrics();
    private final RequestTimes times = new RequestTimes(new ClientMetrics(metrics), false);

    @BeforeEach
    void shakeHands() {
        times.requested(0, new ConnectRequest(0, 0, 1000, 0, null, true, false).encode());
        times.answered(MILLI, false, 41);
    }

    @Test
    void eachRequestIsTimedUntilItsAnswerAndPingsAreNot() {
        times.requested(0, read("/app/a"));
        times.requested(2 * MILLI, ping());
        times.requested(4 * MILLI, write("/app/b"));
        times.answered(3 * MILLI, false, 124);
        times.answered(5 * MILLI, false, 20);
        times.answered(14 * MILLI, false, 20);
        assertThat(monitor())
                .containsEntry("cnt_readlatency", 1L)
                .containsEntry("sum_readlatency", 3L)
                .containsEntry("cnt_updatelatency", 1L)
                .containsEntry("sum_updatelatency", 10L)
                .containsEntry("sum_app_read_per_namespace", 106L);
    }

    @Test
    void whatCameInOneGoIsCountedOneByOneAndTimedTogether() {
        for (int i = 0; i < 100; i++) {
            times.requested(0, read("/app/a"));
        }
        times.requested(0, read("/other"));
        for (int i = 1; i <= 101; i++) {
            times.answered(i * MILLI, false, 124);
        }
        assertThat(monitor())
                .containsEntry("cnt_readlatency", 101L)
                .containsEntry("max_readlatency", 101L)
                .containsEntry("min_readlatency", 100L)
                .containsEntry("cnt_app_read_per_namespace", 100L)
                .containsEntry("cnt_other_read_per_namespace", 1L);
    }

    @Test
    void znodesThatAreNotThereHaveNoFigure() {
        times.requested(0, read("/none"));
        times.answered(MILLI, true, 20);
        times.requested(2 * MILLI, read("/there"));
        times.answered(3 * MILLI, false, 124);
        assertThat(monitor())
                .containsKey("cnt_there_read_per_namespace")
                .doesNotContainKey("cnt_none_read_per_namespace");
    }

    private Map<String, Object> monitor() {
        return new Readings(Map.of(), metrics.families(), List.of(), false).monitorFields();
    }

    private static Bytes read(String path) {
        return new ClientRequest(1, OpCode.GET_DATA, new Request.GetData(path, false).encode()).encode();
    }

    private static Bytes write(String path) {
        return new ClientRequest(1, OpCode.SET_DATA, new Request.SetData(path, Bytes.EMPTY, -1).encode()).encode();
    }

    private static Bytes ping() {
        return new ClientRequest(-2, OpCode.PING, Bytes.EMPTY).encode();
    }
}
