package io.matriarch.bench.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.junit.ReleaseTier;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Frames that etcd sends rarely, from a socket that stands for it; one call is under way. */
@ReleaseTier
class GrpcConnectionTest {
    private static final int DATA = 0;
    private static final int RST_STREAM = 3;
    private static final int END_STREAM = 1;

    private GrpcConnection connection;
    private Socket server;
    private int stream;

    @BeforeEach
    void call() throws IOException {
        try (ServerSocket listening = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            connection = new GrpcConnection((InetSocketAddress) listening.getLocalSocketAddress());
            server = listening.accept();
        }
        stream = connection.call(GrpcConnection.headers("/a"), new byte[0]);
    }

    @AfterEach
    void close() throws IOException {
        connection.close();
        server.close();
    }

    @Test
    void aResetBehindAWholeAnswer_isNoFailure() throws IOException {
        send(DATA, END_STREAM, 0);
        send(RST_STREAM, 0, 0);

        assertThat(connection.receive()).isEqualTo(stream);
        assertThat(connection.receive()).isZero();
    }

    @Test
    void resetInsteadOfAResponse_isReportedWithItsCode() throws IOException {
        send(RST_STREAM, 0, 7);

        assertThatThrownBy(connection::receive).hasMessageContainingAll("reset", "error 7");
    }

    private void send(int type, int flags, int content) throws IOException {
        DataOutputStream out = new DataOutputStream(server.getOutputStream());
        out.writeInt(Integer.BYTES << 8 | type);
        out.writeByte(flags);
        out.writeInt(stream);
        out.writeInt(content);
    }
}
