package io.matriarch.server.link;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.ensemble.Loopback;
import io.matriarch.junit.VerifyTier;
import io.matriarch.wire.election.HostPort;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;

/** Connections and listeners use a member's last known address, and follow it to a new one (ELECTION-1.7). */
@Timeout(30)
@VerifyTier
class LastKnownAddressTest {
    private static final String HOST = "member.example";
    private static final String OLD = "127.0.0.1";
    private static final String NEW = "127.0.0.2";

    private final Transport transport = new Transport("test-addresses");
    private final ScriptedNames dns = new ScriptedNames();
    private final NameLookup names = new NameLookup(transport.loop(), dns);
    private final RecordedEvents events = new RecordedEvents();
    /** A test times out before an attempt does. */
    private final Dialler dialler = new Dialler(transport, names, 60_000);

    @BeforeEach
    void addMember() {
        dns.set(HOST, OLD);
        onLoop(() -> names.setMembers(List.of(HOST), events::trace));
        await().until(() -> known(HOST).equals(OLD));
    }

    @AfterEach
    void shutDown() {
        dns.resume();
        names.shutDown();
        transport.shutDown();
        transport.awaitEnd();
    }

    @Test
    void withdrawnRecord_isLoggedAndTheAddressIsKept() throws Exception {
        dns.set(HOST);
        onLoop(() -> names.refresh(HOST));
        assertThat(events.nextTrace().toString()).contains("cannot resolve", HOST, OLD);
        try (ServerSocket member = listen(OLD, 0)) {
            assertThat(remoteHost(dial(member.getLocalPort()).get())).isEqualTo(OLD);
        }
    }

    @Test
    void silentDns_delaysNoConnectionAndOccupiesOneThread() throws Exception {
        dns.silence();
        try (ServerSocket member = listen(OLD, 0)) {
            for (int i = 0; i < 20; i++) {
                assertThat(remoteHost(dial(member.getLocalPort()).get())).isEqualTo(OLD);
            }
        }
        await().until(() -> dns.blocked() > 0);
        assertThat(dns.blocked()).isOne();
    }

    @Test
    void newMember_isBeingResolvedUntilItsFirstLookupEnds() throws Exception {
        dns.silence();
        onLoop(() -> names.refresh(HOST));
        assertThat(isResolvingNewMember()).isFalse();

        onLoop(() -> names.setMembers(List.of(HOST, "unknown.example"), events::trace));
        assertThat(isResolvingNewMember()).isTrue();

        dns.resume();
        await().until(() -> !isResolvingNewMember());
    }

    private boolean isResolvingNewMember() throws Exception {
        return transport.loop().submit(names::isResolvingNewMember).get();
    }

    @Test
    void callersBeyondTheLimit_stillReceiveAKnownAddress() {
        dns.silence();
        BlockingQueue<String> member = new LinkedBlockingQueue<>();
        BlockingQueue<String> stranger = new LinkedBlockingQueue<>();
        for (int i = 0; i < 300; i++) {
            resolve(HOST, member);
            resolve("stranger.example", stranger);
        }
        assertThat(member).hasSize(300).containsOnly("found " + OLD);
        assertThat(stranger).isNotEmpty().allMatch(answer -> answer.contains("too many lookups"));
    }

    @Test
    void onlyCurrentMembers_areKept() throws Exception {
        BlockingQueue<String> answers = new LinkedBlockingQueue<>();
        dns.set("stranger.example", NEW);
        resolve("stranger.example", answers);
        assertThat(answers.take()).isEqualTo("found " + NEW);
        assertThat(known("stranger.example")).isEmpty();

        dns.set("added.example", NEW);
        onLoop(() -> names.setMembers(List.of("added.example"), events::trace));
        assertThat(known(HOST)).isEmpty();
        await().until(() -> known("added.example").equals(NEW));
    }

    @Test
    void newAddress_isFoundWithoutAConnection() throws Exception {
        dns.set(HOST, NEW);
        assertThat(events.nextTrace().toString()).contains(HOST, OLD, NEW);
        assertThat(known(HOST)).isEqualTo(NEW);
    }

    @Test
    void rotatedRecords_areNotAMove() {
        BlockingQueue<String> answers = new LinkedBlockingQueue<>();
        dns.silence();
        dns.set(HOST, NEW, OLD);
        resolve(HOST, answers);
        dns.resume();
        await().until(() -> known(HOST).equals(NEW));
        assertThat(answers).containsExactly("found " + OLD);
        assertThat(events.hasTraces()).isFalse();
    }

    @Test
    @EnabledIf(Loopback.HAS_SEVERAL_ADDRESSES)
    void attemptAtASilentAddress_followsALaterMove() throws Exception {
        try (SilentPort old = new SilentPort();
                ServerSocket member = listen(NEW, old.port())) {
            dns.set(HOST);
            CompletableFuture<Channel> connection = dial(member.getLocalPort());
            assertThat(events.nextTrace().toString()).contains("cannot resolve");
            dns.set(HOST, NEW);
            assertThat(remoteHost(connection.get())).isEqualTo(NEW);
        }
    }

    @Test
    void connectionToAnOutdatedAddress_isClosed() throws Exception {
        try (ServerSocket successor = listen(OLD, 0)) {
            dns.silence();
            dns.set(HOST, NEW);
            Channel connection = dial(successor.getLocalPort()).get();
            dns.resume();
            connection.closeFuture().get();
        }
    }

    @Test
    @EnabledIf(Loopback.HAS_SEVERAL_ADDRESSES)
    void listener_bindsWithoutDnsAndFollowsAMove() throws Exception {
        BlockingQueue<String> bound = new LinkedBlockingQueue<>();
        int port = FreePorts.next();
        Listener listener = new Listener(
                transport,
                names,
                events,
                new Listener.Spec("quorum port", HOST, port, -1, 0, 1),
                new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {}
                },
                new Listener.Outcome() {
                    @Override
                    public void bound(InetSocketAddress address) {
                        bound.add(address.getAddress().getHostAddress());
                    }
                });
        dns.silence();
        onLoop(listener::open);
        assertThat(bound.take()).isEqualTo(OLD);
        dns.set(HOST, NEW);
        dns.resume();
        assertThat(bound.take()).isEqualTo(NEW);
        new Socket(NEW, port).close();
    }

    private static ServerSocket listen(String address, int port) throws IOException {
        return new ServerSocket(port, 50, InetAddress.getByName(address));
    }

    private static String remoteHost(Channel channel) {
        return ((InetSocketAddress) channel.remoteAddress()).getAddress().getHostAddress();
    }

    private String known(String host) {
        Supplier<InetAddress> query = () -> names.knownAddress(host);
        InetAddress address =
                CompletableFuture.supplyAsync(query, transport.loop()).join();
        return address == null ? "" : address.getHostAddress();
    }

    private void resolve(String host, BlockingQueue<String> answers) {
        onLoop(() -> names.resolve(host, new NameLookup.Answer() {
            @Override
            public void found(InetAddress address) {
                answers.add("found " + address.getHostAddress());
            }

            @Override
            public void failed(String why) {
                answers.add(why);
            }

            @Override
            public void moved(InetAddress address) {
                answers.add("moved " + address.getHostAddress());
            }
        }));
    }

    private CompletableFuture<Channel> dial(int port) {
        CompletableFuture<Channel> connection = new CompletableFuture<>();
        onLoop(() -> dialler.dial(List.of(new HostPort(HOST, port)), new Dialler.Outcome() {
            @Override
            public void connected(Channel channel, HostPort address) {
                connection.complete(channel);
            }

            @Override
            public void failed(String why, boolean isRefused) {
                connection.completeExceptionally(new IOException(why));
            }
        }));
        return connection;
    }

    private void onLoop(Runnable action) {
        CompletableFuture.runAsync(action, transport.loop()).join();
    }
}
