package io.matriarch.server.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BuildInfoTest {
    private static final String COMMIT = "1a2b3c4d".repeat(5);

    private static BuildInfo read(String commit, String modified) {
        Properties properties = new Properties();
        properties.putAll(Map.of("version", "1.2.3", "commit", commit, "modified", modified));
        return BuildInfo.of(properties);
    }

    @Test
    void commitDate_isInUtcAndWholeMinutes() {
        BuildInfo build = read(COMMIT + " 1798761659", "false");
        assertThat(build).isEqualTo(new BuildInfo("1.2.3", COMMIT, Instant.parse("2027-01-01T00:00:00Z"), false));
        assertThat(build.text()).isEqualTo("1.2.3 (commit 1a2b3c4d, 2027-01-01 00:00 UTC)");
    }

    @Test
    void uncommittedChanges_areMarked() {
        assertThat(read(COMMIT + " 1798761659", "true").text()).contains("1a2b3c4d", "modified");
    }

    @ParameterizedTest
    @ValueSource(strings = {"unknown", "${source.commit}", ""})
    void unknownCommit_hasNoDate(String commit) {
        assertThat(read(commit, "false").commitDate()).isNull();
        assertThat(read(commit, "false").text()).isEqualTo("1.2.3 (commit unknown)");
    }
}
