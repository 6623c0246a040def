package io.matriarch.server.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.LastHttpContent;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicLong;

/** Sends a streaming response, and disconnects a client that falls too far behind. */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write or close closes the channel, which is handled
final class StreamingResponse implements HttpStream {
    /** The maximum unsent backlog for one client. */
    private static final int MAX_WAITING_BYTES = 1 << 20;

    private final Channel channel;
    private final OutputBudget.Account output;
    private final Runnable progress;
    private final AtomicLong waiting = new AtomicLong();

    /**
     * Creates the stream.
     *
     * @param progress called on the HTTP thread when the socket has accepted a part
     */
    StreamingResponse(Channel channel, OutputBudget.Account output, Runnable progress) {
        this.output = output;
        this.channel = channel;
        this.progress = progress;
    }

    @Override
    public boolean send(String text) {
        return send(text, () -> {});
    }

    /** Sends a part. A part that exceeds the backlog limit is still sent if nothing else is queued. */
    @Override
    public boolean send(String text, Runnable taken) {
        ByteBuf part = Unpooled.copiedBuffer(text, StandardCharsets.UTF_8);
        int size = part.readableBytes();
        long all = waiting.addAndGet(size);
        if (!channel.isActive() || (all > MAX_WAITING_BYTES && all > size) || !output.add(size)) {
            part.release();
            channel.close();
            return false;
        }
        channel.writeAndFlush(new DefaultHttpContent(part)).addListener(done -> {
            waiting.addAndGet(-size);
            output.remove(size);
            progress.run();
            if (done.isSuccess()) {
                taken.run();
            }
        });
        return true;
    }

    @Override
    public void end() {
        channel.writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT).addListener(done -> channel.close());
    }

    @Override
    public void whenClosed(Runnable task) {
        channel.closeFuture().addListener(closed -> task.run());
    }
}
