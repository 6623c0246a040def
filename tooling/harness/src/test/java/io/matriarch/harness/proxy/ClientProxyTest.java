package io.matriarch.harness.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.harness.client.RawConnection;
import io.matriarch.junit.VerifyTier;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.ConnectRequest;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(30)
@VerifyTier
class ClientProxyTest {
    private static final ConnectRequest CONNECT = new ConnectRequest(0, 0, 1000, 0, null, true, false);
    private static final Request SYNC = new Request.Sync("/");

    private ServerSocket listener;
    private ClientProxy proxy;
    private RawConnection client;
    private RawConnection server;

    @BeforeEach
    void connect() throws IOException {
        listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        proxy = new ClientProxy(listener.getLocalPort());
        client = new RawConnection(new InetSocketAddress(InetAddress.getLoopbackAddress(), proxy.port()));
        server = new RawConnection(listener.accept());
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        server.close();
        proxy.close();
        listener.close();
    }

    private void handshake() throws IOException {
        client.send(CONNECT.encode());
        server.send(Bytes.wrap(server.read()));
        assertThat(client.read()).isEqualTo(CONNECT.encode().toByteArray());
    }

    /** The election protocol starts with -1. The other value is "ruok". */
    @ParameterizedTest
    @ValueSource(ints = {-1, 0x72756f6b})
    void otherProtocol_isDisconnectedWithoutAnUncaughtException(int length) throws Exception {
        List<Throwable> uncaught = new CopyOnWriteArrayList<>();
        Thread.UncaughtExceptionHandler before = Thread.getDefaultUncaughtExceptionHandler();
        Thread.setDefaultUncaughtExceptionHandler((thread, thrown) -> uncaught.add(thrown));
        try {
            client.sendRaw(fields -> fields.writeInt(length));
            assertThat(client.receive()).isNull();
            proxy.close();
            for (Thread thread : Thread.getAllStackTraces().keySet()) {
                if (thread.getName().equals("tcp-proxy")) {
                    thread.join();
                }
            }
        } finally {
            Thread.setDefaultUncaughtExceptionHandler(before);
        }
        assertThat(uncaught).isEmpty();
    }

    @Test
    void droppedRequest_neverReachesTheServer() throws IOException {
        handshake();
        proxy.dropRequest(OpCode.SYNC);
        client.send(SYNC);
        assertThat(server.receive()).isNull();
        assertThat(client.receive()).isNull();
        assertThat(proxy.isDropPending()).isFalse();
    }

    @Test
    void droppedReply_followsTheRepliesToEarlierRequests() throws IOException {
        handshake();
        proxy.dropReply(OpCode.SYNC);
        client.send(new Request.Exists("/", false));
        client.send(SYNC);
        server.send(Bytes.wrap(server.read()));
        server.send(Bytes.wrap(server.read()));
        assertThat(ByteBuffer.wrap(client.read()).getInt()).isEqualTo(1);
        assertThat(client.receive()).isNull();
    }

    @Test
    void droppedConnectResponse_closesTheConnectionAfterTheServerResponded() throws IOException {
        proxy.intercept(new ClientProxy.Interceptor() {
            @Override
            public ClientProxy.Cut on(ClientProxy.Request request) {
                return ClientProxy.Cut.NONE;
            }

            @Override
            public ClientProxy.Cut onConnect() {
                return ClientProxy.Cut.REPLY;
            }
        });
        client.send(CONNECT.encode());
        server.send(Bytes.wrap(server.read()));
        assertThat(client.receive()).isNull();
    }

    @Test
    void cutAfterReply_deliversThatReplyAndForwardsNoLaterRequest() throws IOException {
        handshake();
        proxy.intercept(request -> ClientProxy.Cut.AFTER_REPLY);
        client.enqueue(SYNC);
        client.send(SYNC);
        server.send(Bytes.wrap(server.read()));
        assertThat(ByteBuffer.wrap(client.read()).getInt()).isEqualTo(1);
        assertThat(client.receive()).isNull();
        assertThat(server.receive()).isNull();
    }

    @Test
    void dropTraffic_forwardsAndClosesNothing_untilHealed() throws IOException {
        try (ClientProxy raw = ClientProxy.raw(listener.getLocalPort());
                Socket near = new Socket(InetAddress.getLoopbackAddress(), raw.port());
                Socket far = listener.accept()) {
            near.getOutputStream().write(1);
            assertThat(far.getInputStream().read()).isEqualTo(1);
            assertThat(raw.lastSentNanos()).isNotZero();
            raw.dropTraffic();
            near.getOutputStream().write(2);
            far.setSoTimeout(200);
            assertThatThrownBy(() -> far.getInputStream().read()).isInstanceOf(SocketTimeoutException.class);
            raw.heal();
            assertThat(far.getInputStream().read()).as("closed").isEqualTo(-1);
        }
    }
}
