package io.matriarch.server.link;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * Orders each bind after the release of the ports that this server has closed. Core thread only.
 *
 * <p>The JDK keeps a closed socket open until its selector has run again, even though Netty's close future is already complete. A bind in
 * between would fail with "Address already in use", as if another program had the port.
 */
public final class ClosingPorts {
    private final EventLoop loop;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private int closing;

    ClosingPorts(EventLoop loop) {
        this.loop = loop;
    }

    /** Closes a listening socket. If its bind is still pending, the bind fails. */
    @SuppressWarnings("FutureReturnValueIgnored") // the channel is closed even if close fails
    void close(Channel channel) {
        channel.close();
        if (!loop.isShuttingDown()) {
            closing++;
            // Each iteration of the loop selects, collects the due timers, and then runs tasks. A timer that a task
            // sets therefore fires after the next select.
            loop.execute(() -> loop.schedule(this::released, 0, TimeUnit.NANOSECONDS));
        }
    }

    /** Runs {@code bind} once no closed socket holds its port, which is usually before this method returns. */
    public void afterRelease(Runnable bind) {
        if (closing == 0) {
            bind.run();
        } else {
            waiting.add(bind);
        }
    }

    private void released() {
        closing--;
        while (closing == 0 && !waiting.isEmpty()) {
            waiting.remove().run();
        }
    }
}
