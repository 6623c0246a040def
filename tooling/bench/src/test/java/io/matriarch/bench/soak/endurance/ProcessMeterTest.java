package io.matriarch.bench.soak.endurance;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

@VerifyTier
class ProcessMeterTest {
    private static final String DIRECTORY = "/w/ensemble/local/127.0.0.1/data/version-2/";

    private static boolean mayHold(String... names) {
        return ProcessMeter.holdsOnlyNeededFiles(
                Stream.of(names).map(name -> DIRECTORY + name).toList());
    }

    private static String[] logs(int count) {
        return IntStream.rangeClosed(1, count).mapToObj(zxid -> "log." + zxid).toArray(String[]::new);
    }

    @Test
    void aServer_mayHoldOnlyTheFilesThatARestartNeeds() {
        assertThat(mayHold("snapshot.1f", "log.a", "log.20", "log.20")).isTrue();
        assertThat(mayHold("snapshot.1f", "log.1", "log.a", "log.20")).isFalse();
        assertThat(mayHold("snapshot.1f", "snapshot.9", "log.a")).isFalse();
    }

    @Test
    void aServer_mayHold32Logs() {
        assertThat(mayHold(logs(32))).isTrue();
        assertThat(mayHold(logs(33))).isFalse();
    }

    @Test
    void eachOtherDescriptor_countsAsGrowth() {
        String log = DIRECTORY + "log.1a00000001";
        String ofBackup = "/w/backup/data/version-2/log.1";
        assertThat(ProcessMeter.withoutHeldFiles(List.of(log, log, log + " (deleted)", ofBackup)))
                .containsExactly(log, log + " (deleted)", ofBackup);
    }
}
