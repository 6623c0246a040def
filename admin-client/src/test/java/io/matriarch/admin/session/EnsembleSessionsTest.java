package io.matriarch.admin.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.matriarch.admin.report.Outcome;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EnsembleSessionsTest {
    private static SessionRow.Client client(String server, long establishedMillis) {
        return new SessionRow.Client("10.0.0.7:4122", server, establishedMillis, List.of(), 4L);
    }

    private static ServerSessions complete(long zxid, SessionRow... rows) {
        return new ServerSessions(zxid, true, List.of(rows), List.of());
    }

    @Test
    void theNewestServerCountsTheZnodes_andTheNewestConnectionNamesTheClient() {
        EnsembleSessions sessions = EnsembleSessions.merge(
                Map.of(
                        "a", complete(5, new SessionRow(1, 7L, client("a", 20)), new SessionRow(2, 99L, null)),
                        "b", complete(6, new SessionRow(1, 8L, client("b", 10)), new SessionRow(3, 9L, null))),
                List.of());

        assertThat(sessions.rows())
                .containsExactly(new SessionRow(3, 9L, null), new SessionRow(1, 8L, client("a", 20)));
        assertThat(sessions.outcome()).isEqualTo(Outcome.DONE);
        assertThat(sessions.watchesOf(sessions.rows().getFirst())).isZero();
    }

    @Test
    void aSessionThatMayBeOnAnUnreadServerHasUnknownWatches() {
        EnsembleSessions sessions = EnsembleSessions.merge(
                Map.of("a", complete(5, new SessionRow(1, 7L, null)), "b", ServerSessions.unread("down")), List.of());

        assertThat(sessions.outcome()).isEqualTo(Outcome.UNKNOWN);
        assertThat(sessions.json(1).at("/sessions/0/watches").isNull()).isTrue();
        assertThat(sessions.json(1).at("/missing/0/server").asString()).isEqualTo("b");
    }

    @Test
    void consNamesOnlyConnectionsWithASession() {
        String response = """
                 /10.0.0.7:4122[1](queued=0,recved=2,sent=2,sid=0xff0000000000000a,lop=PING,est=17,to=30000,lzxid=0x1)
                 /10.0.0.8:1[0](queued=0,recved=1,sent=0)
                 host/[0:0:0:0:0:0:0:1]:9[1](queued=0,recved=2,sent=2,sid=0xb,lop=SESS,est=18,to=30000)
                """;

        assertThat(WordListing.parseConnections(response))
                .extracting(
                        WordListing.Connection::sessionId, WordListing.Connection::address, one -> one.number("est"))
                .containsExactly(
                        tuple(0xff0000000000000aL, "10.0.0.7:4122", 17L), tuple(0xbL, "[0:0:0:0:0:0:0:1]:9", 18L));
    }

    @Test
    void wchcListsThePathsOfEachSession() {
        assertThat(WordListing.parsePaths("0xa\n\t/a\n\t/b c\n0xb\n\t/a\n\n\t/of-nobody\n"))
                .isEqualTo(Map.of(0xaL, List.of("/a", "/b c"), 0xbL, List.of("/a")));
    }

    @Test
    void dumpCountsTheZnodesOfEachSession_onALeaderAndAFollower() throws IOException {
        String rest = """
                ephemeral nodes dump:
                Sessions with Ephemerals (1):
                0xa:
                \t/a/1
                \t/a/2
                Connections dump:
                \tip: /10.0.0.7:4122 sessionId: 0xa
                """;

        for (String sessions : List.of(
                "Session Sets (1)/(2):\n2 expire at Fri Jan 08 17:00:00 UTC 2027:\n\t0xa\n\t0xb\n",
                "Global Sessions(2):\n0xa\t30000ms\n0xb\t30000ms\n")) {
            assertThat(WordListing.parseDump("SessionTracker dump:\n" + sessions + rest))
                    .isEqualTo(Map.of(0xaL, 2L, 0xbL, 0L));
        }
    }

    @Test
    void aDumpWithoutSessionsIsNotAnEmptyList() {
        assertThatThrownBy(() -> WordListing.parseDump("This ZooKeeper instance is not currently serving requests\n"))
                .isInstanceOf(IOException.class);
    }
}
