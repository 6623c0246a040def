package io.matriarch.supervisor.sidecar;

import io.matriarch.candidate.ElectionSession;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Turns the one HTTP request of a connection into a {@link CandidateStream}, and its body into heartbeats. */
final class StreamHandler extends SimpleChannelInboundHandler<HttpObject> {
    /** The user event that ends a stream because the sidecar stops. */
    static final Object STOPPING = new Object();

    private static final int REQUEST_SECONDS = 10;
    private static final int MAX_READING_CHARS = 32;
    private static final String DRAINED = "drained ";
    private static final Pattern LOOPBACK = Pattern.compile("(?i)(localhost|127(\\.\\d+){3}|\\[::1])(:\\d+)?");

    private final ElectionSession session;
    private final ElectionMonitor monitor;
    private final Duration silence;
    private final boolean isOverLimit;
    private final StringBuilder reading = new StringBuilder();
    private boolean hasRequest;
    private @Nullable String refusal = "the caller is not identified yet";
    private @Nullable CandidateStream stream;

    StreamHandler(ElectionSession session, ElectionMonitor monitor, Duration silence, boolean isOverLimit) {
        this.isOverLimit = isOverLimit;
        this.session = session;
        this.monitor = monitor;
        this.silence = silence;
    }

    /** Records why the caller may not use the sidecar's credentials, or null if it may. */
    void identified(@Nullable String refusal) {
        this.refusal = refusal;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        var _ = context.executor().schedule(() -> closeIfUnused(context), REQUEST_SECONDS, TimeUnit.SECONDS);
    }

    private void closeIfUnused(ChannelHandlerContext context) {
        if (stream == null) {
            var _ = context.close();
        }
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpObject message) {
        try {
            if (message.decoderResult().isFailure()) {
                throw new IllegalArgumentException(
                        "Invalid HTTP: " + message.decoderResult().cause().getMessage());
            } else if (message instanceof HttpRequest request && !hasRequest) {
                open(context, request);
            } else if (message instanceof HttpContent content && stream != null) {
                readLines(content.content(), stream);
            }
        } catch (IllegalArgumentException e) {
            fail(context, HttpResponseStatus.BAD_REQUEST, String.valueOf(e.getMessage()));
        }
        hasRequest = true;
    }

    private void open(ChannelHandlerContext context, HttpRequest request) {
        QueryStringDecoder query =
                QueryStringDecoder.builder().semicolonIsNormalChar(true).build(request.uri());
        boolean isPost = request.method().equals(HttpMethod.POST);
        if (isFromWebPage(context, request)) {
            fail(
                    context,
                    HttpResponseStatus.FORBIDDEN,
                    "Web pages may not join: connect to localhost, without an Origin header.");
        } else if (refusal != null) {
            fail(
                    context,
                    HttpResponseStatus.FORBIDDEN,
                    "Refused: " + refusal + ". Start the sidecar with --allow-user USER.");
        } else if (isOverLimit) {
            fail(
                    context,
                    HttpResponseStatus.SERVICE_UNAVAILABLE,
                    "Too many connections: close some, or raise --max-connections.");
        } else if (!query.path().equals("/election") && !query.path().equals("/lock")) {
            fail(context, HttpResponseStatus.NOT_FOUND, "Unknown route: expected /election or /lock.");
        } else if (!isPost && !request.method().equals(HttpMethod.GET)) {
            fail(context, HttpResponseStatus.METHOD_NOT_ALLOWED, "Invalid method: expected POST or GET.");
        } else if (isPost && !HttpUtil.isTransferEncodingChunked(request)) {
            throw new IllegalArgumentException(
                    "A POST needs 'Transfer-Encoding: chunked' for its heartbeats. Use GET for a stream without them.");
        } else {
            StreamRequest parsed = StreamRequest.parse(query.path().equals("/lock"), query.parameters());
            CandidateStream opened = new CandidateStream(context.channel(), session, monitor, parsed, isPost, silence);
            stream = opened;
            if (HttpUtil.is100ContinueExpected(request)) {
                var _ = context.write(new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
            }
            // The body ends with the connection and has no chunks, so that a client needs only to read lines.
            var _ = context.write(withHeaders(new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK)));
            opened.report();
        }
    }

    /** A browser can reach a loopback port. It marks its requests, or names the attacker's host after DNS rebinding. */
    private static boolean isFromWebPage(ChannelHandlerContext context, HttpRequest request) {
        return context.channel().localAddress() instanceof InetSocketAddress
                && (request.headers().contains(HttpHeaderNames.ORIGIN)
                        || request.headers().contains("Sec-Fetch-Site")
                        || !LOOPBACK.matcher(request.headers().get(HttpHeaderNames.HOST, "localhost"))
                                .matches());
    }

    private void readLines(ByteBuf bytes, CandidateStream target) {
        while (bytes.isReadable()) {
            char next = (char) bytes.readUnsignedByte();
            if (next != '\n' && reading.length() < MAX_READING_CHARS) {
                reading.append(next);
            } else {
                String text = reading.toString().strip();
                reading.setLength(0);
                if (text.startsWith(DRAINED)) {
                    target.drained(StreamRequest.fencingToken(text.substring(DRAINED.length())));
                } else {
                    target.heartbeat(StreamRequest.clockMillis(text));
                }
            }
        }
    }

    private void fail(ChannelHandlerContext context, HttpResponseStatus status, String reason) {
        if (stream != null) {
            stream.end("failed", reason);
        } else if (!hasRequest) {
            StreamLine line = new StreamLine("failed").put("reason", reason);
            FullHttpResponse response =
                    new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, status, Unpooled.wrappedBuffer(line.bytes()));
            HttpUtil.setContentLength(response, response.content().readableBytes());
            var _ = context.writeAndFlush(withHeaders(response)).addListener(ChannelFutureListener.CLOSE);
        }
    }

    private static HttpResponse withHeaders(HttpResponse response) {
        response.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, "application/x-ndjson")
                .set(HttpHeaderNames.CACHE_CONTROL, HttpHeaderValues.NO_STORE)
                .set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
        return response;
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event == STOPPING && stream != null) {
            stream.end("stopping", "the sidecar is stopping");
        } else if (event == STOPPING) {
            var _ = context.close();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (stream != null) {
            stream.closed();
        }
    }

    /** Only an I/O error shows that the service is gone. After any other error it may still rely on its lease. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (stream == null || cause instanceof IOException) {
            var _ = context.close();
        } else {
            stream.end("failed", cause.toString());
        }
    }
}
