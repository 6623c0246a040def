package io.matriarch.bench.soak;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CandidateProcessHandleTest {
    @ParameterizedTest
    @ValueSource(strings = {"-XX:+UseG1GC", "-XX:+UseZGC", "-XX:-UseSerialGC", "-XX:+AggressiveHeap"})
    void theUsersCollectorReplacesTheDefault(String option) {
        assertThat(CandidateProcessHandle.jvmOptions(List.of("-Da=b", option))).doesNotContain("-XX:+UseSerialGC");
    }

    @Test
    void otherOptionsKeepTheDefaultCollector() {
        assertThat(CandidateProcessHandle.jvmOptions(List.of("-XX:+UseCompressedOops", "-XX:+DisableExplicitGC")))
                .contains("-XX:+UseSerialGC");
    }
}
