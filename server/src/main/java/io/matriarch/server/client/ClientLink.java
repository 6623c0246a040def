package io.matriarch.server.client;

import io.matriarch.core.database.Overload;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.RequestSize;
import io.matriarch.core.request.ClientStats;
import io.matriarch.server.internal.inspection.ConnectionStatus;
import io.matriarch.server.internal.load.ConnectionLoad;
import io.matriarch.server.internal.words.FourLetterWords;
import io.matriarch.server.link.ChannelConduit;
import io.matriarch.server.link.Conduit;
import io.matriarch.server.link.DirectSocket;
import io.matriarch.server.link.Link;
import io.matriarch.server.link.Outbox;
import io.matriarch.server.link.PeerCertificate;
import io.matriarch.server.link.PlainSocket;
import io.matriarch.server.link.PortProtocols;
import io.matriarch.server.link.Protocol;
import io.matriarch.server.link.ReceiveBuffer;
import io.matriarch.server.link.RemoteAddress;
import io.matriarch.server.tls.ClientCertificates;
import io.matriarch.server.tls.ClientTls;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.client.ConnectResponse;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Response;
import io.matriarch.wire.client.WatchEvent;
import io.matriarch.wire.text.Hex;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.util.ReferenceCountUtil;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One client connection. It is reported to the core only if its first four bytes are not a four-letter word.
 *
 * <pre>
 * length int, 0 to jute.maxbuffer | that many bytes     (CLIENT-2)
 * </pre>
 */
public final class ClientLink extends ChannelInboundHandlerAdapter implements Link, DirectSocket.Owner {
    /** The time that a client may take to close the connection after the server has sent everything and shut down its output. */
    private static final long LINGER_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final int REPORTED_STALL_MILLIS = 900;

    private enum Phase {
        /** The first bytes may still turn out to be a four-letter word. */
        FIRST_BYTES,
        FRAMES,
        CLOSING
    }

    private final ClientPort port;
    private final PortProtocols protocols;
    final Conduit conduit;
    private final Outbox outbox;
    /** Released some time after the last request has completed. */
    private @Nullable RequestTimes times;

    /** Released some time after the last request has completed. */
    private @Nullable RequestReader reader;

    private Phase phase = Phase.FIRST_BYTES;
    private @Nullable LinkId id;
    private boolean isPausedByCore;
    /** When the connection was accepted, or when the server shut down its output. */
    private long sinceNanos;

    /** 0 until a session is established. */
    private long sessionId;

    private long framesReceived;
    private long framesSent;
    private int timeoutMillis;
    /** The number of requests in flight. */
    private int unanswered;
    /** Whether the client has shut down its output or disconnected. */
    private boolean isInputEnded;

    private boolean isOutputEnded;
    private boolean isClosed;
    // ConnectedClients maintains the next three fields.
    String ip;
    int place = -1;
    /** Whether this connection counts toward maxClientCnxns for its address. */
    boolean isCounted;

    /** Whether this connection uses TLS, or may still start to. */
    boolean isSecure;

    /** The fixed heap use for which {@link ConnectedClients} counts this connection. */
    int heapBytes;

    /** Set by {@link LoadProfiler} while it measures. */
    @Nullable
    ConnectionLoad load;

    /** Set before the first input if this is a session of the built-in console on its private port. */
    ConsoleTickets.@Nullable Ticket ticket;

    private ClientCertificates.@Nullable Presented presented;

    ClientLink(ClientPort port, PortProtocols protocols, Conduit conduit, String ip) {
        this.port = port;
        this.protocols = protocols;
        this.conduit = conduit;
        this.ip = ip;
        this.timeoutMillis = port.sessionlessTimeoutMillis();
        this.outbox = new Outbox(conduit, port.touched(), port.nextTurn());
    }

    // --- from the core -----------------------------------------------------------------------------------------------

    /** Sends the handshake response, using {@code scratch} as the encoding buffer. */
    public void send(ConnectResponse response, JuteWriter scratch) {
        if (response.sessionId() != 0) {
            sessionId = response.sessionId();
            timeoutMillis = response.timeoutMillis();
        }
        Bytes frame = ticket == null ? response.encode() : ticket.encode(response);
        scratch.reset();
        scratch.writeBuffer(frame);
        append(scratch);
        if (load != null) {
            load.answered(0, scratch.length());
        }
        answered(scratch, false);
    }

    /** Sends a response or a watch event. */
    public void send(Reply reply, JuteWriter scratch) {
        scratch.resetToShare();
        reply.encodeFramed(scratch);
        append(scratch);
        if (reply.body() instanceof WatchEvent event) {
            port.metrics().watchEventSent(reply.zxid(), event, scratch.totalLength());
            if (load != null) {
                load.notified(event.path(), scratch.totalLength());
            }
        } else {
            if (load != null) {
                load.answered(reply.xid(), scratch.totalLength());
            }
            // If SASL is required, a failed login has a different error code.
            if (reply.err() == ErrorCode.AUTH_FAILED
                    || (reply.err() != ErrorCode.OK && reply.body() instanceof Response.SaslToken)) {
                port.metrics().security.authenticationFailed();
            }
            answered(scratch, reply.err() != ErrorCode.OK);
        }
        // The writer must not retain shared buffers.
        scratch.reset();
    }

    /** Sends LinkWritable to the core when the socket has accepted everything sent so far. */
    public void tellWhenTaken() {
        if (phase == Phase.FRAMES) {
            LinkId link = requiredId();
            outbox.flushThen(isTaken -> {
                if (isTaken && phase == Phase.FRAMES) {
                    port.events().add(new Event.LinkWritable(link));
                }
            });
        }
    }

    /** Starts verifying the client's credentials. */
    public void judge(Effect.JudgeProof proof) {
        port.proofs().judge(proof, ip);
    }

    /** Reads the request that waits for the core's admission, or for its turn. */
    public void admit() {
        if (reader != null) {
            reader.admitted();
        }
    }

    /** Stops reading from the socket. Frames that were already received may still be delivered. */
    public void pause() {
        isPausedByCore = true;
        adjustReading();
    }

    /** Resumes reading from the socket. */
    public void resume() {
        isPausedByCore = false;
        adjustReading();
    }

    @Override
    public void close(String reason) {
        long stalledMillis = outbox.stalledMillis(System.nanoTime());
        if (phase == Phase.FRAMES && stalledMillis > timeoutMillis / 2) {
            // A client that stops reading usually stops sending too, so its session expires before the stall check
            // runs.
            warnNotReading(stalledMillis, ": " + reason);
        }
        forget();
        closeAfterFlush();
    }

    /** Closes the connection at once and frees its unsent output. The core receives no further events for it. */
    public void abort() {
        forget();
        closeNow();
    }

    private void append(JuteWriter scratch) {
        if (phase == Phase.FRAMES) {
            framesSent++;
            if (!outbox.isTouched()) {
                outbox.keepAtMost(port.spareBytes());
            }
            outbox.append(scratch);
        }
    }

    private void answered(JuteWriter answer, boolean isError) {
        times().answered(port.events().steppedNanos(), isError, answer.totalLength());
        unanswered--;
        closeIfDone();
    }

    private RequestTimes times() {
        // Assigning the same reference again would still run the collector's write barrier.
        if (times == null) {
            times = new RequestTimes(port.metrics(), sessionId != 0 || framesReceived > 1);
        }
        return times;
    }

    /** Closes a half-closed connection once all of its responses have been sent. */
    private void closeIfDone() {
        if (isInputEnded && phase == Phase.FRAMES && unanswered <= 0 && !isInputWaiting()) {
            dropped("closed by the client");
            closeAfterFlush();
        }
    }

    /** Closes the connection if the client has read nothing for its session timeout, or has sent no handshake in time. */
    void closeIfStalled(long nowNanos) {
        // This runs every second, so it also frees buffers: with many clients, most are idle and should use little
        // memory.
        outbox.trim();
        if (reader != null && reader.isIdle()) {
            reader = null;
        }
        if (times != null && times.isIdle()) {
            times = null;
        }
        if (phase != Phase.CLOSING
                && framesReceived == 0
                && nowNanos - sinceNanos >= TimeUnit.MILLISECONDS.toNanos(port.sessionlessTimeoutMillis())) {
            port.metrics().silent.increment();
            fail("sent no handshake within " + port.sessionlessTimeoutMillis() + " ms");
        }
        long stalledMillis = outbox.stalledMillis(nowNanos);
        if (phase == Phase.FRAMES && stalledMillis >= REPORTED_STALL_MILLIS) {
            port.events().add(new Event.ClientStalled(requiredId(), stalledMillis));
        }
        boolean isStalled = stalledMillis > timeoutMillis;
        if (phase == Phase.CLOSING) {
            if (isStalled || (isOutputEnded && nowNanos - sinceNanos >= LINGER_NANOS)) {
                conduit.close();
            }
        } else if (isStalled) {
            closeForLimit(warnNotReading(stalledMillis, ""));
        }
    }

    /** Closes the connection if its SASL password is no longer valid. The client can log in again, and keeps its session. */
    void closeIfPasswordWithdrawn() {
        String user = phase == Phase.FRAMES ? port.proofs().withdrawnUser(requiredId()) : null;
        if (user != null) {
            fail("its password for user " + user + " was removed from the JAAS file");
        }
    }

    /** Closes the connection to free its memory. */
    void evict(String reason) {
        port.report(
                Overload.CLIENT_EVICTED,
                sessionId,
                "Closing a connection from " + ip + " (" + describe() + "): " + reason + ".");
        closeForLimit(reason);
    }

    /** Returns whether this is an open connection of a client other than the console. */
    boolean canBeShed() {
        return phase == Phase.FRAMES && ticket == null;
    }

    /** Closes the connection as a network failure would, so that the client resumes its session. */
    void shed() {
        fail("closed by the admin command shed_connections");
    }

    private void closeForLimit(String reason) {
        if (phase == Phase.FRAMES) {
            port.events().add(new Event.ClientEvicted(requiredId()));
        }
        fail(reason);
    }

    private boolean isInputWaiting() {
        return reader != null && reader.isWaiting();
    }

    private void releaseMemory() {
        RequestReader released = reader;
        reader = null;
        if (released != null) {
            released.close();
        }
    }

    private void adjustReading() {
        // Keep reading while closing: input is discarded until the client closes its side.
        conduit.setReading(phase == Phase.CLOSING || !(isPausedByCore || isInputWaiting()));
    }

    // --- from the socket ---------------------------------------------------------------------------------------------

    /** Registers the new connection, or closes it if a connection limit is reached. */
    void opened() {
        sinceNanos = System.nanoTime();
        if (!port.admit(this)) {
            fail("a connection limit is reached");
        }
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        opened();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        try {
            take(((ByteBuf) message).nioBuffer());
            if (phase == Phase.FRAMES) {
                PlainSocket.passTo(this, context.channel());
            }
        } finally {
            ReferenceCountUtil.release(message);
        }
    }

    @Override
    public void take(ByteBuffer bytes) {
        if (phase != Phase.CLOSING) {
            port.metrics().receivedBytes.add(bytes.remaining());
            reader = reader == null ? new RequestReader(new Input(), port.readAhead()) : reader;
            reader.take(bytes);
        }
    }

    @Override
    public int readLimitBytes() {
        if (phase == Phase.CLOSING) {
            return Integer.MAX_VALUE;
        }
        return reader == null ? port.readAhead().readLimitBytes() : reader.readLimitBytes();
    }

    /** This connection as its reader sees it. */
    private final class Input implements RequestReader.Connection {
        @Override
        public boolean startsFrame(ReceiveBuffer input) {
            int length = input.peekInt();
            if (phase == Phase.FIRST_BYTES) {
                decodeFirst(input.view());
            }
            if (phase == Phase.FRAMES && (length < 0 || length > port.maxFrameBytes())) {
                fail(warnInvalidLength(length));
            }
            return phase == Phase.FRAMES;
        }

        @Override
        public boolean takeCredit(RequestSize size) {
            return port.events().takeRequestCredit(size.heapBytes());
        }

        @Override
        public void arriving(RequestSize size, int receivedBytes) {
            port.events().add(new Event.RequestArriving(requiredId(), size, receivedBytes));
        }

        @Override
        public void received(Bytes frame, long nowNanos) {
            framesReceived++;
            unanswered++;
            if (framesReceived == 1 && !port.admits(nowNanos, frame, ip)) {
                fail("throttled: too many session requests");
                return;
            }
            times().requested(nowNanos, frame);
            if (load != null) {
                load.requested(frame, framesReceived == 1);
            }
            port.received(requiredId(), frame);
        }

        @Override
        public boolean yieldTurn() {
            boolean isFull = port.events().isBatchFull();
            if (isFull) {
                port.events().nextTurn(ClientLink.this::admit);
            }
            return isFull;
        }

        @Override
        public void waitingChanged() {
            adjustReading();
            closeIfDone();
        }
    }

    private void decodeFirst(Bytes received) {
        String word = new String(received.array(), received.offset(), Integer.BYTES, StandardCharsets.ISO_8859_1);
        if (FourLetterWords.isKnown(word)) {
            if (port.tryHandleWord(word, received, isInputEnded, this)) {
                phase = Phase.CLOSING;
                releaseMemory();
            }
            return;
        }
        Protocol protocol = Protocol.of(received);
        if (protocols.isForeign(protocol)) {
            protocols.warn(ip, protocol);
            fail("does not use the ZooKeeper protocol");
            return;
        }
        if (!port.admitSession(this)) {
            fail("a connection limit is reached");
            return;
        }
        phase = Phase.FRAMES;
        id = port.nextId(this);
        List<Id> identities = ticket == null ? port.identities(conduit) : ticket.identities();
        X509Certificate certificate = certificate();
        presented = certificate == null ? null : port.certificates().connected(certificate, Instant.now());
        long issuedSeconds = ticket == null ? PeerCertificate.issuedSeconds(certificate) : ticket.issuedSeconds();
        port.events().add(new Event.ClientLinkUp(id, ip, identities, issuedSeconds));
    }

    @Nullable
    X509Certificate certificate() {
        return conduit instanceof ChannelConduit tls ? PeerCertificate.of(tls.channel()) : null;
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event == ChannelInputShutdownEvent.INSTANCE || event == SslCloseCompletionEvent.SUCCESS) {
            inputEnded();
        } else {
            context.fireUserEventTriggered(event);
        }
    }

    @Override
    public void inputEnded() {
        isInputEnded = true;
        port.uncount(this);
        if (reader != null) {
            reader.resume();
        }
        if (phase == Phase.FRAMES) {
            closeIfDone();
        } else if (phase != Phase.CLOSING || isOutputEnded) {
            fail("closed by the client");
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        failed(cause);
    }

    @Override
    public void failed(Throwable cause) {
        fail(String.valueOf(cause.getMessage()));
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        closed();
    }

    @Override
    public void closed() {
        fail("closed by the client");
        if (presented != null) {
            port.certificates().disconnected(presented);
            presented = null;
        }
        port.left(this, id);
    }

    // --- closing ---------------------------------------------------------------------------------------------------

    /** Sends the response to a four-letter word and closes the connection. */
    void answer(Bytes text) {
        if (isClosed) {
            return;
        }
        outbox.appendShared(text);
        closeAfterFlush();
    }

    private void fail(String reason) {
        dropped(reason);
        closeNow();
    }

    private void closeNow() {
        phase = Phase.CLOSING;
        isClosed = true;
        outbox.discard();
        port.closingOutput().remove(outbox);
        releaseMemory();
        conduit.close();
    }

    /** Notifies the core, unless the core closed this link itself. */
    private void dropped(String reason) {
        if (forget()) {
            port.metrics().drops.increment();
            port.events().add(new Event.LinkDown(requiredId(), reason));
        }
    }

    /** Removes this link from the link table, and returns whether it was there. */
    private boolean forget() {
        return id != null && port.remove(id);
    }

    /**
     * Sends all queued output and a FIN, then waits for the client's FIN. Closing a socket with unread input would reset the connection and
     * could discard the last responses in transit.
     */
    private void closeAfterFlush() {
        phase = Phase.CLOSING;
        releaseMemory();
        adjustReading();
        outbox.endThen(isTaken -> {
            port.closingOutput().remove(outbox);
            if (isTaken && !isInputEnded) {
                isOutputEnded = true;
                sinceNanos = System.nanoTime();
                conduit.shutDownOutput();
            } else {
                conduit.close();
            }
        });
        if (!isClosed && outbox.backlogBytes() > 0) {
            port.closingOutput().add(outbox, this::evict, System.nanoTime());
        }
    }

    /** Warns that the client is disconnected because it does not read its responses. Returns the reason without {@code more}. */
    private String warnNotReading(long stalledMillis, String more) {
        String why = "has read nothing for " + stalledMillis + " ms (session timeout " + timeoutMillis + " ms), and "
                + outbox.backlogBytes() + " bytes are queued for it";
        port.report(Overload.CLIENT_EVICTED, sessionId, describe() + " " + why + "; closing its connection" + more);
        return why;
    }

    /** Warns that the client is disconnected because it sent an invalid frame length. Returns the reason. */
    private String warnInvalidLength(int length) {
        if (framesReceived == 0) {
            // No session request is that large, so a higher limit would not help.
            protocols.warn(ip, Protocol.UNKNOWN);
        } else if (length > 0) {
            port.warn(
                    ClientPort.Problem.TOO_LARGE,
                    ip,
                    describe() + " sent a request of " + length + " bytes, but jute.maxbuffer allows "
                            + port.maxFrameBytes()
                            + " on this server; closing its connection. Send smaller requests, or"
                            + " raise -Djute.maxbuffer to at least " + length + " on every server, and on the clients"
                            + " that read the data [Len error]");
            return "sent a frame of " + length + " bytes; the limit is jute.maxbuffer=" + port.maxFrameBytes();
        }
        return "sent a frame of " + length + " bytes; that length is invalid";
    }

    private String describe() {
        String address = RemoteAddress.of(conduit.remoteAddress());
        return sessionId == 0 ? "a client at " + address : "session " + Hex.of(sessionId) + " at " + address;
    }

    long sessionId() {
        return sessionId;
    }

    /** Returns null until the core knows this connection. */
    @Nullable
    LinkId id() {
        return id;
    }

    private LinkId requiredId() {
        return Objects.requireNonNull(id, "the core does not know this connection");
    }

    ConnectionStatus status(boolean isOwn, Map<LinkId, ClientStats.Link> known) {
        ClientStats.Link core = id == null ? null : known.get(id);
        String address = String.valueOf(conduit.remoteAddress());
        boolean isSecure = conduit instanceof ChannelConduit netty && ClientTls.isSpokenOn(netty.channel());
        // Before the first frame, a handshake on another thread may hold the lock of the TLS engine.
        X509Certificate certificate = id != null ? certificate() : null;
        return new ConnectionStatus(address, isOwn, framesReceived, framesSent, core, isSecure, certificate);
    }
}
