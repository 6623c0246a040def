package io.matriarch.server.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.LastHttpContent;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Sends an open file as a response body, one chunk after the socket has accepted the previous one. Chunks are read in the background, so
 * that a slow disk does not block the HTTP thread.
 */
@SuppressWarnings(
        "FutureReturnValueIgnored") // failures are reported through the channel, or affect only closing the file
final class FileResponse {
    private static final int PIECE_BYTES = 256 * 1024;

    private final Channel channel;
    private final OutputBudget.Account output;
    private final FileChannel file;
    private final Runnable progress;
    private final Consumer<Boolean> sent;

    /**
     * Takes ownership of {@code file} and closes it at the end.
     *
     * @param progress called after each chunk
     * @param sent called once, with whether the whole file was sent
     */
    FileResponse(
            Channel channel, OutputBudget.Account output, FileChannel file, Runnable progress, Consumer<Boolean> sent) {
        this.channel = channel;
        this.output = output;
        this.file = file;
        this.progress = progress;
        this.sent = sent;
    }

    /** Sends the next chunk. The response headers must already have been written. */
    void sendNext() {
        CompletableFuture.supplyAsync(this::read, BlockingWork.THREADS)
                .whenCompleteAsync(
                        (piece, failure) -> {
                            if (failure != null || !output.add(PIECE_BYTES)) {
                                end(false);
                            } else {
                                send(piece);
                            }
                        },
                        channel.eventLoop());
    }

    private ByteBuf read() {
        ByteBuffer piece = ByteBuffer.allocate(PIECE_BYTES);
        try {
            file.read(piece);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Unpooled.wrappedBuffer(piece.flip());
    }

    private void send(ByteBuf piece) {
        boolean isLast = !piece.isReadable();
        HttpContent content = isLast ? LastHttpContent.EMPTY_LAST_CONTENT : new DefaultHttpContent(piece);
        channel.writeAndFlush(content).addListener(done -> {
            output.remove(PIECE_BYTES);
            if (!done.isSuccess() || isLast) {
                end(done.isSuccess());
            } else {
                progress.run();
                sendNext();
            }
        });
    }

    private void end(boolean isSuccess) {
        BlockingWork.THREADS.execute(this::close);
        sent.accept(isSuccess);
    }

    private void close() {
        try {
            file.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
