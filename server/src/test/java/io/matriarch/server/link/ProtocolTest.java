package io.matriarch.server.link;

import static io.matriarch.server.link.ProtocolSample.hex;
import static io.matriarch.server.link.ProtocolSample.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.client.ConnectRequest;
import io.matriarch.wire.election.HostPort;
import io.matriarch.wire.election.InitialMessage;
import io.matriarch.wire.quorum.PacketType;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ProtocolTest {
    @Test
    void noPrefixOfAValidMessageIsTakenForAnotherProtocol() {
        Random random = new Random(1);
        for (int i = 0; i < 20_000; i++) {
            // Epochs and IDs of this form look like the headers of Kafka and PostgreSQL.
            long number = random.nextBoolean() ? random.nextInt(20) << 16 | random.nextInt(5) : random.nextInt() >>> 1;
            int type = random.nextBoolean() ? PacketType.FOLLOWERINFO : PacketType.OBSERVERINFO;
            assertPrefixes(ProtocolSample.greeting(type, number), Protocol.QUORUM);

            List<HostPort> addresses = Collections.nCopies(random.nextInt(3), new HostPort("zk", 3888));
            assertPrefixes(new InitialMessage(new ServerId(number), addresses).encode(), Protocol.ELECTION);

            Bytes password = Bytes.wrap(new byte[random.nextInt(40)]);
            JuteWriter out = new JuteWriter();
            out.writeBuffer(new ConnectRequest(random.nextInt(50), random.nextLong(), 1, 0, password, i % 2 == 0, false)
                    .encode());
            assertPrefixes(out.toBytes(), Protocol.CLIENT);
        }
        assertPrefixes(ProtocolSample.TLS.bytes(), Protocol.TLS);
        assertPrefixes(ProtocolSample.SASL.bytes(), Protocol.SERVER_SASL);
        assertPrefixes(text("\r\n\r\nGET / HTTP/1.1\r\n"), Protocol.TEXT);
    }

    private static void assertPrefixes(Bytes message, Protocol protocol) {
        for (int length = 0; length <= Math.min(message.length(), Protocol.MAX_BYTES); length++) {
            Protocol found = Protocol.of(message.slice(0, length));
            if (found != Protocol.UNKNOWN) {
                assertThat(found).as("%d bytes of %s", length, message).isEqualTo(protocol);
            }
        }
    }

    @Test
    void otherFirstMessagesAreRecognized() {
        assertThat(Protocol.of(hex("00000012000300007573657200616e6e0000"))).isEqualTo(Protocol.POSTGRESQL);
        assertThat(Protocol.of(hex("0000000e0003000000000001ffff00000000"))).isEqualTo(Protocol.KAFKA);
        assertThat(Protocol.of(hex("00000010001200000000000100067361726d6161"))).isEqualTo(Protocol.KAFKA);
        assertThat(Protocol.of(text("PING\r\n"))).isEqualTo(Protocol.REDIS);
        assertThat(Protocol.of(text("mntr\n"))).isEqualTo(Protocol.WORD);
        assertThat(Protocol.of(text("OPTIONS / HTTP/1.0\r\n"))).isEqualTo(Protocol.HTTP);
        assertThat(Protocol.of(hex("fff4fffd06"))).isEqualTo(Protocol.TELNET);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "ELECTION")
    void aMessageThatArrivesByteByByteIsNamedOnce(ProtocolSample sample) {
        List<String> lines = new ArrayList<>();
        EmbeddedChannel channel = new EmbeddedChannel();
        new PortProtocols("port", PortProtocols.Service.ELECTION, (kind, subject, line) -> lines.add(line.sentence()))
                .checkAfterTls(channel, protocol -> {});

        for (int i = 0; i < sample.bytes().length() && channel.isOpen(); i++) {
            channel.writeInbound(
                    Unpooled.wrappedBuffer(sample.bytes().slice(i, i + 1).toByteArray()));
        }

        assertThat(lines).singleElement().asString().contains(sample.words());
        assertThat(channel.isOpen()).isFalse();
    }
}
