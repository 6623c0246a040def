package io.matriarch.server.link;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.client.ConnectRequest;
import io.matriarch.wire.election.HostPort;
import io.matriarch.wire.election.InitialMessage;
import io.matriarch.wire.quorum.AuthPacket;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/** The first message of each protocol that may arrive on a port, and the words by which the log must name it. */
public enum ProtocolSample {
    HTTP("an HTTP request", text("GET /health HTTP/1.1\r\nHost: zk\r\nConnection: close\r\n\r\n")),
    GRPC("gRPC", text("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n")),
    TLS("a TLS handshake", clientHello()),
    PROXY_V1("PROXY protocol v1", text("PROXY TCP4 192.0.2.1 192.0.2.2 56324 2181\r\n")),
    PROXY_V2("PROXY protocol v2", hex("0d0a0d0a000d0a515549540a2111000cc0000201c0000202dc040885")),
    SSH("SSH", text("SSH-2.0-OpenSSH_9.6\r\n")),
    REDIS("Redis", text("*2\r\n$4\r\nAUTH\r\n$6\r\nsecret\r\n")),
    POSTGRESQL("PostgreSQL", hex("0000000804d2162f")),
    KAFKA("Kafka", hex("0000001a0012000300000001000772646b61666b61000461626302310000")),
    RMI("JMX", hex("4a524d4900024b")),
    TEXT("text in an unknown protocol", text("EHLO secret.example\r\n")),
    CLIENT("ZooKeeper client", connectRequest()),
    WORD("four-letter word", text("ruok")),
    ELECTION("election message", new InitialMessage(new ServerId(9), List.of(new HostPort("127.0.0.1", 1))).encode()),
    QUORUM("quorum packet", greeting(PacketType.OBSERVERINFO, 3)),
    SASL("SASL", new AuthPacket(AuthPacket.Status.IN_PROGRESS, null).encode());

    private final String words;

    @SuppressWarnings("ImmutableEnumChecker") // never modified
    private final Bytes bytes;

    ProtocolSample(String words, Bytes bytes) {
        this.words = words;
        this.bytes = bytes;
    }

    public String words() {
        return words;
    }

    public Bytes bytes() {
        return bytes;
    }

    static Bytes text(String text) {
        return Bytes.wrap(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    static Bytes hex(String digits) {
        return Bytes.wrap(HexFormat.of().parseHex(digits));
    }

    static Bytes greeting(int type, long epoch) {
        byte[] info = ByteBuffer.allocate(20).putLong(9).putInt(0x10000).array();
        return QuorumPacket.of(type, epoch << 32, Bytes.wrap(info)).encode();
    }

    private static Bytes connectRequest() {
        JuteWriter out = new JuteWriter();
        out.writeBuffer(new ConnectRequest(0, 0, 30_000, 0, Bytes.wrap(new byte[16]), true, false).encode());
        return out.toBytes();
    }

    private static Bytes clientHello() {
        try {
            SSLEngine engine = SSLContext.getDefault().createSSLEngine();
            engine.setUseClientMode(true);
            ByteBuffer out = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
            engine.wrap(ByteBuffer.allocate(0), out);
            return Bytes.wrap(out.array(), 0, out.position());
        } catch (GeneralSecurityException | SSLException e) {
            throw new IllegalStateException(e);
        }
    }
}
