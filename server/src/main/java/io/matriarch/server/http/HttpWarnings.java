package io.matriarch.server.http;

import io.matriarch.core.port.LogLimiter;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.server.link.Periodic;
import io.matriarch.server.link.PortProtocols;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The rate-limited log of the HTTP ports, which open before the server has its own. HTTP thread only. */
final class HttpWarnings implements PortProtocols.Log {
    private static final Logger LOG = LoggerFactory.getLogger(HttpServer.class);
    private static final Duration TICK = Duration.ofSeconds(5);

    private final LogLimiter limiter = new LogLimiter();
    private final EventLoop loop;
    private boolean isTicking;

    HttpWarnings(EventLoop loop) {
        this.loop = loop;
    }

    @Override
    public void traceLimited(Object kind, Object subject, TraceEvent event) {
        limiter.log(nowMillis(), LogLimiter.Limit.RETRIES, kind, subject, () -> event, HttpWarnings::log);
        if (!isTicking && limiter.hasSuppressed()) {
            isTicking = true;
            Periodic.run(loop, TICK, () -> limiter.tick(nowMillis(), HttpWarnings::log));
        }
    }

    private static void log(TraceEvent event) {
        LOG.warn("{}", event.sentence());
    }

    private static long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
