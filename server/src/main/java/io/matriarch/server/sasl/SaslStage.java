package io.matriarch.server.sasl;

import io.matriarch.server.link.Gate;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.quorum.AuthPacket;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.DecoderException;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import javax.security.sasl.SaslException;
import org.jspecify.annotations.Nullable;

/**
 * A Netty handler for one side of a SASL exchange. It reads packets until the exchange ends, then removes itself and forwards the remaining
 * bytes.
 */
abstract class SaslStage extends ByteToMessageDecoder {
    /** The failure reason when the other side closes the connection, which is not necessarily an error. */
    static final String HUNG_UP = "the connection closed before authentication completed";

    private static final byte[] NONE = new byte[0];

    private final Executor executor;
    private final int timeoutMillis;
    private final Gate.Passage passage;
    private @Nullable ScheduledFuture<?> alarm;
    private boolean isStepRunning;
    private boolean isOver;

    /**
     * Creates the handler.
     *
     * @param executor runs the mechanism's steps, which may block
     */
    SaslStage(Executor executor, int timeoutMillis, Gate.Passage passage) {
        this.executor = executor;
        this.timeoutMillis = timeoutMillis;
        this.passage = passage;
    }

    /** Decodes the next packet, or returns null if it is incomplete. */
    static @Nullable AuthPacket packetOf(ByteBuf in) {
        JuteReader reader = new JuteReader(Bytes.wrap(ByteBufUtil.getBytes(in)));
        AuthPacket packet = AuthPacket.tryDecode(reader);
        if (packet != null) {
            in.skipBytes(reader.position());
        }
        return packet;
    }

    static byte[] tokenOf(AuthPacket packet) {
        Bytes token = packet.token();
        return token == null ? NONE : token.toByteArray();
    }

    @SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the channel, which is handled elsewhere
    static void send(ChannelHandlerContext context, AuthPacket.Status status, byte @Nullable [] token) {
        Bytes bytes = new AuthPacket(status, token == null ? null : Bytes.wrap(token)).encode();
        context.writeAndFlush(Unpooled.wrappedBuffer(bytes.array(), bytes.offset(), bytes.length()));
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        alarm = context.executor()
                .schedule(() -> run(context, () -> timedOut(context)), timeoutMillis, TimeUnit.MILLISECONDS);
        run(context, () -> begin(context));
    }

    /** Runs a step of the mechanism on the executor, then continues with its token on the event loop. No input is decoded meanwhile. */
    final void runMechanism(ChannelHandlerContext context, MechanismStep thought, TokenCallback then) {
        isStepRunning = true;
        try {
            executor.execute(() -> {
                Outcome outcome = outcomeOf(thought);
                if (context.executor().inEventLoop()) {
                    onStepCompleted(context, outcome, then);
                } else {
                    try {
                        context.executor().execute(() -> {
                            onStepCompleted(context, outcome, then);
                            readOn(context);
                        });
                    } catch (RejectedExecutionException e) {
                        // The server has stopped and closed its connections.
                        return;
                    }
                }
            });
        } catch (RejectedExecutionException e) {
            isStepRunning = false;
            failed(context, "too many concurrent SASL exchanges");
        }
    }

    private static Outcome outcomeOf(MechanismStep thought) {
        try {
            return new Outcome(thought.take(), null);
        } catch (SaslException | MalformedException e) {
            return new Outcome(null, String.valueOf(e.getMessage()));
        }
    }

    private void onStepCompleted(ChannelHandlerContext context, Outcome outcome, TokenCallback then) {
        isStepRunning = false;
        if (isOver) {
            removed();
            return;
        }
        run(context, () -> {
            if (outcome.failure != null) {
                failed(context, outcome.failure);
            } else {
                then.take(outcome.token);
            }
        });
    }

    /** Decodes the input that arrived while the mechanism was running. */
    private void readOn(ChannelHandlerContext context) {
        if (!isOver) {
            try {
                channelRead(context, Unpooled.EMPTY_BUFFER);
            } catch (Exception e) {
                exceptionCaught(context, e);
            }
        }
    }

    /** Called when the handler has been added to the pipeline. */
    void begin(ChannelHandlerContext context) throws SaslException {}

    /** Called with all available input. */
    abstract void read(ChannelHandlerContext context, ByteBuf in) throws SaslException;

    /** Called when the exchange times out. */
    abstract void timedOut(ChannelHandlerContext context);

    /** Called when the exchange fails or the other side violates the protocol. */
    abstract void failed(ChannelHandlerContext context, String why);

    @Override
    protected final void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (!isStepRunning) {
            run(context, () -> read(context, in));
        }
    }

    @Override
    protected final void decodeLast(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        run(context, () -> {
            if (in.isReadable() && !isStepRunning) {
                read(context, in);
            }
            failed(context, HUNG_UP);
        });
    }

    @Override
    public final void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        Throwable reason = cause instanceof DecoderException && cause.getCause() != null ? cause.getCause() : cause;
        run(context, () -> failed(context, String.valueOf(reason.getMessage())));
    }

    /** Admits the connection, whether or not it is authenticated, and removes this handler. */
    final void pass(ChannelHandlerContext context) {
        if (!isOver) {
            isOver = true;
            passage.ready();
            context.pipeline().remove(this);
        }
    }

    final void refuse(String why) {
        if (!isOver) {
            isOver = true;
            passage.refused(why);
        }
    }

    @Override
    protected final void handlerRemoved0(ChannelHandlerContext context) {
        isOver = true;
        if (alarm != null) {
            alarm.cancel(false);
        }
        if (!isStepRunning) {
            removed();
        }
    }

    /** Called when the exchange has ended, regardless of its result. */
    abstract void removed();

    private void run(ChannelHandlerContext context, Step step) {
        if (isOver) {
            return;
        }
        try {
            step.take();
        } catch (SaslException | MalformedException e) {
            failed(context, String.valueOf(e.getMessage()));
        }
    }

    private interface Step {
        void take() throws SaslException;
    }

    /** A step of the mechanism that produces a token or null. */
    @FunctionalInterface
    interface MechanismStep {
        byte @Nullable [] take() throws SaslException;
    }

    /** A callback that receives the token of a completed step. */
    @FunctionalInterface
    interface TokenCallback {
        void take(byte @Nullable [] token) throws SaslException;
    }

    @SuppressWarnings("ArrayRecordComponent") // passed on once, never compared
    private record Outcome(
            byte @Nullable [] token, @Nullable String failure) {}
}
