package io.matriarch.core.request.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.request.connection.Senders.Sender;
import org.junit.jupiter.api.Test;

/** ADR 5: holding a connection must not cost its client more than the reconnect that it saves, however long the session timeout is. */
class HeldConnectionsTest {
    private final Senders host = new Senders();
    private final Sender client = host.connect(Senders.write(0), 0);

    private void loseLeader() {
        host.server.clientService.suspend(host.server.now(), "the leader was lost");
    }

    private void assertClosedBetween(int fromMillis, int toMillis) {
        host.run(fromMillis);
        assertThat(client.isClosed).isFalse();
        host.run(toMillis - fromMillis);
        assertThat(client.isClosed).isTrue();
    }

    @Test
    void aServerThatAnswersNothingClosesAfterTwoSeconds() {
        host.run(5_000);
        loseLeader();

        assertClosedBetween(2_000, 2_600);
        assertThat(host.server.tree.hasSession(client.client.sessionId)).isTrue();
    }

    @Test
    void theTwoSecondsStartWhenTheReadsStop() {
        loseLeader();
        host.server.clientService.allowHeldReads(
                host.server.now(), host.server.now().plusMillis(4_000));

        assertClosedBetween(5_400, 6_600);
    }

    @Test
    void aServerThatAnswersReadsClosesAfterAThirdOfTheSessionTimeout() {
        loseLeader();
        host.server.clientService.allowHeldReads(
                host.server.now(), host.server.now().plusMillis(Senders.TIMEOUT_MILLIS));

        assertClosedBetween(10_000, 10_600);
    }

    /** Such a leader waits for stalled followers, so no other server could serve the client. Otherwise it steps down. */
    @Test
    void aLeaderWithoutItsLeaseClosesAfterAThirdOfTheSessionTimeout() {
        host.server.clientService.serveUntil(
                host.server.now(), host.server.now().nanos());

        assertClosedBetween(10_000, 11_100);
    }
}
