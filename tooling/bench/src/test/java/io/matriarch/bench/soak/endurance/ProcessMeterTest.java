package io.matriarch.bench.soak.endurance;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

@VerifyTier
class ProcessMeterTest {
    private static long total(Map<String, Long> counts) {
        return counts.values().stream().mapToLong(Long::longValue).sum();
    }

    @Test
    void theHandshakePool_countsOnlyBeyondItsSize() {
        assertThat(total(ProcessMeter.threads(Collections.nCopies(4, "matriarch-tls-3"))))
                .isZero();
        assertThat(total(ProcessMeter.threads(Collections.nCopies(6, "matriarch-tls-3"))))
                .isEqualTo(2);
        assertThat(total(ProcessMeter.threads(Collections.nCopies(4, "other-3"))))
                .isEqualTo(4);
    }

    @Test
    void onlyTheFirstDescriptorOfAServersExistingLog_isFree() {
        String log = "/w/ensemble/local/127.0.0.1/data/version-2/log.1a00000001";
        assertThat(total(ProcessMeter.descriptors(List.of(log)))).isZero();
        assertThat(total(ProcessMeter.descriptors(
                        List.of(log, log, log + " (deleted)", "/w/backup/data/version-2/log.1"))))
                .isEqualTo(3);
    }
}
