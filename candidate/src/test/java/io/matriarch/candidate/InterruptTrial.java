package io.matriarch.candidate;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.proxy.ClientProxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/** One blocking call of {@code victim} with one {@link InterruptPoint}, on a path of its own. */
record InterruptTrial(ElectionSession victim, ElectionSession rival, String root, InterruptPoint point) {
    /** Runs a trial before and after each request of the call, until the call ends without reaching its point. */
    static void runAll(InterruptedCall call, Path directory, boolean breaksConnection) throws Exception {
        AtomicReference<InterruptPoint> current = new AtomicReference<>();
        AtomicInteger connections = new AtomicInteger();
        try (ApacheServer server = ApacheServer.start(directory, 40_000);
                ClientProxy proxy = ClientProxy.raw(server.port(), () -> {
                    connections.incrementAndGet();
                    return new InterruptPoint.Frames(current);
                });
                ElectionSession victim = start(proxy.connectString());
                ElectionSession rival = start(server.address())) {
            for (InterruptPoint.Moment moment : InterruptPoint.Moment.values()) {
                int step = 0;
                do {
                    String root = "/" + moment + "-" + step + "-trial";
                    current.set(new InterruptPoint(root, step++, moment, breaksConnection));
                    new InterruptTrial(victim, rival, root, current.get()).run(call, server);
                    // A call that still waits for the servers ends only when the client gives up its connection.
                    assertThat(breaksConnection || connections.get() == 1)
                            .as("%s at %s ends without a reply", call, root)
                            .isTrue();
                } while (current.get().isReached());
            }
        }
    }

    private static ElectionSession start(String address) {
        return ElectionSession.builder(address)
                .sessionTimeout(Duration.ofSeconds(40))
                .clientFactory(InspectedClient::new)
                .start();
    }

    private void run(InterruptedCall call, ApacheServer server) {
        try {
            flush();
            call.run(this);
            flush();
            await("no temporary znode is left").until(() -> server.temporaryPaths(root), Set::isEmpty);
            await("no watch is left").until(() -> server.watchedPaths(root), Set::isEmpty);
        } catch (Exception | AssertionError e) {
            throw new AssertionError(call + " at " + root + ": " + e, e);
        }
    }

    /** Makes the call, and waits until the server has the requests that it has sent. Empty if it was interrupted. */
    <T> Optional<T> call(Callable<T> call) throws Exception {
        Optional<T> result = point.run(call);
        flush();
        return result;
    }

    /** As {@link #call}, and closes what the call has acquired. Returns whether there was anything. */
    boolean acquire(Callable<Optional<? extends AutoCloseable>> call) throws Exception {
        Optional<? extends AutoCloseable> acquired = call(call).orElse(Optional.empty());
        if (acquired.isPresent()) {
            acquired.get().close();
        }
        return acquired.isPresent();
    }

    private void flush() throws InterruptedException {
        victim.counter("/flush").get();
    }
}
