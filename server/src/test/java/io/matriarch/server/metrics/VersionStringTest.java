package io.matriarch.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.server.internal.BuildInfo;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the version string against the assumptions of ZooKeeper's clients and monitors. */
class VersionStringTest {
    private static final String COMMIT = "1a2b3c4d".repeat(5);
    private static final Instant DATE = Instant.parse("2027-01-05T14:30:00Z");

    static List<BuildInfo> builds() {
        return List.of(
                new BuildInfo("1.2.3-rc.1", COMMIT, DATE, false),
                new BuildInfo("1.2.3-SNAPSHOT", COMMIT, DATE, true),
                new BuildInfo("1.2.3", null, null, false));
    }

    @Test
    void commitAndDate_areWhereZooKeeperHasThem() {
        assertThat(builds().stream().map(ProcessInfo::versionOf))
                .containsExactly(
                        "3.9.7-matriarch-1.2.3-rc.1-" + COMMIT + ", built on 2027-01-05 14:30 UTC",
                        "3.9.7-matriarch-1.2.3-SNAPSHOT-" + COMMIT + "-modified, built on 2027-01-05 14:30 UTC",
                        "3.9.7-matriarch-1.2.3-unknown, built on 1970-01-01 00:00 UTC");
    }

    @ParameterizedTest
    @MethodSource("builds")
    void everyBuild_canBeParsed(BuildInfo build) {
        assertThat(ProcessInfo.versionOf(build))
                .as("kazoo and Datadog compare the numbers before the first hyphen")
                .matches("3\\.\\d+\\.\\d+-.*")
                .as("Telegraf reads only these characters")
                .matches("[A-Za-z0-9.-]+,.*")
                .as("Metricbeat reads up to the last comma, and requires 'built on'")
                .matches("[^,]+, built on [^,]+")
                .as("Solr and zookeeper-exporter split mntr at tabs and line ends")
                .doesNotContain("\t", "\n");
    }
}
