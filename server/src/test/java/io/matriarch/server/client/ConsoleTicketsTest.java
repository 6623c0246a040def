package io.matriarch.server.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.core.session.SessionPasswords;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.client.ConnectRequest;
import io.matriarch.wire.client.ConnectResponse;
import io.matriarch.wire.client.SessionPassword;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.DecoderException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConsoleTicketsTest {
    private static final List<Id> SHOP = List.of(new Id("x509", "CN=shop"));

    private final ConsoleTickets tickets = new ConsoleTickets();
    private final List<ConsoleTickets.Ticket> admitted = new ArrayList<>();

    @Test
    void aTicketResumesASessionAndIsReturnedAsItsPassword() {
        EmbeddedChannel channel = new EmbeddedChannel(tickets.checker(() -> SessionPasswords.DERIVABLE, admitted::add));
        channel.writeInbound(connect(tickets.issue(SHOP, 1234)));

        ByteBuf passed = channel.readInbound();
        assertThat(ConnectRequest.decode(Bytes.wrap(ByteBufUtil.getBytes(passed.skipBytes(4))))
                        .passwd())
                .isEqualTo(SessionPassword.of(7));
        assertThat(admitted.get(0).identities()).isEqualTo(SHOP);
        assertThat(admitted.get(0).issuedSeconds()).isEqualTo(1234);
        assertThat(admitted.get(0)
                        .encode(new ConnectResponse(1000, 7, SessionPassword.of(7), true, false))
                        .toByteArray())
                .containsSequence(tickets.issue(SHOP, 1234).toByteArray());
    }

    @Test
    void nothingElsePasses() {
        for (ByteBuf input : List.of(
                connect(new ConsoleTickets().issue(SHOP, 1234)),
                connect(Bytes.wrap(new byte[16])),
                connect(SessionPassword.of(7)),
                Unpooled.wrappedBuffer(Bytes.utf8("dump").toByteArray()))) {
            EmbeddedChannel channel =
                    new EmbeddedChannel(tickets.checker(() -> SessionPasswords.DERIVABLE, admitted::add));
            assertThatThrownBy(() -> channel.writeInbound(input)).isInstanceOf(DecoderException.class);
            assertThat(channel.finish()).isFalse();
        }
        assertThat(admitted).isEmpty();
    }

    private static ByteBuf connect(Bytes password) {
        Bytes frame = new ConnectRequest(0, 0, 1000, 7, password, true, true).encode();
        return Unpooled.buffer().writeInt(frame.length()).writeBytes(frame.toByteArray());
    }
}
