package io.matriarch.server.http;

import io.netty.channel.Channel;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Closes a connection whose request is too slow. The head must arrive within one period, and so must each {@link #STEP_BYTES} of
 * the body. Unlike an idle timeout, single bytes do not extend it. Runs on the HTTP thread.
 */
@SuppressWarnings("FutureReturnValueIgnored") // nothing depends on the result of closing
final class HttpDeadline {
    static final int STEP_BYTES = 16 << 10;

    private final Channel channel;
    private final int periodMillis;
    private final BooleanSupplier isClientsTurn;
    private @Nullable Future<?> timer;
    private long bodyBytes;

    /** @param isClientsTurn whether the server is waiting for a part of a request; if not, another period starts */
    HttpDeadline(Channel channel, int periodMillis, BooleanSupplier isClientsTurn) {
        this.channel = channel;
        this.periodMillis = periodMillis;
        this.isClientsTurn = isClientsTurn;
        channel.closeFuture().addListener(closed -> cancel());
    }

    /** Starts a full period, unless the connection is closed. */
    void restart() {
        cancel();
        bodyBytes = 0;
        if (channel.isOpen()) {
            timer = channel.eventLoop().schedule(this::elapsed, periodMillis, TimeUnit.MILLISECONDS);
        }
    }

    void bodyReceived(int bytes) {
        bodyBytes += bytes;
        if (bodyBytes >= STEP_BYTES) {
            restart();
        }
    }

    private void cancel() {
        if (timer != null) {
            timer.cancel(false);
        }
    }

    private void elapsed() {
        if (isClientsTurn.getAsBoolean()) {
            channel.close();
        } else {
            restart();
        }
    }
}
