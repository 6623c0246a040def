package io.matriarch.harness.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.junit.VerifyTier;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.client.ConnectResponse;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.WatchEvent;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The server's frames are written before their requests, so that one thread plays both sides. */
@Timeout(30)
@VerifyTier
class RawSessionTest {
    private static final Request DELETE = new Request.Delete("/a", -1);

    private Socket client;
    private Socket accepted;
    private RawConnection server;

    @BeforeEach
    void connect() throws IOException {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            client = new Socket(listener.getInetAddress(), listener.getLocalPort());
            accepted = listener.accept();
            server = new RawConnection(accepted);
        }
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        server.close();
    }

    private RawSession open(Reply... replies) throws IOException {
        server.send(new ConnectResponse(1000, 7, Bytes.wrap(new byte[16]), true, false).encode());
        for (Reply reply : replies) {
            JuteWriter frame = new JuteWriter();
            reply.encode(frame);
            server.send(frame.toBytes());
        }
        accepted.shutdownOutput();
        return RawSession.open(client, 1000);
    }

    private static Reply ok(int xid) {
        return new Reply(xid, 5, ErrorCode.OK, null);
    }

    @Test
    void eventsAndUnrequestedPings_areNotReplies() throws IOException {
        WatchEvent event = new WatchEvent(1, 3, "/a");
        RawSession session = open(Reply.notification(5, event), ok(Reply.XID_PING), ok(1));
        assertThat(session.call(DELETE)).isEqualTo(ok(1));
        assertThat(session.events()).containsExactly(event);
    }

    @Test
    void replyOutOfOrder_fails() throws IOException {
        RawSession session = open(ok(2), ok(1));
        assertThatThrownBy(() -> session.attemptAll(List.of(DELETE, DELETE))).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void xid_wrapsToOne_andAClosedConnectionIsConnectionLoss() throws IOException {
        RawSession session = open(ok(Integer.MAX_VALUE), ok(1));
        session.setNextXid(Integer.MAX_VALUE);
        assertThat(session.attemptAll(List.of(DELETE, DELETE, DELETE)))
                .extracting(Reply::err)
                .containsExactly(ErrorCode.OK, ErrorCode.OK, ErrorCode.CONNECTION_LOSS);
    }

    @Test
    void expiredSession_isRejected() throws IOException {
        server.send(ConnectResponse.expired(true).encode());
        assertThatThrownBy(() -> RawSession.open(client, 1000))
                .isInstanceOfSatisfying(
                        RejectedException.class, e -> assertThat(e.error()).isEqualTo(ErrorCode.SESSION_EXPIRED));
    }
}
