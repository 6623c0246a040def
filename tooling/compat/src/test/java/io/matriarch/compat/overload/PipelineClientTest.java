package io.matriarch.compat.overload;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.client.RawConnection;
import io.matriarch.junit.VerifyTier;
import io.matriarch.wire.client.ConnectResponse;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

@VerifyTier
class PipelineClientTest {
    private static final int DEADLINE_MILLIS = 60_000;

    @Test
    void unrequestedPingResponsesAreSkipped() throws Exception {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket listener = new ServerSocket(0, 1, loopback)) {
            listener.setSoTimeout(DEADLINE_MILLIS);
            InetSocketAddress address = new InetSocketAddress(loopback, listener.getLocalPort());
            PipelineClient client = new PipelineClient(address, loopback, Runnable::run, DEADLINE_MILLIS, 1);
            FutureTask<Boolean> connecting = new FutureTask<>(() -> client.connect(Pace.HEALTHY));
            new Thread(connecting).start();
            try (RawConnection server = new RawConnection(listener.accept())) {
                server.send(ConnectResponse.expired(true).encode());
                connecting.get();

                respondAfterPing(server, 1, ErrorCode.NO_NODE);
                assertThat(client.attempt(Requests.get("/a"))).isEqualTo(ErrorCode.NO_NODE);
                respondAfterPing(server, 2, ErrorCode.OK);
                assertThat(client.children("/")).isEmpty();
                respondAfterPing(server, Reply.XID_WATCH, ErrorCode.OK);
                client.awaitEvents(1);
                respondAfterPing(server, Reply.XID_PING, ErrorCode.OK);
                client.call(new Request.Ping());
            } finally {
                client.disconnect();
            }
        }
    }

    private static void respondAfterPing(RawConnection server, int xid, int error) throws IOException {
        server.send(fields -> {
            fields.writeInt(Reply.XID_PING);
            fields.writeLong(0);
            fields.writeInt(ErrorCode.OK);
        });
        server.send(fields -> {
            fields.writeInt(xid);
            fields.writeLong(0);
            fields.writeInt(error);
            fields.writeInt(0); // an empty list
        });
    }
}
