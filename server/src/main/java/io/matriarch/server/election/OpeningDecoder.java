package io.matriarch.server.election;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.election.InitialMessage;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandler;
import java.util.List;
import java.util.function.Consumer;

/** Decodes the handshake of an inbound connection (ELECTION-1.2), however it is fragmented, and then removes itself. */
final class OpeningDecoder extends ByteToMessageDecoder {
    private static final int TLS_HEADER_BYTES = 5;

    private final Consumer<InitialMessage> opened;
    private final Runnable speaksTls;
    private final Consumer<Throwable> failed;

    /**
     * Creates the decoder.
     *
     * @param opened called once; adds the next handler to the pipeline, after this one
     * @param speaksTls called instead if a TLS handshake arrives on a plaintext port; the connection is then closed
     * @param failed called on malformed input; the connection is then closed
     */
    OpeningDecoder(Consumer<InitialMessage> opened, Runnable speaksTls, Consumer<Throwable> failed) {
        this.opened = opened;
        this.speaksTls = speaksTls;
        this.failed = failed;
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // the channel is closed even if close fails
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        // No server id looks like a TLS record header. Check the first byte before calling Netty, which would load its
        // TLS classes and add 30 ms to startup.
        boolean maySpeakTls = in.readableBytes() >= TLS_HEADER_BYTES && in.getByte(in.readerIndex()) > 0;
        if (maySpeakTls && SslHandler.isEncrypted(in, false)) {
            in.skipBytes(in.readableBytes());
            speaksTls.run();
            context.close();
            return;
        }
        JuteReader reader = new JuteReader(Bytes.wrap(ByteBufUtil.getBytes(in)));
        InitialMessage opening = InitialMessage.tryDecode(reader);
        if (opening != null) {
            in.skipBytes(reader.position());
            opened.accept(opening);
            context.pipeline().remove(this);
        }
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // the channel is closed even if close fails
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        failed.accept(cause);
        context.close();
    }
}
