package io.matriarch.server.client;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.request.ClientStats;
import io.matriarch.server.link.ChannelConduit;
import io.matriarch.server.link.Conduit;
import io.matriarch.server.link.DirectSocket;
import io.matriarch.server.link.Link;
import io.matriarch.server.link.Outbox;
import io.matriarch.server.link.PlainSocket;
import io.matriarch.server.link.ReceiveBuffer;
import io.matriarch.server.tls.ClientTls;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.client.ConnectResponse;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.WatchEvent;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.util.ReferenceCountUtil;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One client connection. The core hears of it only when its first four bytes are no four-letter word.
 *
 * <pre>
 * length int, 0 to jute.maxbuffer | that many bytes     (CLIENT-2)
 * </pre>
 */
public final class ClientLink extends ChannelInboundHandlerAdapter implements Link, DirectSocket.Owner {
    /** How long a client may take to hang up once it was sent everything and our side of the connection is closed. */
    private static final long LINGER_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** How long a client may hold memory without progress while other clients wait for it. */
    private static final long HOLD_MILLIS = 2000;

    /** Of most connections, which wait; never appended to. */
    private static final ReceiveBuffer NOTHING = new ReceiveBuffer();

    private enum Phase {
        /** Until it is known whether a four-letter word comes. */
        FIRST_BYTES,
        FRAMES,
        CLOSING
    }

    private final ClientPort port;
    final Conduit conduit;
    private final Outbox outbox;
    private ReceiveBuffer received = NOTHING;
    /** Null while no request is under way, after a while. */
    private @Nullable RequestTimes times;

    /** Null while no request is in flight, after a while. */
    private RequestMemory.@Nullable Account memory;

    /** Whether the memory for the next frame is granted. */
    private boolean isAdmitted;

    private long admittedNanos;

    private Phase phase = Phase.FIRST_BYTES;
    private @Nullable LinkId id;
    private boolean isPausedByCore;
    /** When it was accepted; once our side of it has ended, when that was. */
    private long sinceNanos;

    /** 0 until it has one. */
    long sessionId;

    private long framesReceived;
    private long framesSent;
    private int timeoutMillis = ClientPort.FIRST_BYTES_MILLIS;
    /** Frames of this client that are not answered yet. */
    private int unanswered;
    /** The client has said all that it will say, or is gone. */
    private boolean isInputEnded;

    private boolean isOutputEnded;
    // The next three are for ConnectedClients to change.
    String ip;
    int place = -1;
    /** Whether it keeps others from its address out. */
    boolean isCounted;

    /** Whether it may speak TLS, which takes more memory. */
    boolean isSecure;

    ClientLink(ClientPort port, Conduit conduit, String ip) {
        this.port = port;
        this.conduit = conduit;
        this.ip = ip;
        this.outbox = new Outbox(conduit, port.touched());
    }

    // --- from the core -----------------------------------------------------------------------------------------------

    /** Answers the handshake; {@code scratch} is used meanwhile. */
    public void send(ConnectResponse response, JuteWriter scratch) {
        if (response.sessionId() != 0) {
            sessionId = response.sessionId();
            timeoutMillis = response.timeoutMillis();
        }
        Bytes frame = response.encode();
        scratch.reset();
        scratch.writeBuffer(frame);
        append(scratch);
        answered(scratch, false);
    }

    /** Answers a request, or tells of a watch. */
    public void send(Reply reply, JuteWriter scratch) {
        scratch.reset();
        reply.encodeFramed(scratch);
        append(scratch);
        if (reply.body() instanceof WatchEvent event) {
            port.meter().told(reply.zxid(), event, scratch.length());
        } else {
            if (reply.err() == ErrorCode.AUTH_FAILED) {
                port.meter().security.authenticationFailed();
            }
            answered(scratch, reply.err() != ErrorCode.OK);
        }
    }

    /** Reports when the client has taken everything that was sent so far. */
    public void tellWhenTaken() {
        if (phase == Phase.FRAMES) {
            LinkId asked = requiredId();
            outbox.flushThen(isTaken -> {
                if (isTaken && phase == Phase.FRAMES) {
                    port.events().add(new Event.LinkWritable(asked));
                }
            });
        }
    }

    /** Has it found out whether the client is who it says. */
    public void judge(Effect.JudgeProof proof) {
        port.proofs().judge(proof, ip);
    }

    /** No further frames are wanted for now; those already received may still be reported. */
    public void pause() {
        isPausedByCore = true;
        adjustReading();
    }

    /** Frames are wanted again. */
    public void resume() {
        isPausedByCore = false;
        admittedNanos = System.nanoTime();
        adjustReading();
    }

    @Override
    public void close(String reason) {
        long stalledMillis = outbox.stalledMillis(System.nanoTime());
        if (phase == Phase.FRAMES && stalledMillis > timeoutMillis / 2) {
            // Who reads nothing mostly says nothing either, and then its session ends first.
            port.complaints().unread(this, stalledMillis, timeoutMillis, outbox, ": " + reason);
        }
        forget();
        closeAfterFlush();
    }

    private void append(JuteWriter scratch) {
        if (phase == Phase.FRAMES) {
            framesSent++;
            port.countSent();
            outbox.keepAtMost(port.spareBytes());
            outbox.append(scratch);
        }
    }

    private void answered(JuteWriter answer, boolean isError) {
        times().answered(port.events().steppedNanos(), isError, answer.length());
        unanswered--;
        if (memory != null) {
            memory.answered();
        }
        hangUpIfDone();
    }

    private RequestTimes times() {
        times = times == null ? new RequestTimes(port.meter(), sessionId != 0 || framesReceived > 1) : times;
        return times;
    }

    /** A client that closed its sending side is sent every answer that it is owed. */
    private void hangUpIfDone() {
        if (isInputEnded && phase == Phase.FRAMES && unanswered <= 0 && !isWaitingForMemory()) {
            dropped("closed by the client");
            closeAfterFlush();
        }
    }

    /** Closes the connection of a client that takes nothing for its session timeout, or has said nothing yet for too long. */
    void closeIfStalled(long nowNanos) {
        // This is asked every second: most clients of a large number say nothing for longer, and are to need little.
        outbox.trim();
        received = received.length() == 0 ? NOTHING : received;
        if (memory != null && memory.heldBytes() == 0 && !memory.isWaiting()) {
            memory = null;
        }
        if (times != null && times.isIdle()) {
            times = null;
        }
        if (phase != Phase.CLOSING
                && framesReceived == 0
                && nowNanos - sinceNanos >= TimeUnit.MILLISECONDS.toNanos(ClientPort.FIRST_BYTES_MILLIS)) {
            port.meter().silent.increment();
            fail("sent no handshake within " + ClientPort.FIRST_BYTES_MILLIS + " ms");
        }
        long stalledMillis = outbox.stalledMillis(nowNanos);
        boolean isStalled = stalledMillis > timeoutMillis;
        if (phase == Phase.CLOSING) {
            if (isStalled || (isOutputEnded && nowNanos - sinceNanos >= LINGER_NANOS)) {
                conduit.close();
            }
        } else if (isStalled) {
            fail(port.complaints().unread(this, stalledMillis, timeoutMillis, outbox, ""));
        } else if (memory != null
                && memory.heldBytes() > 0
                && port.requestMemory().hasWaiting()) {
            if (isAdmitted
                    && !isPausedByCore
                    && nowNanos - admittedNanos > TimeUnit.MILLISECONDS.toNanos(HOLD_MILLIS)) {
                evict("its request is incomplete after " + HOLD_MILLIS + " ms, and other clients wait for memory");
            } else if (stalledMillis > HOLD_MILLIS) {
                evict("it does not read its responses, and other clients wait for memory");
            }
        }
    }

    /** The encoded responses that wait for a client that has read nothing since the previous check; otherwise 0. */
    long stalledBytes(long nowNanos) {
        return outbox.stalledMillis(nowNanos) > 0 ? outbox.backlogBytes() : 0;
    }

    /** Closes the connection to free its memory. */
    void evict(String reason) {
        port.warn(ClientWarnings.Kind.MEMORY, "Closing a connection from " + ip + ": " + reason + ".");
        fail(reason);
    }

    private boolean isWaitingForMemory() {
        return memory != null && memory.isWaiting();
    }

    /** Whether there is memory for the next frame. If not, the connection waits for {@link #granted} or is closed. */
    private boolean admit(int frameBytes, long nowNanos) {
        if (isAdmitted || isWaitingForMemory()) {
            return isAdmitted;
        }
        memory = memory == null ? port.requestMemory().open(this::granted) : memory;
        switch (memory.admit(frameBytes, received.length())) {
            case GRANTED -> {
                isAdmitted = true;
                admittedNanos = nowNanos;
            }
            case WAIT -> adjustReading();
            case REJECTED ->
                evict("too many requests wait for the " + (port.requestMemory().limitBytes() >> 10)
                        + " KB of memory that the heap allows them; raise -Xmx");
        }
        return isAdmitted;
    }

    private void granted() {
        isAdmitted = true;
        admittedNanos = System.nanoTime();
        decode();
        adjustReading();
        hangUpIfDone();
    }

    private void releaseMemory() {
        received = NOTHING;
        if (memory != null) {
            memory.close();
        }
    }

    private void adjustReading() {
        // While closing, reads go on: what the client still sends is thrown away until it hangs up.
        conduit.setReading(phase == Phase.CLOSING || !(isPausedByCore || isWaitingForMemory()));
    }

    // --- from the socket ---------------------------------------------------------------------------------------------

    /** The connection can be used, if there is room for it. */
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
            port.meter().receivedBytes.add(bytes.remaining());
            received = received == NOTHING ? new ReceiveBuffer() : received;
            received.append(bytes);
            decode();
            if (!isAdmitted && received != NOTHING) {
                received.compact(port.spareBytes());
            }
        }
    }

    private void decode() {
        if (phase == Phase.FIRST_BYTES && received.length() >= 4) {
            decodeFirst(received.peekInt());
        }
        long nowNanos = System.nanoTime();
        while (phase == Phase.FRAMES && received.length() >= 4) {
            int length = received.peekInt();
            if (length < 0 || length > port.maxFrameBytes()) {
                fail(port.complaints().badLength(this, length));
                return;
            }
            if (!admit(length, nowNanos) || received.length() < 4 + length) {
                return;
            }
            isAdmitted = false;
            received.skip(4);
            framesReceived++;
            unanswered++;
            Bytes frame = received.take(length);
            if (framesReceived == 1 && !port.admits(nowNanos, frame, ip)) {
                fail("throttled: too many session requests");
                return;
            }
            times().asked(nowNanos, frame);
            port.received(requiredId(), frame);
        }
    }

    private void decodeFirst(int first) {
        String word = FirstBytes.word(first);
        if (word != null) {
            phase = port.words().hear(word, received.view(), isInputEnded, this) ? Phase.CLOSING : phase;
            return;
        }
        String protocol = FirstBytes.foreignProtocol(first);
        if (protocol != null) {
            port.warnOfStranger(ip, protocol);
            fail("does not use the ZooKeeper protocol");
            return;
        }
        phase = Phase.FRAMES;
        id = port.nextId(this);
        port.events().add(new Event.ClientLinkUp(id, ip, port.identities(conduit)));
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
        decode();
        if (phase == Phase.FRAMES) {
            hangUpIfDone();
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
        outbox.discard();
        fail("closed by the client");
        port.left(this, id);
    }

    // --- the end -----------------------------------------------------------------------------------------------------

    /** Answers a four-letter word and hangs up. */
    void answer(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        outbox.append(bytes, 0, bytes.length);
        closeAfterFlush();
    }

    private void fail(String reason) {
        dropped(reason);
        phase = Phase.CLOSING;
        releaseMemory();
        conduit.close();
    }

    /** The core is told, if it did not close this link itself. */
    private void dropped(String reason) {
        if (forget()) {
            port.meter().drops.increment();
            port.events().add(new Event.LinkDown(requiredId(), reason));
        }
    }

    /** The core no longer knows this link; answers whether it did. */
    private boolean forget() {
        return id != null && port.remove(id);
    }

    /**
     * Sends everything that waits, then our FIN, and waits for the client's: closing with unread requests in the socket would
     * reset the connection and could destroy our last words on their way.
     */
    private void closeAfterFlush() {
        phase = Phase.CLOSING;
        releaseMemory();
        adjustReading();
        outbox.endThen(isTaken -> {
            if (isTaken && !isInputEnded) {
                isOutputEnded = true;
                sinceNanos = System.nanoTime();
                conduit.shutDownOutput();
            } else {
                conduit.close();
            }
        });
    }

    private LinkId requiredId() {
        return Objects.requireNonNull(id, "the core does not know this connection");
    }

    ConnectionLine line(boolean isOwn, Map<LinkId, ClientStats.Link> known) {
        ClientStats.Link core = id == null ? null : known.get(id);
        String address = String.valueOf(conduit.remoteAddress());
        boolean isSecure = conduit instanceof ChannelConduit netty && ClientTls.isSpokenOn(netty.channel());
        return new ConnectionLine(address, isOwn, framesReceived, framesSent, core, isSecure);
    }
}
