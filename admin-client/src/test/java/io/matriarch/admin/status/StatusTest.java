package io.matriarch.admin.status;

import static io.matriarch.admin.discovery.Reports.ahead;
import static io.matriarch.admin.discovery.Reports.apache;
import static io.matriarch.admin.discovery.Reports.down;
import static io.matriarch.admin.discovery.Reports.ensemble;
import static io.matriarch.admin.discovery.Reports.following;
import static io.matriarch.admin.discovery.Reports.leading;
import static io.matriarch.admin.discovery.Reports.server;
import static io.matriarch.admin.discovery.Reports.slow;
import static io.matriarch.admin.discovery.Reports.standalone;
import static io.matriarch.admin.discovery.Reports.synchronizing;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.discovery.Reports;
import io.matriarch.admin.discovery.ServerReport;
import io.matriarch.wire.election.PeerState;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests the headline, forecast and warnings that follow from server reports. */
class StatusTest {
    private static final long ZXID = 0x5_0000_2000L;

    private static FailoverForecast forecast(EnsembleReport ensemble) {
        return FailoverForecast.of(ensemble, Objects.requireNonNull(ensemble.leader()), List.of());
    }

    private static List<String> concerns(ServerReport... servers) {
        EnsembleReport report = ensemble(servers);
        return EnsembleWarnings.of(report, report.leader() == null ? null : forecast(report));
    }

    // --- as far as those that were asked know
    // --------------------------------------------------------------------------

    private static String headline(ServerReport... servers) {
        return Headline.of(ensemble(servers));
    }

    @Test
    void oneServerOfThree_namesTheLeaderAndImpliesNoOutage() {
        assertThat(headline(following(1, ZXID)))
                .isEqualTo("Server 3 leads epoch 5, according to server 1; 1 of 3 voters serving, 2 not queried");
        assertThat(concerns(following(1, ZXID)))
                .containsExactly(
                        "server 2 was not queried: add its client address to --servers, or use --config",
                        "server 3 was not queried: add its client address to --servers, or use --config");
        assertThat(headline(leading(3, ZXID)))
                .isEqualTo("Server 3 leads epoch 5; 1 of 3 voters serving, 2 not queried");
        assertThat(FailoverForecast.ifKnown(ensemble(leading(3, ZXID)), List.of()))
                .as("whether the others are a quorum is not known")
                .isNull();
        assertThat(FailoverForecast.ifKnown(ensemble(down(1), down(2), leading(3, ZXID)), List.of()))
                .as("they were asked, and are not there")
                .isNotNull();
    }

    @Test
    void zooKeeperFollowers_implyALeader() {
        ServerReport follower = apache(1, PeerState.FOLLOWING, "3.9.5", ZXID);
        ServerReport unnamed = new ServerReport(
                follower.address(),
                null,
                null,
                "3.9.5",
                PeerState.FOLLOWING,
                true,
                5,
                follower.zxid(),
                1,
                null,
                null,
                0,
                0);
        assertThat(headline(unnamed)).isEqualTo("The leader was not reached; 1 of 3 voters serving, 2 not queried");
        assertThat(concerns(unnamed))
                .containsExactly(
                        "2 of the servers 1, 2, 3 were not queried: add their client addresses to --servers, or use"
                                + " --config");
        assertThat(headline(follower)).isEqualTo("The leader was not reached; 1 of 3 voters serving, 2 not queried");
        EnsembleReport old = new EnsembleReport(List.of(apache(1, PeerState.FOLLOWING, "3.9.5", ZXID)), null);
        assertThat(Headline.of(old)).isEqualTo("The leader was not reached; 1 of the 1 listed voters serving");
        assertThat(EnsembleWarnings.of(old, null))
                .containsExactly("the leader was not reached: list all servers with --servers, or use --config");
    }

    @Test
    void lookingServer_reportsOnlyItsOwnState() {
        assertThat(headline(synchronizing(1)))
                .isEqualTo("No responding server has a leader; 0 of 3 voters serving, 2 not queried");
        assertThat(concerns(synchronizing(1))).noneMatch(concern -> concern.contains("writes are not possible"));
        assertThat(headline(synchronizing(1), synchronizing(2), down(3))).isEqualTo("No leader; 0 of 3 voters serving");
    }

    @Test
    void aNonMemberWithoutALeaderMayBeNeeded() {
        assertThat(concerns(synchronizing(1), synchronizing(4)))
                .anyMatch(concern ->
                        concern.startsWith("server 4 is not a member") && concern.contains("keep it running"));
        assertThat(concerns(leading(3, ZXID), following(4, ZXID)))
                .contains(
                        "server 4 is not a member of this ensemble: stop it if it was removed, or add it with reconfig");
    }

    @Test
    void noResponseIsNotAnOutage_andAStandaloneServerIsHealthy() {
        EnsembleReport silent = new EnsembleReport(List.of(down(1)), null);
        assertThat(Headline.of(silent)).isEqualTo("No server responded: the state of the ensemble is unknown");
        assertThat(EnsembleWarnings.of(silent, null)).containsExactly("server 1 did not respond: Connection refused");

        EnsembleReport alone = new EnsembleReport(List.of(standalone()), null);
        assertThat(Headline.of(alone)).isEqualTo("The server at zk1:2181 is standalone and serving");
        assertThat(EnsembleWarnings.of(alone, null)).isEmpty();
    }

    @Test
    void theNewestHistoryWouldLeadAndOfEqualOnesTheHighestId() {
        assertThat(successor(following(1, ZXID), following(2, ZXID - 1), leading(3, ZXID)))
                .isEqualTo(1);
        assertThat(successor(following(1, ZXID), following(2, ZXID), leading(3, ZXID)))
                .isEqualTo(2);
        assertThat(successor(following(1, ZXID), down(2), leading(3, ZXID))).isNull();
    }

    private static Long successor(ServerReport... servers) {
        ServerReport next = forecast(ensemble(servers)).successor();
        return next == null ? null : next.sid();
    }

    private static Long thenLeader(ServerReport... servers) {
        ServerReport next = forecast(ensemble(servers)).preferred();
        return next == null ? null : next.sid();
    }

    private static ServerReport ranked(long sid, int priority, boolean stands) {
        return server(sid, PeerState.FOLLOWING, true, ZXID, priority, stands);
    }

    @Test
    void aServerThatMustNotLeadLosesATie() {
        assertThat(successor(apache(1, PeerState.FOLLOWING, "3.9.5", ZXID), ranked(2, 0, false), leading(3, ZXID)))
                .isEqualTo(1);
    }

    /** Votes know no priority; whoever is elected hands over. */
    @Test
    void theWinnerTransfersLeadershipToAPreferredServer() {
        assertThat(successor(ranked(1, 9, true), ranked(2, 0, true), leading(3, ZXID)))
                .isEqualTo(2);
        assertThat(thenLeader(ranked(1, 9, true), ranked(2, 0, true), leading(3, ZXID)))
                .isEqualTo(1);
        assertThat(thenLeader(ranked(1, 9, true), ranked(2, 9, true), leading(3, ZXID)))
                .isNull();
        assertThat(thenLeader(ranked(1, 0, true), ranked(2, 9, true), leading(3, ZXID)))
                .isNull();
        assertThat(thenLeader(ranked(1, 9, false), ranked(2, 0, true), leading(3, ZXID)))
                .as("who does not stand ranks below all, whatever its priority")
                .isNull();
        assertThat(thenLeader(ranked(1, 9, true), apache(2, PeerState.FOLLOWING, "3.9.5", ZXID), leading(3, ZXID)))
                .as("Apache's hands nothing over")
                .isNull();
        assertThat(thenLeader(ranked(1, 9, true), down(2), leading(3, ZXID))).isNull();
    }

    @Test
    void forecastMentionsATransfer() {
        assertThat(forecast(ensemble(ranked(1, 9, true), ranked(2, 0, true), leading(3, ZXID)))
                        .text(leading(3, ZXID)))
                .contains("server 2 would lead;")
                .contains("transfer leadership to server 1", "10 ticks");
        ServerReport ahead = server(2, PeerState.FOLLOWING, true, ZXID + 1, 0, false);
        assertThat(forecast(ensemble(ranked(1, 0, true), ahead, leading(3, ZXID + 1)))
                        .text(leading(3, ZXID)))
                .contains("matriarch.leader.stands=false", "server 1 immediately");
    }

    @Test
    void pastElectionsPredictTheFailoverTime() {
        FailoverForecast seen = new FailoverForecast(following(2, ZXID), null, List.of(8_000L, 12_340L, 250_000L), 0);

        assertThat(seen.text(leading(3, ZXID)))
                .isEqualTo(
                        "If server 3 failed now, server 2 would lead after about 12.3 ms (median of the last 3, 8.0 ms"
                                + " to 0.25 s).");
    }

    @Test
    void detectionTakesTheLongestTimeout_andZooKeeperHasNoHeartbeats() {
        ServerReport apacheLeads = apache(3, PeerState.LEADING, "3.9.5", ZXID);

        assertThat(forecast(ensemble(following(1, ZXID), following(2, ZXID), leading(3, ZXID)))
                        .silenceMillis())
                .isEqualTo(800);
        assertThat(forecast(ensemble(following(1, ZXID), following(2, ZXID), apacheLeads))
                        .silenceMillis())
                .isEqualTo(10_000);
    }

    @Test
    void warnsIfOneMoreFailureLosesTheQuorum() {
        assertThat(concerns(down(1), following(2, ZXID), leading(3, ZXID)))
                .containsExactly(
                        "the ensemble would lose its quorum if the leader failed: restore the missing voters first",
                        "server 1 did not respond: Connection refused");
    }

    @Test
    void warnsOfNoLeaderOrSeveral() {
        assertThat(concerns(synchronizing(1), synchronizing(2), down(3)))
                .contains("there is no leader, so writes are not possible: run 'matriarch explain'");
        assertThat(concerns(following(1, ZXID), leading(2, ZXID), leading(3, ZXID)))
                .anyMatch(concern ->
                        concern.startsWith("the servers do not agree that server 2 leads (server 3 leads too)"));
    }

    @Test
    void disputedLeader_hasNoForecast() {
        EnsembleReport report = ensemble(following(1, ZXID), leading(2, ZXID), leading(3, ZXID));

        assertThat(FailoverForecast.afterPast(report, List.of())).isNull();
    }

    @Test
    void unqueriedMember_isNamed() {
        assertThat(concerns(following(2, ZXID), leading(3, ZXID)))
                .contains("server 1 was not queried: add its client address to --servers, or use --config");
    }

    @Test
    void warnsOfLagSlowDisksAndServersThatDoNotServe() {
        assertThat(concerns(following(1, ZXID - 1001), slow(following(2, ZXID)), leading(3, ZXID)))
                .containsExactly(
                        "server 1 lags behind the leader by 1001 transactions: if this persists, see its log",
                        "server 2 has an fsync latency of 60.0 ms, with a maximum of 2,500 ms: put dataLogDir on a"
                                + " dedicated disk");
        assertThat(concerns(synchronizing(1), following(2, ZXID), leading(3, ZXID)))
                .contains("server 1 is not serving clients: it has not joined a leader");
    }

    @Test
    void warnsOfClockSkewBeyondTheRoundTripTime() {
        assertThat(concerns(ahead(following(1, ZXID), 500_200), following(2, ZXID), leading(3, ZXID)))
                .isEmpty();
        assertThat(concerns(ahead(following(1, ZXID), 3_000_200), following(2, ZXID), leading(3, ZXID)))
                .containsExactly(
                        "the clock of server 1 is 3,000 ms ahead of that of server 2: znode and log timestamps are"
                                + " unreliable; synchronize the clocks with NTP");
    }

    @Test
    void warnsOfReleasesWithKnownDefects() {
        assertThat(EnsembleWarnings.defectOf("3.9.5-cb09b")).isNull();
        assertThat(EnsembleWarnings.defectOf("3.8.5")).isNull();
        assertThat(EnsembleWarnings.defectOf("3.9.2")).isNull();
        assertThat(EnsembleWarnings.defectOf(Reports.MATRIARCH_VERSION)).isNull();
        assertThat(EnsembleWarnings.defectOf("3.8.4-1234")).contains("power failure");
        assertThat(EnsembleWarnings.defectOf("3.5.10")).contains("power failure");
        assertThat(EnsembleWarnings.defectOf("3.9.3")).contains("4925");
        assertThat(concerns(apache(1, PeerState.FOLLOWING, "3.7.2-ab", ZXID), following(2, ZXID), leading(3, ZXID)))
                .singleElement()
                .asString()
                .startsWith("server 1 with 3.7.2: a power failure");
    }

    @Test
    void jsonIsComplete() throws Exception {
        EnsembleReport report = ensemble(down(1), following(2, ZXID - 3), leading(3, ZXID));
        JsonNode json = new JsonMapper().readTree(new StatusJson().of(report, forecast(report), List.of("a warning")));

        assertThat(json.path("leader").asLong()).isEqualTo(3);
        assertThat(json.path("servingVoters").asInt()).isEqualTo(2);
        assertThat(json.path("servers").get(0).path("failure").asString()).isEqualTo("Connection refused");
        assertThat(json.path("servers").get(1).path("lag").asLong()).isEqualTo(3);
        assertThat(json.path("ifLeaderDied").path("canLead").asBoolean()).isFalse();
        assertThat(json.path("warnings").get(0).asString()).isEqualTo("a warning");
    }

    @Test
    void anUnfinishedPromotion_isNamed() {
        EnsembleReport report = Reports.ensemble(
                "server.1=a:1:2\nserver.2=b:1:2\ngroup.1=1:2\nweight.2=0",
                Reports.leading(1, 5),
                Reports.following(2, 5));
        assertThat(EnsembleWarnings.advisories(report))
                .singleElement()
                .asString()
                .contains("server 2", "member add");
    }

    @Test
    void completeEnsemblesOfOneAndTwo_haveNoWarning() {
        for (EnsembleReport report : List.of(
                Reports.ensemble("server.1=a:1:2", leading(1, 5)),
                Reports.ensemble("server.1=a:1:2\nserver.2=b:1:2", leading(1, 5), following(2, 5)))) {
            assertThat(EnsembleWarnings.of(report, forecast(report))).isEmpty();
        }
    }

    @Test
    void anOutage_isNotRepeatedForEachServer() {
        assertThat(concerns(synchronizing(1), synchronizing(2), synchronizing(3)))
                .hasSize(1);
    }

    @Test
    void lag_namesNoCause() {
        assertThat(concerns(following(1, ZXID - 1001), following(2, ZXID), leading(3, ZXID)))
                .singleElement()
                .asString()
                .doesNotContain("too slow");
    }
}
