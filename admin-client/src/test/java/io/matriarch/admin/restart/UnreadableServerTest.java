package io.matriarch.admin.restart;

import static io.matriarch.admin.discovery.Reports.down;
import static io.matriarch.admin.discovery.Reports.ensemble;
import static io.matriarch.admin.discovery.Reports.following;
import static io.matriarch.admin.discovery.Reports.leading;
import static io.matriarch.admin.discovery.Reports.synchronizing;
import static io.matriarch.admin.discovery.Reports.unreadable;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.admin.connection.Network;
import io.matriarch.admin.discovery.CannotVerifyException;
import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.discovery.Reports;
import io.matriarch.admin.discovery.ServerReport;
import io.matriarch.admin.report.Outcome;
import io.matriarch.admin.status.EnsembleWarnings;
import io.matriarch.admin.status.FailoverForecast;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A server that could not be read makes a verdict unknown if, and only if, the verdict depends on that server. */
class UnreadableServerTest {
    private static final long ZXID = 0x5_0000_2000L;

    @Test
    void stop_isUnknownIfTheQuorumNeedsTheServer() throws CannotVerifyException {
        EnsembleReport report = ensemble(unreadable(1), following(2, ZXID), leading(3, ZXID));

        assertThat(SafeToStop.of(report, 2).outcome()).isEqualTo(Outcome.UNKNOWN);
        assertThat(SafeToStop.of(report, 2).reason()).contains("server 1", "Read timed out");
        assertThat(SafeToStop.of(report, 1).outcome()).isEqualTo(Outcome.DONE);
    }

    @Test
    void serverToStop_doesNotCountForTheRemainingQuorum() throws CannotVerifyException {
        assertThat(SafeToStop.of(ensemble(unreadable(1), down(2), leading(3, ZXID)), 1)
                        .outcome())
                .isEqualTo(Outcome.NOT_DONE);
    }

    @Test
    void leader_mayBeAmongTheServersThatWereNotRead() throws CannotVerifyException {
        assertThat(SafeToStop.of(ensemble(synchronizing(1), unreadable(2), unreadable(3)), 1)
                        .outcome())
                .isEqualTo(Outcome.UNKNOWN);
        assertThat(SafeToStop.of(ensemble(synchronizing(1), down(2), unreadable(3)), 1)
                        .outcome())
                .isEqualTo(Outcome.NOT_DONE);
    }

    @Test
    void server_mayStandInForOneThatLags() throws CannotVerifyException {
        assertThat(SafeToStop.of(fiveWithLag(unreadable(1)), 4).outcome()).isEqualTo(Outcome.UNKNOWN);
        assertThat(SafeToStop.of(fiveWithLag(down(1)), 4).outcome()).isEqualTo(Outcome.NOT_DONE);
    }

    @Test
    void health_isUnknownUnlessAFaultWasRead() {
        ServerReport leader = leading(3, ZXID);

        assertThat(EnsembleWarnings.outcome(ensemble(unreadable(1), following(2, ZXID), leader)))
                .isEqualTo(Outcome.UNKNOWN);
        assertThat(EnsembleWarnings.outcome(ensemble(following(2, ZXID), leader)))
                .isEqualTo(Outcome.UNKNOWN);
        assertThat(EnsembleWarnings.outcome(ensemble(down(1), following(2, ZXID), leader)))
                .isEqualTo(Outcome.NOT_DONE);
        assertThat(EnsembleWarnings.outcome(ensemble(unreadable(1), Reports.slow(following(2, ZXID)), leader)))
                .isEqualTo(Outcome.NOT_DONE);
    }

    @Test
    void lossOfTheQuorum_isNotForecast() {
        Network network = new Network(null, 1000, new Network(null, 1000).access(), (_, _) -> "");

        assertThat(FailoverForecast.query(network, ensemble(unreadable(1), following(2, ZXID), leading(3, ZXID))))
                .isNull();
        assertThat(FailoverForecast.query(network, ensemble(down(1), following(2, ZXID), leading(3, ZXID))))
                .isNotNull();
    }

    private static EnsembleReport fiveWithLag(ServerReport first) {
        String members = IntStream.rangeClosed(1, 5)
                .mapToObj(sid -> "server." + sid + "=zk" + sid + ":1:2:participant")
                .collect(Collectors.joining("\n"));
        return ensemble(
                members, first, following(2, ZXID - 1001), leading(3, ZXID), following(4, ZXID), following(5, ZXID));
    }
}
