package io.matriarch.server.client;

import io.matriarch.core.session.SessionPasswords;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.client.ConnectRequest;
import io.matriarch.wire.client.ConnectResponse;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Admits the sessions of the built-in console to a private loopback port. The console has verified its caller's certificate, but lacks the
 * key to present it. It sends a ticket instead: a secret of this process, followed by the caller's identities. The ticket replaces the
 * session password, which is the only credential that ZooKeeper's client sends before it has a session. Thread-safe.
 */
public final class ConsoleTickets {
    private static final int SECRET_BYTES = 32;
    private static final int MAX_FRAME_BYTES = 16 << 10;

    private final byte[] secret = new byte[SECRET_BYTES];

    /** Creates an issuer with a new secret. */
    public ConsoleTickets() {
        new SecureRandom().nextBytes(secret);
    }

    /** Returns the session password for a caller with these verified identities, whose certificate is valid from that Unix time. */
    public Bytes issue(List<Id> identities, long issuedSeconds) {
        JuteWriter out = new JuteWriter(128);
        out.writeBuffer(Bytes.wrap(secret));
        out.writeLong(issuedSeconds);
        for (Id id : identities) {
            out.writeString(id.scheme());
            out.writeString(id.id());
        }
        return out.toBytes();
    }

    /** A verified ticket. */
    record Ticket(Bytes password, List<Id> identities, long issuedSeconds) {
        /** Encodes {@code response} with the ticket as its password, so that the client presents it again when it reconnects. */
        Bytes encode(ConnectResponse response) {
            JuteWriter out = new JuteWriter(128);
            out.writeInt(0);
            out.writeInt(response.timeoutMillis());
            out.writeLong(response.sessionId());
            out.writeBuffer(password);
            out.writeBoolean(response.readOnly());
            return out.toBytes();
        }
    }

    private Ticket verify(Bytes password) {
        JuteReader in = new JuteReader(password);
        Bytes shown = in.readBuffer();
        if (shown == null || !MessageDigest.isEqual(secret, shown.toByteArray())) {
            throw new MalformedException("this port is only for the built-in console");
        }
        long issuedSeconds = in.readLong();
        List<Id> identities = new ArrayList<>();
        while (in.remaining() > 0) {
            identities.add(new Id(Objects.requireNonNull(in.readString()), Objects.requireNonNull(in.readString())));
        }
        return new Ticket(password, identities, issuedSeconds);
    }

    /** Returns a handler that passes on no input before a valid ticket. It fails the connection on anything else. */
    ChannelHandler checker(Supplier<SessionPasswords> passwords, Consumer<Ticket> admitted) {
        return new LengthFieldBasedFrameDecoder(MAX_FRAME_BYTES, 0, Integer.BYTES, 0, Integer.BYTES) {
            @Override
            protected @Nullable Object decode(ChannelHandlerContext context, ByteBuf input) throws Exception {
                if (!(super.decode(context, input) instanceof ByteBuf frame)) {
                    return null;
                }
                Bytes bytes = Bytes.wrap(ByteBufUtil.getBytes(frame));
                frame.release();
                ConnectRequest request = ConnectRequest.decode(bytes);
                admitted.accept(verify(Objects.requireNonNullElse(request.passwd(), Bytes.EMPTY)));
                context.pipeline().remove(this);
                return withSessionPassword(request, passwords.get());
            }
        };
    }

    private static ByteBuf withSessionPassword(ConnectRequest request, SessionPasswords passwords) {
        Bytes frame = new ConnectRequest(
                        request.protocolVersion(),
                        request.lastZxidSeen(),
                        request.timeoutMillis(),
                        request.sessionId(),
                        passwords.of(request.sessionId()),
                        true,
                        request.readOnly())
                .encode();
        return Unpooled.buffer().writeInt(frame.length()).writeBytes(frame.toByteArray());
    }
}
