package io.matriarch.core.request.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.request.ClientServiceMetrics;
import io.matriarch.core.request.ClientStats;
import io.matriarch.core.request.Server;
import io.matriarch.core.request.TestClient;
import io.matriarch.core.request.WatchList;
import io.matriarch.core.watch.WatchTable;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The values behind {@code cons}, {@code stat}, {@code wchc} and {@code wchp}. */
class ConnectionMetricsTest {
    private final Server server = Server.serving();
    private final ClientServiceMetrics metrics = server.clientService.metrics();
    private final TestClient client = server.connected();

    private void writeIn(int millis) {
        client.send(TestClient.set("/", -1));
        server.pass(millis);
        server.settle();
    }

    private ClientStats.Link link(int index) {
        return metrics.detailed().links().get(index);
    }

    private static List<String> entries(WatchList list) {
        return IntStream.range(0, list.size())
                .mapToObj(i -> list.sessionId(i) + list.path(i))
                .toList();
    }

    @Test
    void aConnectionReportsItsTrafficAndItsLastRequest() {
        long upMillis = server.now().wallMillis();
        List.of(1, 7, 2).forEach(this::writeIn);
        client.create("/pending");
        server.client().connect(10_000);

        assertThat(link(0))
                .isEqualTo(new ClientStats.Link(
                        client.link,
                        "10.0.0.1",
                        client.sessionId,
                        10_000,
                        1,
                        5,
                        4,
                        upMillis,
                        server.now().nanos(),
                        OpCode.SET_DATA,
                        4,
                        server.tree.lastApplied().value(),
                        upMillis + 10,
                        2,
                        1,
                        3.3333,
                        7));
        assertThat(link(1).sessionId()).isZero();
        assertThat(link(1).timeoutMillis()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theConnectionsAndTheServerAreResetSeparately(boolean ofLinks) {
        writeIn(7);
        metrics.reset(ofLinks);
        writeIn(3);

        assertThat(link(0).received()).isEqualTo(ofLinks ? 1 : 3);
        assertThat(link(0).avgLatencyMillis()).isEqualTo(ofLinks ? 3 : 5);
        assertThat(metrics.stats().sent()).isEqualTo(ofLinks ? 3 : 1);
        assertThat(metrics.stats().avgLatencyMillis()).isEqualTo(ofLinks ? 5 : 3);
    }

    @Test
    void watchesAreListedBySessionAndByPath() {
        TestClient other = server.connected();
        for (String path : List.of("/a", "/b")) {
            client.send(new Request.Exists(path, true));
            other.send(new Request.Exists(path, true));
        }
        List<String> sampled = new ArrayList<>();

        assertThat(metrics.watchTotals()).isEqualTo(new WatchTable.Totals(4, 2, 2));
        assertThat(metrics.watchesOf(client.sessionId, 9)).containsExactlyInAnyOrder("/a", "/b");
        assertThat(metrics.watchesOf(client.sessionId, 1)).hasSize(1);
        assertThat(metrics.watchesOf(-1, 9)).isNull();
        assertThat(entries(metrics.watchesByConnection(2)))
                .containsExactlyInAnyOrder(client.sessionId + "/a", client.sessionId + "/b");
        assertThat(entries(metrics.watchesByPath(4, false))).hasSize(4).contains(other.sessionId + "/b");
        assertThat(IntStream.rangeClosed(2, 6)
                        .map(limit -> metrics.watchesByPath(limit, true).size()))
                .containsExactly(1, 2, 3, 3, 4);
        assertThat(metrics.sampleWatches(client.link, 0, 1, sampled::add)).isEqualTo(2);
        assertThat(sampled).containsExactlyInAnyOrder("/a", "/b");
        assertThat(metrics.localExpiries()).isNull();
    }
}
