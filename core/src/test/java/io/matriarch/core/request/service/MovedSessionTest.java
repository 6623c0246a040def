package io.matriarch.core.request.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.request.Server;
import io.matriarch.core.request.TestClient;
import io.matriarch.core.request.WriteRequest;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.Request;
import java.util.List;
import org.junit.jupiter.api.Test;

class MovedSessionTest {
    private final Server server = Server.serving();

    /** The next leader does not know the session's owner, and would execute the connection's unread requests (seed 93007526). */
    @Test
    void aConnectionWhoseSessionWroteElsewhereDoesNotSurviveAnElection() {
        TestClient moved = server.connected();
        TestClient staying = server.connected();
        Request write = new Request.SetData("/", Bytes.EMPTY, -1);
        server.submit(new WriteRequest(moved.sessionId, 7, write.opcode(), write.encode(), List.of()));
        server.settle();

        server.clientService.suspend(server.now(), "the leader is lost");

        assertThat(moved.received()).containsExactly("closed");
        assertThat(staying.received()).isEmpty();
    }

    @Test
    void aFailedWriteElsewhereDoesNotCloseTheConnectionBeforeAnElection() {
        TestClient moved = server.connected();
        Request write = new Request.SetData("/absent", Bytes.EMPTY, -1);
        server.submit(new WriteRequest(moved.sessionId, 7, write.opcode(), write.encode(), List.of()));
        server.settle();
        assertThat(moved.received()).isEmpty();

        server.clientService.suspend(server.now(), "the leader is lost");
        assertThat(moved.received()).containsExactly("closed");
    }
}
