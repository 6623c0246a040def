package io.matriarch.server.http;

import io.matriarch.server.internal.log.LogText;
import io.matriarch.server.link.PeerCertificate;
import io.matriarch.wire.Bytes;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One HTTP connection. It handles one request at a time. */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write or close closes the channel, which is handled
final class HttpConnection extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(HttpConnection.class);
    private static final int MAX_LINE_BYTES = 4096;
    private static final int MAX_HEADER_BYTES = 8192;
    private static final int CHUNK_BYTES = 65_536;
    /**
     * How long input is discarded before the connection is closed. An immediate close could reset it before the client reads the response.
     */
    private static final int LINGER_MILLIS = 1000;

    /** A smaller response is never replaced with 503, so that probes and metrics get through. */
    private static final int MIN_REJECTED_BYTES = 256 << 10;

    private enum Phase {
        /** No request is in progress. */
        WAITING,
        /** The handler is processing a request. */
        ANSWERING,
        SENDING,
        /** A streaming response is in progress, and input is discarded. */
        STREAMING,
        /** The last response was sent, and input is discarded. */
        CLOSING
    }

    /** The action that follows a response. */
    private enum Next {
        REQUEST,
        END,
        /** Close the connection, but allow for a client that is still sending. */
        REST_OF_BODY
    }

    private final HttpServer owner;
    private final Channel channel;
    private final HttpHandler handler;
    /** Request parts that arrived while an earlier request was in progress. Holds at most one socket read. */
    private final InboundQueue received = new InboundQueue();

    private final OutputBudget.Account output;

    private final HttpDeadline deadline;

    private Phase phase = Phase.WAITING;
    /** Consumes the body of the current request, if the handler has requested it. */
    private @Nullable BodyConsumer body;

    private HttpConnection(HttpServer owner, Channel channel, int idleMillis, HttpHandler handler) {
        this.owner = owner;
        this.channel = channel;
        this.handler = handler;
        this.output = owner.output().open(() -> onLoop(this::close));
        int periodMillis = idleMillis > 0 ? idleMillis : HttpPort.DEFAULT_IDLE_MILLIS;
        this.deadline = new HttpDeadline(channel, periodMillis, this::awaitsRequest);
    }

    /** Starts reading requests from {@code channel}. */
    static void begin(HttpServer owner, Channel channel, int idleMillis, HttpHandler handler) {
        HttpConnection connection = new HttpConnection(owner, channel, idleMillis, handler);
        channel.pipeline()
                .addLast(new IdleStateHandler(true, 0, 0, idleMillis, TimeUnit.MILLISECONDS))
                .addLast(new HttpServerCodec(new HttpDecoderConfig()
                        .setMaxInitialLineLength(MAX_LINE_BYTES)
                        .setMaxHeaderSize(MAX_HEADER_BYTES)
                        .setMaxChunkSize(CHUNK_BYTES)
                        .setHeadersFactory(LimitedHeaders.FACTORY)))
                .addLast(connection);
        connection.deadline.restart();
        channel.closeFuture().addListener(closed -> owner.left(connection));
        owner.used(connection);
    }

    void close() {
        channel.close();
    }

    boolean isOpen() {
        return channel.isOpen();
    }

    /** Whether the connection is waiting for the head of a request, or for more of its body. */
    private boolean awaitsRequest() {
        return phase == Phase.WAITING || (phase == Phase.ANSWERING && body != null && body.needsInput());
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        received.add(message);
        processInput();
    }

    /** Processes queued input until a request is in progress. */
    private void processInput() {
        while (phase == Phase.WAITING && !received.isEmpty()) {
            Object message = received.remove();
            if (message instanceof io.netty.handler.codec.http.HttpRequest head) {
                requestStarted(head);
            }
            // Any other message is the empty last part of a completed request.
            ReferenceCountUtil.release(message);
        }
        BodyConsumer taker = phase == Phase.ANSWERING ? body : null;
        while (taker != null && received.peek() instanceof HttpContent part) {
            received.remove();
            owner.used(this);
            deadline.bodyReceived(part.content().readableBytes());
            taker.take(part);
        }
        boolean isDiscardingInput = phase == Phase.CLOSING || phase == Phase.STREAMING;
        if (isDiscardingInput) {
            received.clear();
        }
        boolean isWanted = taker != null && taker.needsInput();
        if (received.hasOverflowed() && (phase == Phase.WAITING || isWanted)) {
            // The rest was dropped. A client that pipelines must be ready to repeat it (RFC 9112, 9.3.2).
            sent(true, Next.REST_OF_BODY);
            return;
        }
        channel.config().setAutoRead(phase == Phase.WAITING || isDiscardingInput || isWanted);
    }

    private HttpRequest.Body bodyAfter(
            io.netty.handler.codec.http.HttpRequest head, RequestBudget.Reservation reservation) {
        boolean isAsked = HttpUtil.is100ContinueExpected(head);
        return new HttpRequest.Body() {
            @Override
            public CompletableFuture<Void> toFile(Path file) {
                return handOver(new BodyToFile(channel, file), BodyToFile::written, isAsked);
            }

            @Override
            public CompletableFuture<Bytes> toMemory(int maxBytes, int expansion) {
                BodyToMemory taker =
                        new BodyToMemory(HttpUtil.getContentLength(head, 0L), maxBytes, expansion, reservation);
                return taker.needsInput() ? handOver(taker, BodyToMemory::whole, isAsked) : taker.whole();
            }
        };
    }

    private <B extends BodyConsumer, T> CompletableFuture<T> handOver(
            B taker, Function<B, CompletableFuture<T>> result, boolean isAsked) {
        return CompletableFuture.supplyAsync(
                        () -> {
                            body = taker;
                            deadline.restart();
                            if (isAsked) {
                                channel.writeAndFlush(new DefaultFullHttpResponse(
                                        HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE, Unpooled.EMPTY_BUFFER));
                            }
                            processInput();
                            if (!channel.isActive()) {
                                taker.ended();
                            }
                            return result.apply(taker);
                        },
                        channel.eventLoop())
                .thenCompose(taken -> taken);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        phase = Phase.CLOSING;
        received.clear();
        if (body != null) {
            body.ended();
        }
    }

    private void requestStarted(io.netty.handler.codec.http.HttpRequest head) {
        owner.used(this);
        phase = Phase.ANSWERING;
        body = null;
        HttpAnswer refusal = refusal(head.decoderResult());
        if (refusal != null) {
            send(refusal, Next.REST_OF_BODY);
            return;
        }
        Next next = HttpUtil.isKeepAlive(head) ? Next.REQUEST : Next.END;
        if (HttpUtil.isTransferEncodingChunked(head) || HttpUtil.getContentLength(head, 0L) > 0) {
            next = Next.REST_OF_BODY;
        }
        RequestBudget.Reservation reservation = owner.requests().open();
        HttpRequest request;
        try {
            request = new HttpRequest(
                    head.method().name(),
                    head.uri(),
                    head.headers(),
                    (InetSocketAddress) channel.remoteAddress(),
                    (InetSocketAddress) channel.localAddress(),
                    channel.pipeline().get(SslHandler.class) != null,
                    PeerCertificate.chainOf(channel),
                    bodyAfter(head, reservation),
                    reservation);
        } catch (IllegalArgumentException e) {
            send(HttpAnswer.text(400, "invalid URL: " + e.getMessage() + "\n"), Next.REST_OF_BODY);
            return;
        }
        answer(request, reservation, next);
    }

    private void answer(HttpRequest request, RequestBudget.Reservation reservation, Next next) {
        try {
            handler.answer(request).whenComplete((answer, failure) -> {
                Runnable respond = () -> {
                    reservation.release();
                    answered(request, answer, failure, next);
                };
                if (channel.eventLoop().inEventLoop()) {
                    respond.run();
                } else {
                    onLoop(respond);
                }
            });
        } catch (RuntimeException e) {
            reservation.release();
            answered(request, null, e, next);
        }
    }

    private void onLoop(Runnable task) {
        try {
            channel.eventLoop().execute(task);
        } catch (RejectedExecutionException e) {
            LOG.trace("the HTTP server has stopped", e);
        }
    }

    private void answered(HttpRequest request, @Nullable HttpAnswer answer, @Nullable Throwable failure, Next next) {
        if (body instanceof BodyToMemory) {
            body = null; // no longer charged to the budget
        }
        if (answer != null) {
            send(answer, next, request.method().equals("GET"));
        } else {
            LOG.warn("the HTTP request {} {} failed", request.method(), LogText.escape(request.path()), failure);
            send(HttpAnswer.text(500, "internal error; see the server log for the cause\n"), next);
        }
    }

    private static @Nullable HttpAnswer refusal(DecoderResult result) {
        if (result.isSuccess()) {
            return null;
        }
        if (result.cause() instanceof TooLongHttpLineException) {
            return HttpAnswer.text(414, "the URL is longer than " + MAX_LINE_BYTES + " bytes\n");
        }
        return result.cause() instanceof TooLongFrameException
                ? HttpAnswer.text(
                        431,
                        "the headers have more than " + MAX_HEADER_BYTES + " bytes or " + LimitedHeaders.MAX_COUNT
                                + " fields\n")
                : HttpAnswer.text(400, "malformed HTTP request\n");
    }

    private void send(HttpAnswer answer, Next next) {
        send(answer, next, false);
    }

    /** @param mayReject whether the request changed nothing, so that 503 is a truthful response */
    private void send(HttpAnswer answer, Next next, boolean mayReject) {
        phase = Phase.SENDING;
        Consumer<HttpStream> stream = answer.stream();
        if (stream != null) {
            begin(answer, stream);
            return;
        }
        FileChannel file = answer.file();
        if (file == null) {
            int size = answer.body().length();
            boolean isRejectable = mayReject && size >= MIN_REJECTED_BYTES;
            boolean isAdmitted = isRejectable ? output.tryAdd(size) : output.add(size);
            if (!isAdmitted) {
                rejectResponse(next, mayReject);
                return;
            }
            HttpResponse response = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, statusOf(answer), bodyOf(answer));
            setHeaders(response, answer, size, next);
            channel.writeAndFlush(response).addListener(done -> {
                output.remove(size);
                sent(done.isSuccess(), next);
            });
            return;
        }
        HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, statusOf(answer));
        try {
            setHeaders(head, answer, file.size(), next);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        channel.write(head);
        new FileResponse(channel, output, file, () -> owner.used(this), isSuccess -> sent(isSuccess, next)).sendNext();
    }

    private void rejectResponse(Next next, boolean mayReject) {
        if (mayReject) {
            String text = "Too many large responses are waiting for their clients. Retry later.\n";
            send(HttpAnswer.text(503, text).with("Retry-After", "1"), next);
        } else {
            close();
        }
    }

    private void begin(HttpAnswer answer, Consumer<HttpStream> stream) {
        HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, statusOf(answer));
        answer.headers().forEach(head.headers()::set);
        HttpUtil.setTransferEncodingChunked(head, true);
        channel.writeAndFlush(head);
        phase = Phase.STREAMING;
        processInput();
        stream.accept(new StreamingResponse(channel, output, () -> owner.used(this)));
    }

    private static HttpResponseStatus statusOf(HttpAnswer answer) {
        return HttpResponseStatus.valueOf(answer.status());
    }

    private static ByteBuf bodyOf(HttpAnswer answer) {
        Bytes body = answer.body();
        return Unpooled.wrappedBuffer(body.array(), body.offset(), body.length());
    }

    private static void setHeaders(HttpResponse response, HttpAnswer answer, long length, Next next) {
        answer.headers().forEach(response.headers()::set);
        response.headers().set(HttpHeaderNames.CONTENT_LENGTH, length);
        if (next != Next.REQUEST) {
            response.headers().set(HttpHeaderNames.CONNECTION, "close");
        }
    }

    private void sent(boolean isSuccess, Next next) {
        if (!isSuccess || next == Next.END) {
            channel.close();
        } else if (next == Next.REQUEST) {
            phase = Phase.WAITING;
            deadline.restart();
            owner.used(this);
            processInput();
        } else {
            phase = Phase.CLOSING;
            if (channel instanceof DuplexChannel plain && channel.pipeline().get(SslHandler.class) == null) {
                plain.shutdownOutput();
            }
            processInput();
            channel.eventLoop().schedule(this::close, LINGER_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        // A client that is waiting for the server's response is not idle.
        boolean isOurTurn = phase == Phase.ANSWERING && !awaitsRequest();
        if (event instanceof IdleStateEvent && !isOurTurn) {
            context.close();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.debug("connection from {} closed", channel.remoteAddress(), cause);
        context.close();
    }
}
