package io.matriarch.core.request.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.request.BlockedSession.Contact;
import io.matriarch.core.request.Server;
import io.matriarch.core.request.TestClient;
import org.junit.jupiter.api.Test;

class BlockedSessionsTest {
    private final Server server = Server.serving();
    private final TestClient client = server.connected();

    private void block(long sessionId) {
        server.clientService.take(server.now(), new Event.SessionBlocked(sessionId));
    }

    private TestClient resume() {
        TestClient again = server.client();
        again.resume(client.sessionId);
        server.settle();
        return again;
    }

    private Contact contact() {
        return server.clientService.contactSinceBlock(client.sessionId);
    }

    @Test
    void aBlockedSessionGetsNoResponseUntilItHasExpired() {
        block(client.sessionId);
        assertThat(client.received()).containsExactly("closed");
        block(server.connected().sessionId);
        assertThat(contact()).isEqualTo(Contact.DISCONNECTED);

        TestClient refused = resume();
        assertThat(refused.received()).containsExactly("closed");
        assertThat(server.effects)
                .noneMatch(effect -> effect instanceof Effect.SendConnectResponse sent
                        && sent.link().equals(refused.link));
        assertThat(contact()).isEqualTo(Contact.RETURNED);

        server.expire(client.sessionId);
        assertThat(resume().connected().timeoutMillis()).isZero();
        block(server.connected().sessionId);
        assertThat(contact()).isEqualTo(Contact.NONE);
    }

    @Test
    void anOperatorEndsASessionWithoutBlockingIt() {
        server.clientService.take(server.now(), new Event.SessionEndRequested(client.sessionId));
        server.settle();

        assertThat(client.received()).containsExactly("closed");
        assertThat(server.tree.hasSession(client.sessionId)).isFalse();
    }
}
