package io.matriarch.admin.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.server.internal.BuildInfo;
import io.matriarch.server.metrics.ProcessInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerReleaseTest {
    @Test
    void thisServersVersion_yieldsItsBuild() {
        assertThat(ServerRelease.of(ProcessInfo.version()).build()).isEqualTo(BuildInfo.CURRENT);
    }

    @Test
    void buildWithoutACommit_hasNoDate() {
        ServerRelease release = ServerRelease.of("3.9.5-matriarch-1.0.0-unknown, built on 1970-01-01 00:00 UTC");
        assertThat(release.build().commitDate()).isNull();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3.9.5-matriarch-1.0.0-rc.1-HASH, built on 2027-01-05 14:30 UTC | 1.0.0-rc.1 | matriarch 1.0.0-rc.1 (commit 1a2b3c4d, 2027-01-05 14:30 UTC)
            3.9.5-matriarch-1.0.0-HASH, built on 2027-13-45 14:30 UTC | 1.0.0 | matriarch 1.0.0 (commit 1a2b3c4d, an unknown date)
            3.9.5-matriarch-1.0.0-unknown, built on 1970-01-01 00:00 UTC | 1.0.0 | matriarch 1.0.0 (commit unknown)
            3.9.4-HASH, built on 2025-08-19 19:53 UTC | 3.9.4 | 3.9.4
            3.9.4, built on 2025-08-19 19:53 UTC | 3.9.4 | 3.9.4
            ? | ? | unknown
            """)
    void release_excludesTheCommit(String version, String release, String text) {
        ServerRelease parsed = ServerRelease.of(version.replace("HASH", "1a2b3c4d".repeat(5)));
        assertThat(parsed.release()).isEqualTo(release);
        assertThat(parsed.text()).isEqualTo(text);
    }
}
