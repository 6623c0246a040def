package io.matriarch.admin.status;

import static io.matriarch.admin.discovery.Reports.apache;
import static io.matriarch.admin.discovery.Reports.down;
import static io.matriarch.admin.discovery.Reports.ensemble;
import static io.matriarch.admin.discovery.Reports.following;
import static io.matriarch.admin.discovery.Reports.leading;
import static io.matriarch.admin.discovery.Reports.synchronizing;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.discovery.Reports;
import io.matriarch.admin.discovery.ServerReport;
import io.matriarch.admin.restart.RestartPlan;
import io.matriarch.admin.restart.SafeToStop;
import io.matriarch.wire.election.PeerState;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The verdicts that the console and {@code status} derive from the servers' reports. */
class EnsembleOverviewTest {
    private static final long ZXID = 0x500000009L;

    private static JsonNode overview(ServerReport... servers) {
        return new EnsembleOverview(ensemble(servers)).json(List.of());
    }

    private static JsonNode members(ServerReport... servers) {
        return new EnsembleOverview(ensemble(servers)).members();
    }

    @Test
    void unknownAddressesAreNoFault() {
        for (ServerReport only : List.of(leading(3, ZXID), following(1, ZXID))) {
            assertThat(overview(only).path("level").isNull()).isTrue();
            assertThat(overview(only).path("means").asString()).contains("Server 3 leads", "two members");
            assertThat(members(only).path("level").isNull()).isTrue();
            assertThat(members(only).path("hasQuorum").asBoolean()).isTrue();
        }
        assertThat(overview(Reports.slow(leading(3, ZXID))).path("level").asString())
                .isEqualTo("warn");
    }

    @Test
    void aRollingRestartIsOfferedOnlyIfItIsSafe() {
        assertThat(members(following(1, ZXID), following(2, ZXID), leading(3, ZXID))
                        .path("whyNoRestart")
                        .isNull())
                .isTrue();
        assertThat(members(down(1), following(2, ZXID), leading(3, ZXID))
                        .path("whyNoRestart")
                        .asString())
                .contains("server 1");
        JsonNode outage = members(synchronizing(1), down(2), down(3));
        assertThat(outage.path("hasQuorum").asBoolean(true)).isFalse();
        assertThat(outage.path("whyNoRestart").asString()).contains("no leader");
        EnsembleReport pair = ensemble("server.1=a:1:2\nserver.3=c:1:2", following(1, ZXID), leading(3, ZXID));
        assertThat(new EnsembleOverview(pair).members().path("whyNoRestart").asString())
                .contains("not a quorum");
    }

    @Test
    void oneLookingServerWithoutAMembershipImpliesNoQuorumSize() {
        JsonNode members = new EnsembleOverview(new EnsembleReport(List.of(synchronizing(1)), null)).members();
        assertThat(members.path("means").asString()).contains("unknown").doesNotContain("one of one");
    }

    @Test
    void eachServerHasItsOwnProductAndRelease() {
        JsonNode servers = overview(
                        apache(1, PeerState.LOOKING, "?", 0),
                        apache(2, PeerState.FOLLOWING, "3.9.5-293c895a", ZXID),
                        leading(3, ZXID))
                .path("servers");
        assertThat(servers.findValues("product"))
                .map(JsonNode::stringValue)
                .containsExactly(null, "ZooKeeper", "Matriarch");
        assertThat(servers.findValues("release")).map(JsonNode::stringValue).containsExactly(null, "3.9.5", "0.1.0");
    }

    @Test
    void aRemovedServerIsNeitherAFollowerNorAnObserver() throws Exception {
        EnsembleReport report = ensemble(following(1, ZXID), following(2, ZXID), leading(3, ZXID), following(4, ZXID));
        assertThat(EnsembleWarnings.of(report, null)).singleElement().asString().contains("server 4", "not a member");
        assertThat(new EnsembleOverview(report).json(List.of()).path("servers").findValuesAsString("member"))
                .containsExactly("true", "true", "true", "false");
        assertThat(SafeToStop.of(report, report.server(4)).reason()).contains("not a member");
        assertThat(RestartPlan.of(report).order()).containsExactly(1L, 2L, 3L);
    }

    @Test
    void aRemovedServerThatIsDownBlocksNoRestart() throws Exception {
        EnsembleReport report = ensemble(following(1, ZXID), following(2, ZXID), leading(3, ZXID), down(4));
        assertThat(RestartPlan.of(report).order()).containsExactly(1L, 2L, 3L);
    }
}
