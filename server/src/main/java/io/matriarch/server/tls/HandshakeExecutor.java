package io.matriarch.server.tls;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Runs the expensive steps of one client's handshake off the event loop, and skips them if the client has already disconnected. Clients
 * that time out reconnect. When thousands do so, work for closed connections would make the remaining clients time out too.
 *
 * <p>A client that has closed its output may still have sent a complete handshake. That is known only when no step is in flight.
 */
final class HandshakeExecutor implements Executor {
    private final Channel channel;
    private final Executor threads;
    private volatile boolean hasInputEnded;
    /** Whether the first step has run. Before that, the client cannot have sent its final handshake message. */
    private volatile boolean isAnswered;
    /** The number of steps in flight. Accessed only on the event loop, like the methods below. */
    private int inFlight;

    HandshakeExecutor(Channel channel, Executor threads) {
        this.channel = channel;
        this.threads = threads;
    }

    @Override
    public void execute(Runnable step) {
        inFlight++;
        threads.execute(() -> {
            if (isAnswered || !hasInputEnded) {
                isAnswered = true;
                step.run();
            }
            try {
                channel.eventLoop().execute(this::ended);
            } catch (RejectedExecutionException e) {
                // The server has stopped and closed its connections.
                return;
            }
        });
    }

    /** Called when the client has closed its output. */
    void inputEnded() {
        hasInputEnded = true;
        closeIfAbandoned();
    }

    private void ended() {
        inFlight--;
        closeIfAbandoned();
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the result of closing the connection does not matter
    private void closeIfAbandoned() {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        if (hasInputEnded
                && inFlight == 0
                && tls != null
                && !tls.handshakeFuture().isDone()) {
            channel.close();
        }
    }
}
