package io.matriarch.server.internal.host;

import io.matriarch.server.config.ClientSasl;
import io.matriarch.server.config.QuorumSasl;
import io.matriarch.server.config.ReloadableJaas;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.metrics.ServerWarnings;
import io.matriarch.wire.ServerId;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls the JAAS file for changed passwords. It uses a dedicated thread, because the file system may hang.
 *
 * <p>Adding or removing a section, or changing a Kerberos section, needs a restart. A pipe, a remote URL, a path with a property
 * reference and {@code login.config.url.N} are read only at startup.
 */
final class JaasMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(JaasMonitor.class);
    private static final int INTERVAL_MILLIS = 500;

    private JaasMonitor() {}

    /** Polls for as long as {@code loop} runs. Does nothing if the server uses no JAAS file. */
    @SuppressWarnings("FutureReturnValueIgnored") // the tasks end with the event loop
    static void monitor(ServerConfig config, ServerWarnings warnings, EventLoop loop) {
        List<ReloadableJaas<?>> files = new ArrayList<>();
        Optional.ofNullable(config.clientAccess().sasl())
                .map(ClientSasl::reloadable)
                .ifPresent(files::add);
        config.quorumSasl().map(QuorumSasl::reloadable).ifPresent(files::add);
        if (files.isEmpty()) {
            return;
        }
        ScheduledExecutorService thread =
                Executors.newSingleThreadScheduledExecutor(new DefaultThreadFactory("matriarch-jaas", true));
        for (ReloadableJaas<?> file : files) {
            warnings.register(file::failure);
            thread.scheduleWithFixedDelay(() -> poll(config.self(), file), 0, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
        }
        loop.terminationFuture().addListener(ended -> thread.shutdown());
    }

    private static void poll(ServerId self, ReloadableJaas<?> file) {
        try {
            file.poll(text -> LOG.info("server {}: {}", self, text), text -> LOG.warn("server {}: {}", self, text));
        } catch (RuntimeException e) {
            // An exception would cancel all later polls.
            LOG.warn("server {}: cannot reload {} and keeps the previous credentials", self, file, e);
        }
    }
}
