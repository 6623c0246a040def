package io.matriarch.cli.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.discovery.Reports;
import io.matriarch.admin.status.StatusJson;
import io.matriarch.wire.election.PeerState;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Checks the status of an ensemble with a ZooKeeper server, a build without a commit and a modified build. */
class StatusVersionsTest {
    private static final String COMMIT = "1a2b3c4d".repeat(5);
    private static final String ZOOKEEPER = "3.9.5-" + "f".repeat(40);
    private static final String OLD = "3.9.5-matriarch-0.3.0-unknown";
    private static final String NEW = "3.9.5-matriarch-0.4.0-SNAPSHOT-" + COMMIT + "-modified";

    private final EnsembleReport ensemble = Reports.ensemble(
            Reports.apache(1, PeerState.FOLLOWING, ZOOKEEPER + ", built on 2025-08-19 19:53 UTC", 1),
            Reports.apache(2, PeerState.FOLLOWING, OLD + ", built on 1970-01-01 00:00 UTC", 1),
            Reports.apache(3, PeerState.LEADING, NEW + ", built on 2027-01-05 14:30 UTC", 1));

    @Test
    void text_listsTheServersOfEachBuild() {
        StringWriter out = new StringWriter();
        new StatusText(new PrintWriter(out)).print(ensemble, null, List.of());
        assertThat(out.toString())
                .containsIgnoringWhitespaces(
                        "3.9.5: server 1",
                        "matriarch 0.3.0 (commit unknown): server 2",
                        "matriarch 0.4.0-SNAPSHOT (commit 1a2b3c4d, 2027-01-05 14:30 UTC, modified): server 3");
    }

    @Test
    void text_claimsNoBuildForAServerThatIsDown() {
        EnsembleReport partial = Reports.ensemble(
                Reports.down(1),
                Reports.apache(2, PeerState.FOLLOWING, NEW + ", built on 2027-01-05 14:30 UTC", 1),
                Reports.apache(3, PeerState.LEADING, NEW + ", built on 2027-01-05 14:30 UTC", 1));
        StringWriter out = new StringWriter();
        new StatusText(new PrintWriter(out)).print(partial, null, List.of());
        assertThat(out.toString()).containsIgnoringWhitespaces("modified): server 2, server 3");
    }

    @Test
    void json_hasSeparateFieldsForTheCommit() throws IOException {
        JsonNode servers = new JsonMapper()
                .readTree(new StatusJson().of(ensemble, null, List.of()))
                .path("servers");
        assertThat(servers.findValuesAsString("version")).containsExactly(ZOOKEEPER, OLD, NEW);
        assertThat(servers.findValuesAsString("release")).containsExactly("3.9.5", "0.3.0", "0.4.0-SNAPSHOT");
        assertThat(servers.findValues("commit")).map(JsonNode::stringValue).containsExactly(null, null, COMMIT);
        assertThat(servers.findValues("commitDate"))
                .map(JsonNode::stringValue)
                .containsExactly(null, null, "2027-01-05T14:30:00Z");
        assertThat(servers.findValuesAsString("modified")).containsExactly("false", "false", "true");
    }
}
