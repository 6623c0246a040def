package io.matriarch.server.election;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.election.InitialMessage;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;
import java.util.function.Consumer;

/** Decodes the handshake of an inbound connection (ELECTION-1.2), however it is fragmented, and then removes itself. */
final class OpeningDecoder extends ByteToMessageDecoder {
    private final Consumer<InitialMessage> opened;
    private final Consumer<Throwable> failed;

    /**
     * Creates the decoder.
     *
     * @param opened called once; adds the next handler to the pipeline, after this one
     * @param failed called on malformed input; the connection is then closed
     */
    OpeningDecoder(Consumer<InitialMessage> opened, Consumer<Throwable> failed) {
        this.opened = opened;
        this.failed = failed;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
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
