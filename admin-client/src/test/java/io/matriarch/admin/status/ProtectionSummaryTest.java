package io.matriarch.admin.status;

import static io.matriarch.admin.discovery.Reports.apache;
import static io.matriarch.admin.discovery.Reports.down;
import static io.matriarch.admin.discovery.Reports.ensemble;
import static io.matriarch.admin.discovery.Reports.following;
import static io.matriarch.admin.discovery.Reports.leading;
import static io.matriarch.admin.discovery.Reports.protecting;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.discovery.Reports;
import io.matriarch.admin.discovery.ServerReport;
import io.matriarch.admin.restart.RestartPlan;
import io.matriarch.wire.election.PeerState;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class ProtectionSummaryTest {
    private static final long ZXID = 0x500000003L;
    private static final ServerReport FIRST = following(1, ZXID);

    @Test
    void nothingIsReportedWithoutEitherSetting() {
        EnsembleReport report = ensemble(
                apache(1, PeerState.FOLLOWING, "3.9.5", ZXID),
                following(2, ZXID),
                protecting(leading(3, ZXID), false, "zookeeper"));

        assertThat(new ProtectionSummary(report).text()).isNull();
        assertThat(EnsembleWarnings.of(report, null)).isEmpty();
        assertThat(EnsembleWarnings.advisories(report)).isEmpty();
        assertThat(json(report).isMissingNode()).isTrue();
    }

    @Test
    void aGeneratedSecretCausesNoWarning_andANoteOnceAZooKeeperServerHasEndedIt() {
        EnsembleReport fresh = ensemble(
                protecting(FIRST, false, "own"),
                protecting(following(2, ZXID), false, "own"),
                protecting(leading(3, ZXID), false, "own"));
        EnsembleReport mixed = ensemble(
                apache(1, PeerState.FOLLOWING, "3.9.5", ZXID),
                protecting(following(2, ZXID), false, "zookeeper", "own"),
                protecting(leading(3, ZXID), false, "zookeeper", "own"));

        for (EnsembleReport report : List.of(fresh, mixed)) {
            assertThat(new ProtectionSummary(report).text()).isNull();
            assertThat(EnsembleWarnings.of(report, null)).isEmpty();
        }
        assertThat(EnsembleWarnings.advisories(fresh)).isEmpty();
        assertThat(EnsembleWarnings.advisories(mixed))
                .singleElement()
                .asString()
                .contains("server 2, server 3", "derive", "matriarch.session.secretFile", "rolling restart");
        assertThat(json(fresh).path("derivablePasswords").asBoolean(true)).isFalse();
        assertThat(json(fresh).path("summary").asString()).contains("cannot be derived");
    }

    @Test
    void aSecretThatIsBeingRetiredLeavesTheProtectionComplete() {
        EnsembleReport report = withTwoProtected(protecting(FIRST, true, "new", "old"));

        assertThat(new ProtectionSummary(report).text()).contains("are isolated");
        assertThat(EnsembleWarnings.of(report, null)).isEmpty();
        assertThat(json(report).path("state").asString()).isEqualTo("complete");
    }

    @Test
    void eachGapNamesItsMemberAndItsRemedy() {
        assertIncomplete(apache(1, PeerState.FOLLOWING, "3.9.5", ZXID), "ZooKeeper on server 1", "migrate");

        assertIncomplete(protecting(FIRST, false, "new"), "off on server 1", "matriarch.isolation=true");
        assertIncomplete(protecting(FIRST, true, "zookeeper"), "no session secret on server 1", "secretFile");
        assertIncomplete(protecting(FIRST, true, "new", "zookeeper"), "accepted on server 1", "remove 'zookeeper'");
        assertIncomplete(
                protecting(FIRST, true, "newer", "new"), "from server 1", "not accepted on server 2, server 3");
    }

    @Test
    void aMemberThatReportsNoSettingsIsUnknown() {
        for (ServerReport first :
                List.of(down(1), FIRST, apache(1, PeerState.FOLLOWING, Reports.MATRIARCH_VERSION, ZXID))) {
            EnsembleReport report = withTwoProtected(first);

            assertThat(new ProtectionSummary(report).text()).contains("server 1", "unknown");
            assertThat(EnsembleWarnings.of(report, null)).noneMatch(warning -> warning.contains("incomplete"));
            assertThat(json(report).path("state").asString()).isEqualTo("unknown");
        }
    }

    private static void assertIncomplete(ServerReport first, String... facts) {
        EnsembleReport report = withTwoProtected(first);

        assertThat(EnsembleWarnings.of(report, null))
                .anySatisfy(
                        warning -> assertThat(warning).contains("incomplete").contains(facts));
        assertThat(json(report).path("state").asString()).isEqualTo("incomplete");
        // A rolling restart is the remedy, so it must be possible.
        assertThat(RestartPlan.obstacles(report)).isEmpty();
    }

    private static EnsembleReport withTwoProtected(ServerReport first) {
        return ensemble(first, protecting(following(2, ZXID), true, "new"), protecting(leading(3, ZXID), true, "new"));
    }

    private static JsonNode json(EnsembleReport report) {
        return new StatusJson().node(report, null, List.of()).path("protection");
    }
}
