package io.matriarch.server.link;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.SslHandler;
import java.net.SocketAddress;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A connection that uses a Netty channel: to another server, or from a client that may use TLS. */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write or close closes the channel, which is handled
public final class ChannelConduit implements Conduit {
    private final Channel channel;
    /** Whether {@link #socket} has been determined. */
    private boolean hasSent;
    /** The socket for writes that bypass Netty, or null if that is not possible. */
    private @Nullable PlainSocket socket;

    public ChannelConduit(Channel channel) {
        this.channel = channel;
    }

    /** Returns the Netty channel. */
    public Channel channel() {
        return channel;
    }

    @Override
    public boolean canWriteNow() {
        if (!hasSent) {
            // By the first write, it is known whether the connection uses TLS.
            hasSent = true;
            socket = PlainSocket.of(channel);
        }
        return socket != null;
    }

    @Override
    public int writeNow(byte[] array, int length) {
        return canWriteNow() ? Objects.requireNonNull(socket).writeNow(array, length) : 0;
    }

    @Override
    public void write(byte[] array, int offset, int length) {
        channel.write(Unpooled.wrappedBuffer(array, offset, length), channel.voidPromise());
    }

    @Override
    public void flush() {
        channel.flush();
    }

    @Override
    public long waitingBytes() {
        ChannelOutboundBuffer queued = channel.unsafe().outboundBuffer();
        // Netty adds an overhead to each write, so this never underestimates.
        return queued == null ? 0 : queued.totalPendingWriteBytes() - queued.currentProgress();
    }

    @Override
    public void whenTaken(Outcome outcome) {
        tell(written(), outcome);
    }

    /** Returns a future that completes when the socket has accepted all earlier writes. */
    private ChannelFuture written() {
        // Only plaintext can take the shortcut: writes that wait for a TLS handshake are not counted in waitingBytes.
        return socket != null && waitingBytes() == 0 && channel.isActive()
                ? channel.newSucceededFuture()
                : channel.writeAndFlush(Unpooled.EMPTY_BUFFER);
    }

    @Override
    public void end(Outcome outcome) {
        tell(ended(), outcome);
    }

    /** Like {@link #written}, but also sends close_notify on a TLS connection. */
    private ChannelFuture ended() {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        return tls == null ? written() : tls.closeOutbound();
    }

    private static void tell(ChannelFuture future, Outcome outcome) {
        future.addListener(done -> outcome.told(done.isSuccess()));
    }

    @Override
    public void shutDownOutput() {
        if (channel instanceof DuplexChannel duplex) {
            duplex.shutdownOutput();
        }
    }

    @Override
    public void setReading(boolean isReading) {
        channel.config().setAutoRead(isReading);
    }

    @Override
    public SocketAddress remoteAddress() {
        return channel.remoteAddress();
    }

    @Override
    public void close() {
        channel.close();
    }
}
