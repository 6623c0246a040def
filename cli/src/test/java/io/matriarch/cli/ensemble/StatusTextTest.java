package io.matriarch.cli.ensemble;

import static io.matriarch.admin.discovery.Reports.ensemble;
import static io.matriarch.admin.discovery.Reports.following;
import static io.matriarch.admin.discovery.Reports.leading;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.discovery.ServerReport;
import io.matriarch.admin.status.EnsembleWarnings;
import io.matriarch.admin.status.FailoverForecast;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.PeerState;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StatusTextTest {
    private static final long ZXID = 0x5_0000_2000L;

    private static FailoverForecast forecast(EnsembleReport ensemble) {
        return FailoverForecast.of(ensemble, Objects.requireNonNull(ensemble.leader()), List.of());
    }

    @Test
    void disputedLeader_isNotPresentedAsTheEnsemble() {
        EnsembleReport report = ensemble("server.1=a:1:2", leading(1, ZXID), following(2, ZXID), leading(3, ZXID));
        StringWriter out = new StringWriter();
        new StatusText(new PrintWriter(out)).print(report, null, List.of());

        assertThat(out.toString())
                .startsWith("The servers do not agree on the leader")
                .doesNotContain("non-member");
    }

    @Test
    void healthyEnsemble_printsATableAndAForecast() {
        EnsembleReport report = ensemble(following(1, ZXID - 2), following(2, ZXID), leading(3, ZXID));
        StringWriter out = new StringWriter();
        new StatusText(new PrintWriter(out)).print(report, forecast(report), List.of());

        assertThat(out).hasToString("""
                        Server 3 leads epoch 5; 3 of 3 voters serving

                          server  role       serving  epoch  zxid         lag  fsync ms  max ms  clients  version
                          1       following  yes          5  0x500001ffe    2      1.00    8.00        4  matriarch 0.1.0
                          2       following  yes          5  0x500002000    0      1.00    8.00        4  matriarch 0.1.0
                          3       leading    yes          5  0x500002000    -      1.00    8.00        4  matriarch 0.1.0

                        If server 3 failed now, server 2 would lead; no failover time has been recorded yet. An unresponsive
                        leader is detected within 800 ms.
                        """);
        assertThat(out.toString().lines()).allMatch(line -> line.length() <= 100);
        assertThat(EnsembleWarnings.of(report, forecast(report))).isEmpty();
    }

    @Test
    void aLookingZooKeeperServerHasNoEpochOrZxid() {
        ServerReport looking = new ServerReport(
                new Address("zk1", 2181),
                1L,
                null,
                "3.9.5",
                PeerState.LOOKING,
                false,
                -1,
                Zxid.NONE,
                0,
                null,
                null,
                0,
                0);
        StringWriter out = new StringWriter();
        new StatusText(new PrintWriter(out))
                .print(ensemble(looking, following(2, ZXID), leading(3, ZXID)), null, List.of());

        assertThat(out.toString()).containsPattern("1 +looking +no +- +- +- ").doesNotContain("ffffffff");
    }

    @Test
    void narrowTerminal_listsVersionsBelowTheTable() {
        EnsembleReport report = ensemble(following(1, ZXID - 2), following(2, ZXID), leading(3, ZXID));
        StringWriter out = new StringWriter();
        System.setProperty("matriarch.columns", "80");
        try {
            new StatusText(new PrintWriter(out))
                    .print(report, forecast(report), EnsembleWarnings.of(ensemble(leading(3, ZXID)), null));
        } finally {
            System.clearProperty("matriarch.columns");
        }
        assertThat(out.toString())
                .contains("  server  role       serving  epoch  zxid         lag  fsync ms  max ms  clients\n")
                .contains("\n  All servers run matriarch 0.1.0.\n")
                .contains("WARNING: server 1 was not queried");
        assertThat(out.toString().lines()).allMatch(line -> line.length() <= 80);
    }

    /** Apache's servers do not tell their ids by default, and in Kubernetes a host has a long name. */
    @Test
    void longHostNames_areShortenedIfTheyStayDistinct() {
        assertThat(tableOf("zk-0.zk.default.svc.cluster.local", "zk-1.zk.default.svc.cluster.local"))
                .contains("\n  zk-0:2181  following", "\n  zk-1:2181  following");
        assertThat(tableOf("zk.a.example.org", "192.168.100.100"))
                .contains("\n  zk.a.example.org:2181  following", "\n  192.168.100.100:2181   following");
        assertThat(tableOf("zk.rack-12.dublin.example.org", "zk.rack-13.dublin.example.org"))
                .contains("\n  zk.rack-12.dublin.example.org:2181  following");
    }

    @Test
    void aRemovedServerIsListedAsANonMember() {
        EnsembleReport report = ensemble(following(1, ZXID), following(2, ZXID), leading(3, ZXID), following(4, ZXID));
        StringWriter out = new StringWriter();
        new StatusText(new PrintWriter(out)).print(report, null, List.of());

        assertThat(out.toString()).containsPattern("\n +4 +non-member ");
    }

    private static String tableOf(String... hosts) {
        EnsembleReport report = ensemble(Stream.of(hosts)
                .map(host -> new ServerReport(
                        new Address(host, 2181),
                        null,
                        null,
                        "3.9.5",
                        PeerState.FOLLOWING,
                        true,
                        5,
                        new Zxid(ZXID),
                        1,
                        null,
                        null,
                        0,
                        0))
                .toArray(ServerReport[]::new));
        StringWriter out = new StringWriter();
        System.setProperty("matriarch.columns", "80");
        try {
            new StatusText(new PrintWriter(out)).print(report, null, List.of());
        } finally {
            System.clearProperty("matriarch.columns");
        }
        return out.toString();
    }
}
