package io.matriarch.server.link;

import io.netty.channel.IoEventLoop;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.function.Consumer;

/** A listening channel that accepts {@link DirectSocket}s instead of Netty channels. */
final class DirectAcceptor extends NioServerSocketChannel {
    /** The maximum number of connections accepted before the event loop handles other work. */
    private static final int MOST_AT_ONCE = 16;

    private final IoEventLoop loop;
    private final ByteBuffer scratch;
    private final Consumer<DirectSocket> accepted;

    DirectAcceptor(IoEventLoop loop, ByteBuffer scratch, Consumer<DirectSocket> accepted) {
        this.loop = loop;
        this.scratch = scratch;
        this.accepted = accepted;
    }

    /** Accepts connections without passing any to Netty. If accept fails, Netty handles the error and pauses for a second. */
    @Override
    protected int doReadMessages(List<Object> none) throws IOException {
        for (int i = 0; i < MOST_AT_ONCE; i++) {
            SocketChannel socket = javaChannel().accept();
            if (socket == null) {
                return 0;
            }
            accept(socket);
        }
        return 0;
    }

    private void accept(SocketChannel socket) {
        DirectSocket direct;
        try {
            direct = new DirectSocket(socket, loop, scratch);
        } catch (IOException e) {
            // The client has already disconnected.
            DirectSocket.closeQuietly(socket);
            return;
        }
        try {
            accepted.accept(direct);
        } catch (RuntimeException | Error e) {
            // No other code would close the socket.
            DirectSocket.closeQuietly(socket);
            throw e;
        }
    }
}
