package io.matriarch.server.election;

import io.matriarch.server.link.PlainSocket;
import io.matriarch.server.link.ReceiveBuffer;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.election.CopyMessage;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.RepairDecoder;
import io.matriarch.wire.election.RepairMessage;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.ReferenceCountUtil;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One connection of the election port, after its handshake.
 *
 * <pre>
 * both ways: length int, 1 to 524288 | notification (ELECTION-1.4), or repair message (DISK-12)
 * </pre>
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write or close closes the channel, which is handled
final class ElectionChannel extends ChannelInboundHandlerAdapter implements PlainSocket.Taker {
    private static final int MAX_KEPT_BYTES = 2 << 20;
    private static final Logger LOG = LoggerFactory.getLogger(ElectionChannel.class);

    private final long id;
    private final ElectionPort port;
    private final ReceiveBuffer received = new ReceiveBuffer();
    private final RepairDecoder repairs = new RepairDecoder();
    private @Nullable Channel channel;
    private boolean isClosed;

    /** Only a response to a request of this server may be longer than a notification. */
    private int maxFrameBytes = Notification.MAX_BYTES;

    private int queuedResponses;

    ElectionChannel(long id, ElectionPort port) {
        this.id = id;
        this.port = port;
    }

    void send(Notification notification) {
        if (channel == null) {
            return;
        }
        channel.writeAndFlush(frame(channel, List.of(notification.encode()))).addListener(done -> {
            if (done.isSuccess()) {
                port.flushed(id);
            }
        });
    }

    /** Sends a repair message. A response is dropped while too many earlier ones are queued, which bounds the memory for a peer. */
    void send(RepairMessage message) {
        int responses = message.isResponse() ? 1 : 0;
        int limit = message instanceof CopyMessage ? CopyMessage.WINDOW : 1;
        if (channel == null || (message.isResponse() && queuedResponses >= limit)) {
            return;
        }
        maxFrameBytes = message.isResponse() ? maxFrameBytes : RepairMessage.MAX_BYTES;
        queuedResponses += responses;
        repairs.sent(message);
        JuteWriter body = new JuteWriter();
        body.resetToShare();
        message.encode(body);
        channel.writeAndFlush(frame(channel, body.pieces())).addListener(done -> queuedResponses -= responses);
    }

    private static ByteBuf frame(Channel channel, List<Bytes> body) {
        int length = 0;
        for (Bytes part : body) {
            length += part.length();
        }
        ByteBuf frame = channel.alloc().ioBuffer(4 + length).writeInt(length);
        for (Bytes part : body) {
            frame.writeBytes(part.array(), part.offset(), part.length());
        }
        return frame;
    }

    /** Closes the connection after the queued output is sent. The port receives no further callbacks for it. */
    void close() {
        isClosed = true;
        if (channel != null) {
            channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
        }
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        channel = context.channel();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        try {
            take(((ByteBuf) message).nioBuffer());
            PlainSocket.passTo(this, context.channel());
        } finally {
            ReferenceCountUtil.release(message);
        }
    }

    @Override
    public void take(ByteBuffer bytes) {
        if (isClosed) {
            return;
        }
        received.append(bytes);
        try {
            decode();
        } catch (MalformedException e) {
            port.logMalformedInput(Objects.requireNonNull(channel), e);
            end();
        }
    }

    private void decode() {
        while (!isClosed && received.length() >= 4) {
            int length = received.peekInt();
            if (length < 1 || length > maxFrameBytes) {
                throw new MalformedException("frame of " + length + " bytes");
            }
            if (received.length() < 4 + length) {
                return;
            }
            received.skip(4);
            // More pieces follow a piece of a copy. The next small frame frees the array.
            received.keepUpTo(Math.min(2 * length, MAX_KEPT_BYTES));
            Bytes body = received.view().slice(0, length);
            if (RepairMessage.isOne(body)) {
                received.skip(length);
                port.received(id, repairs.decode(body));
            } else {
                decodeNotification(received.take(length));
            }
        }
    }

    private void decodeNotification(Bytes body) {
        Notification notification;
        try {
            notification = Notification.decode(body);
        } catch (MalformedException e) {
            // ELECTION-2.2: a malformed body is ignored, and the connection stays open.
            LOG.debug("server {} ignores a malformed notification: {}", port.self(), e.getMessage());
            return;
        }
        port.received(id, notification);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        end();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        end();
    }

    private void end() {
        if (!isClosed) {
            isClosed = true;
            if (channel != null) {
                channel.close();
            }
            port.lost(id);
        }
    }
}
