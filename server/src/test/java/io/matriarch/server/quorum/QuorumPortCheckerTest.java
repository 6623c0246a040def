package io.matriarch.server.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.ensemble.Loopback;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.link.Listener;
import io.matriarch.server.link.NameLookup;
import io.matriarch.server.link.RecordedEvents;
import io.matriarch.server.link.Transport;
import io.matriarch.wire.election.HostPort;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** Whether a server knows before an election that nobody could connect to it. */
@VerifyTier
class QuorumPortCheckerTest {
    private static final int SOON_MILLIS = 5;
    private static final int NEVER_MILLIS = 60_000;
    private static final String FREE = "free";

    private final Transport transport = new Transport("test-port-watch");
    private final NameLookup names = new NameLookup(transport.loop(), host -> {
        throw new UnknownHostException(host);
    });
    private final BlockingQueue<String> told = new LinkedBlockingQueue<>();

    private QuorumPortChecker watch(int pauseMillis, List<HostPort> addresses) {
        QuorumPortChecker watch = new QuorumPortChecker(
                transport, names, pauseMillis, problem -> told.add(problem == null ? FREE : problem));
        watch.at(addresses);
        return watch;
    }

    @AfterEach
    void shutDown() {
        names.shutDown();
        transport.shutDown();
        transport.awaitEnd();
    }

    @Test
    void aTakenPortIsToldAtOnceAndAgainWhenItIsFree() throws Exception {
        try (ServerSocket other = taken()) {
            QuorumPortChecker watch = watch(SOON_MILLIS, List.of(new HostPort("127.0.0.1", other.getLocalPort())));
            onLoop(() -> {
                watch.begin();
                assertThat(told.poll())
                        .contains("cannot listen on quorum port 127.0.0.1:" + other.getLocalPort())
                        .contains("Address already in use")
                        .contains("free the port");
            });
        }
        assertThat(told.poll(10, TimeUnit.SECONDS)).isEqualTo(FREE);
    }

    @Test
    void aPortOnAllAddressesIsTakenByWhoeverHasOneOfThem() throws Exception {
        try (ServerSocket other = taken()) {
            QuorumPortChecker watch = watch(NEVER_MILLIS, List.of(new HostPort(Listener.ANY, other.getLocalPort())));
            onLoop(watch::begin);
            assertThat(told.poll()).contains("all addresses:" + other.getLocalPort());
        }
    }

    @Test
    @EnabledIf(Loopback.HAS_SEVERAL_ADDRESSES)
    void oneAddressOfSeveralIsEnough() throws Exception {
        try (ServerSocket other = taken()) {
            int port = other.getLocalPort();
            QuorumPortChecker watch =
                    watch(NEVER_MILLIS, List.of(new HostPort("127.0.0.1", port), new HostPort("127.0.0.2", port)));
            onLoop(watch::begin);
            assertThat(told).isEmpty();
        }
    }

    @Test
    void aNameThatIsNotKnownIsTold() throws Exception {
        QuorumPortChecker watch = watch(NEVER_MILLIS, List.of(new HostPort("nowhere.example", 2888)));
        onLoop(watch::begin);
        assertThat(told.poll(10, TimeUnit.SECONDS)).contains("host nowhere.example is not known");
    }

    /** The last moment in which it can be told before the server leads. */
    @Test
    void aPortThatWasTakenMeanwhileIsToldWhenItIsToBeListenedOn() throws Exception {
        int port;
        try (ServerSocket free = taken()) {
            port = free.getLocalPort();
        }
        QuorumPortChecker watch = watch(NEVER_MILLIS, List.of(new HostPort("127.0.0.1", port)));
        onLoop(watch::begin);
        assertThat(told).isEmpty();
        try (ServerSocket other = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            onLoop(watch::pause);
            assertThat(told.poll()).contains(":" + other.getLocalPort());
        }
    }

    /** Our own listening socket is no other program. */
    @Test
    void nothingIsTriedWhileThePortIsListenedOn() throws Exception {
        int port;
        try (ServerSocket free = taken()) {
            port = free.getLocalPort();
        }
        QuorumPortChecker watch = watch(SOON_MILLIS, List.of(new HostPort("127.0.0.1", port)));
        onLoop(watch::begin);
        onLoop(watch::pause);
        try (ServerSocket own = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            assertThat(told.poll(20 * SOON_MILLIS, TimeUnit.MILLISECONDS)).isNull();
            onLoop(watch::resume);
            assertThat(told.poll(10, TimeUnit.SECONDS)).contains(":" + own.getLocalPort());
        }
    }

    /** An interval of 0 has the same effect as a stall of the event loop that is longer than the interval. */
    @Test
    void theServersOwnClosingSocketIsNotReported() throws Exception {
        int port = FreePorts.next();
        QuorumPortChecker watch = watch(0, List.of(new HostPort("127.0.0.1", port)));
        CompletableFuture<Listener> own = new CompletableFuture<>();
        CountDownLatch due = new CountDownLatch(1);
        ChannelInitializer<Channel> stopsListening = new ChannelInitializer<>() {
            @Override
            @SuppressWarnings("FutureReturnValueIgnored") // the latch reports the result
            protected void initChannel(Channel channel) {
                own.join().close();
                watch.resume();
                transport.loop().schedule(due::countDown, 0, TimeUnit.MILLISECONDS);
            }
        };
        Listener.Spec spec = new Listener.Spec("quorum port", "127.0.0.1", port, -1, 1, 0);
        own.complete(
                new Listener(transport, names, new RecordedEvents(), spec, stopsListening, new Listener.Outcome() {}));
        onLoop(own.join()::open);
        onLoop(() -> {}); // the bind is a task of its own

        new Socket(InetAddress.getLoopbackAddress(), port).close();

        assertThat(due.await(10, TimeUnit.SECONDS)).isTrue();
        assertThat(told).isEmpty();
    }

    private static ServerSocket taken() throws IOException {
        return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }

    private void onLoop(Runnable action) {
        CompletableFuture.runAsync(action, transport.loop()).join();
    }
}
