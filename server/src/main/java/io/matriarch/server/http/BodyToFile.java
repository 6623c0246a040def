package io.matriarch.server.http;

import io.matriarch.storage.DataPermissions;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a request body to a file, and reads from the client no faster than the disk accepts the data. Runs on the HTTP thread, except for
 * the writes. Stops at the {@link DiskReserve}, and deletes the file after any failure.
 */
@SuppressWarnings("FutureReturnValueIgnored") // every failure is reported through the returned future
final class BodyToFile implements BodyConsumer {
    private static final Logger LOG = LoggerFactory.getLogger(BodyToFile.class);

    private final Channel channel;
    private final Path path;
    private final CompletableFuture<Void> written = new CompletableFuture<>();
    private final Deque<HttpContent> waiting = new ArrayDeque<>();
    private @Nullable FileChannel file;
    private long size;
    private boolean isWriting;
    private boolean isLastTaken;
    private boolean hasFailed;

    /** Creates the consumer. The first write creates or truncates the file. */
    BodyToFile(Channel channel, Path path) {
        this.channel = channel;
        this.path = path;
        // The client may have left before the handler asked for the body; the connection does not report that again.
        channel.closeFuture().addListener(closed -> ended());
    }

    /** Completes when the whole body is in the file. Fails if a write fails or the client disconnects early. */
    CompletableFuture<Void> written() {
        return written;
    }

    @Override
    public boolean needsInput() {
        return !isWriting && !isLastTaken && !hasFailed;
    }

    @Override
    public void take(HttpContent part) {
        if (isLastTaken || hasFailed) {
            ReferenceCountUtil.release(part);
            return;
        }
        isLastTaken = part instanceof LastHttpContent;
        waiting.add(part);
        writeNext();
    }

    private void writeNext() {
        HttpContent part = isWriting ? null : waiting.poll();
        if (part == null) {
            channel.config().setAutoRead(needsInput());
            return;
        }
        isWriting = true;
        channel.config().setAutoRead(false);
        CompletableFuture.runAsync(() -> write(part), BlockingWork.THREADS)
                .whenCompleteAsync((done, failure) -> wrote(part, failure), channel.eventLoop());
    }

    @SuppressWarnings("NullAway") // the absolute path of a file has a parent
    private void write(HttpContent part) {
        try {
            DiskReserve.require(
                    path.toAbsolutePath().getParent(), part.content().readableBytes());
            FileChannel open = file;
            if (open == null) {
                open = DataPermissions.open(
                        path,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.TRUNCATE_EXISTING,
                        StandardOpenOption.WRITE);
                file = open;
            }
            ByteBuf content = part.content();
            while (content.isReadable()) {
                size += content.readBytes(open, size, content.readableBytes());
            }
            if (part instanceof LastHttpContent) {
                open.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void wrote(HttpContent part, @Nullable Throwable failure) {
        boolean isLast = part instanceof LastHttpContent;
        boolean isCut = isLast && part.decoderResult().isFailure();
        ReferenceCountUtil.release(part);
        isWriting = false;
        if (failure != null) {
            end(failure);
        } else if (isCut) {
            end(new EOFException("the request body is malformed"));
        } else if (isLast) {
            written.complete(null);
        } else {
            writeNext();
            ended();
        }
    }

    /** Fails the upload if the client disconnected before the end of the body. */
    @Override
    public void ended() {
        if (needsInput() && !channel.isActive()) {
            end(new EOFException("the client disconnected before the end of the request body"));
        }
    }

    private void end(Throwable failure) {
        waiting.forEach(ReferenceCountUtil::release);
        waiting.clear();
        hasFailed = true;
        // The failure is reported last, so that the next upload cannot lose its file to this deletion.
        CompletableFuture.runAsync(this::discard, BlockingWork.THREADS).whenComplete((done, notDeleted) -> {
            if (notDeleted != null) {
                LOG.warn("Cannot delete the incomplete upload {}: {}", path, notDeleted.getMessage());
            }
            written.completeExceptionally(failure);
        });
    }

    private void discard() {
        FileChannel open = file;
        try (open) {
            if (open != null) {
                Files.deleteIfExists(path);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
