package io.matriarch.server.tls;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;

/**
 * Buffers decrypted bytes until the peer's certificate is verified, and forwards them when it is removed from the pipeline. The buffer is
 * limited to what the peer sent at once, because reading pauses after the handshake.
 */
final class DecryptedInputBuffer extends ByteToMessageDecoder {
    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        // Consume nothing until this handler is removed.
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        // The handshake future reports the failure.
    }
}
