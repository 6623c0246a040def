package io.matriarch.server.client;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.peer.PeerInspection;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.RequestSize;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.harness.ensemble.Background;
import io.matriarch.harness.ensemble.Loopback;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.internal.inspection.ConnectionStatus;
import io.matriarch.server.internal.words.WordCaller;
import io.matriarch.server.internal.words.WordSource;
import io.matriarch.server.link.LinkTable;
import io.matriarch.server.link.NameLookup;
import io.matriarch.server.link.Outbox;
import io.matriarch.server.link.RecordedEvents;
import io.matriarch.server.link.Transport;
import io.matriarch.server.metrics.MeasuredServer;
import io.matriarch.server.metrics.Metrics;
import io.matriarch.server.metrics.Readings;
import io.matriarch.server.metrics.Sizes;
import io.matriarch.server.metrics.StatusSnapshot;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.client.ConnectResponse;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Response;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** The client port over real sockets, with a recorder in the core's place (CLIENT-2 and CLIENT-17, SURFACE-3.1). */
@VerifyTier
class ClientPortTest {
    @TempDir
    Path dir;

    private final Transport transport = new Transport("test-clients");
    private final NameLookup names = new NameLookup(transport.loop());
    private final RecordedEvents events = new RecordedEvents();
    private final LinkTable links = new LinkTable();
    private volatile CompletableFuture<Void> started = CompletableFuture.completedFuture(null);
    private ClientPort clients;
    private int port;

    @BeforeEach
    void openPort() {
        open(builder -> builder);
    }

    @AfterEach
    void shutDown() {
        names.shutDown();
        transport.shutDown();
        transport.awaitEnd();
    }

    /** What {@code mntr} says where nothing but the port is measured. */
    private static final class Measured implements MeasuredServer {
        private final Metrics metrics = new Metrics();

        @Override
        public Metrics metrics() {
            return metrics;
        }

        @Override
        public CompletableFuture<Readings> readings() {
            return Background.supply(() -> new Readings(Map.of(), metrics.families(), List.of(), false));
        }
    }

    private WordSource answers() {
        Measured measured = new Measured();
        return new WordSource() {
            @Override
            public CompletableFuture<Void> whenStarted() {
                return started;
            }

            @Override
            public StatusSnapshot statusSnapshot() {
                return StatusSnapshot.of(null, 0, new Sizes());
            }

            @Override
            public @Nullable PeerInspection inspection() {
                return null;
            }

            @Override
            public CompletableFuture<String> journal() {
                return Background.supply(() -> "journal\n");
            }

            @Override
            public CompletableFuture<String> standing(int clients, WordCaller caller) {
                return CompletableFuture.completedFuture(clients + " clients\n");
            }

            @Override
            public CompletableFuture<String> lead(ServerId server) {
                return CompletableFuture.completedFuture("done: " + server + "\n");
            }

            @Override
            public MeasuredServer measured() {
                return measured;
            }
        };
    }

    private void open(UnaryOperator<ServerConfig.Builder> adjust) {
        ServerConfig config = adjust.apply(ServerConfig.builder()
                        .dataDir(dir)
                        .clientAddress("127.0.0.1", 0)
                        .fourLetterWords(List.of("ruok", "stat")))
                .build();
        clients = new ClientPort(transport, events, links, Outbox::flush, config, null, answers());
        CompletableFuture<CompletableFuture<Void>> opening = new CompletableFuture<>();
        transport.loop().execute(() -> opening.complete(clients.open(names)));
        opening.join().join();
        port = clients.boundPort();
    }

    @Test
    void framesAreCutWhereverTheBytesAreSplit() throws Exception {
        try (Caller caller = new Caller(port)) {
            caller.out.write(new byte[] {0, 0, 0});
            caller.out.flush();
            caller.out.write(new byte[] {3, 7, 8});
            caller.out.flush();
            caller.out.write(new byte[] {9, 0, 0, 0, 1, 5});
            caller.out.flush();

            LinkId link = events.next(Event.ClientLinkUp.class).link();
            assertThat(nextFrame()).isEqualTo(new Event.ClientFrame(link, Bytes.wrap(new byte[] {7, 8, 9})));
            assertThat(nextFrame()).isEqualTo(new Event.ClientFrame(link, Bytes.wrap(new byte[] {5})));
            onLoop(link, client -> {
                client.send(new Reply(1, 1, 0, null), new JuteWriter());
                client.send(new Reply(2, 1, 0, null), new JuteWriter());
            });
        }
        events.next(Event.LinkDown.class);
    }

    @Test
    void frameOfJuteMaxBufferIsTakenAndOneByteMoreClosesBeforeItArrives() throws Exception {
        try (Caller caller = new Caller(port)) {
            caller.out.writeInt(ServerConfig.DEFAULT_JUTE_MAX_BUFFER);
            caller.out.write(new byte[RequestSize.HEADER_BYTES]);
            events.next(Event.ClientLinkUp.class);
            onLoop(events.next(Event.RequestArriving.class).link(), ClientLink::admit);
            caller.out.write(new byte[ServerConfig.DEFAULT_JUTE_MAX_BUFFER - RequestSize.HEADER_BYTES]);
            assertThat(events.nextSkipping(Event.RequestArriving.class, Event.ClientFrame.class)
                            .frame()
                            .length())
                    .isEqualTo(ServerConfig.DEFAULT_JUTE_MAX_BUFFER);

            caller.out.writeInt(ServerConfig.DEFAULT_JUTE_MAX_BUFFER + 1);
            caller.out.flush();
            assertThat(events.next(Event.LinkDown.class).reason()).contains("1048576 bytes", "jute.maxbuffer=1048575");
            assertThat(caller.readAll()).isEmpty();
            assertThat(((TraceEvent.Warning) events.nextTrace()).text())
                    .contains("127.0.0.1:" + caller.socket.getLocalPort(), "1048576", "1048575", "-Djute.maxbuffer");
        }
    }

    @Test
    void stmkTakesEightBytesHoweverTheyComeAndGtmkTellsThem() throws Exception {
        open(builder -> builder.fourLetterWords(List.of("stmk", "gtmk")));
        assertThat(ask("gtmk")).isEqualTo("306");
        try (Caller caller = new Caller(port)) {
            caller.out.writeBytes("stmk");
            caller.out.writeInt(-1);
            caller.out.flush();
            caller.out.writeInt(-2);
            caller.out.flush();
            assertThat(new String(caller.readAll(), StandardCharsets.US_ASCII)).isEqualTo("-2");
        }
        assertThat(ask("gtmk")).isEqualTo("-2");
    }

    @Test
    void stmkIsRefusedBeforeItsBytesComeIfItIsNotAllowed() throws Exception {
        assertThat(ask("stmk")).isEqualTo("stmk is not executed because it is not in the whitelist.\n");
    }

    @Test
    void negativeLengthCloses() throws Exception {
        try (Caller caller = new Caller(port)) {
            caller.out.writeInt(-1);
            caller.out.flush();
            events.next(Event.ClientLinkUp.class);
            assertThat(events.next(Event.LinkDown.class).reason()).startsWith("sent a frame of -1 bytes;");
            assertThat(caller.readAll()).isEmpty();
        }
    }

    @Test
    void onlyRuokWaitsForTheStart_alsoIfTheCallerHasClosedItsOutput() throws Exception {
        started = new CompletableFuture<>();
        try (Caller caller = new Caller(port)) {
            caller.out.write("ruok".getBytes(StandardCharsets.US_ASCII));
            caller.out.flush();
            caller.socket.shutdownOutput();
            assertThat(ask("stat")).contains("not currently serving");
            assertThat(caller.in.available()).isZero();

            transport.loop().execute(() -> started.complete(null));

            assertThat(caller.readAll()).asString(StandardCharsets.US_ASCII).isEqualTo("imok");
        }
    }

    @Test
    void allowedWordIsAnsweredWithoutTheCoreAndOthersAreRefused() throws Exception {
        assertThat(ask("ruok\n")).isEqualTo("imok");
        assertThat(ask("stat")).isEqualTo("This ZooKeeper instance is not currently serving requests\n");
        assertThat(ask("peer")).isEqualTo("peer is not executed because it is not in the whitelist.\n");
        assertThat(ask("jrnl")).isEqualTo("jrnl is not executed because it is not in the whitelist.\n");
        assertThat(ask("mntr")).isEqualTo("mntr is not executed because it is not in the whitelist.\n");
        assertThat(events.isEmpty()).isTrue();
    }

    @Test
    void aForeignProtocolIsNamedAndClosedWithoutTheCore() throws Exception {
        assertThat(ask("GET / HTTP/1.1\r\n\r\n")).isEmpty();
        assertThat(((TraceEvent.Warning) events.nextTrace()).text())
                .contains("127.0.0.1", "client port", "HTTP request");
        assertThat(events.isEmpty()).isTrue();
    }

    @Test
    void connectionsOfOneAddressAreBoundedAndOthersStay() throws Exception {
        open(builder -> builder.maxConnections(2, 0));
        try (Caller first = new Caller(port);
                Caller second = new Caller(port)) {
            first.ping();
            second.ping();
            events.next(Event.ClientLinkUp.class);
            nextFrame();
            events.next(Event.ClientLinkUp.class);
            nextFrame();
            try (Caller third = new Caller(port)) {
                assertThat(third.readAll()).isEmpty();
            }
            assertThat(((TraceEvent.Warning) events.nextTrace()).text())
                    .contains("refused a connection from 127.0.0.1", "maxClientCnxns=2");
            first.ping();
            nextFrame();
        }
    }

    /** Whoever goes, in whatever order: the others are still known. */
    @Test
    void connectionsAreListedUntilTheyEnd() throws Exception {
        List<Caller> callers = new ArrayList<>();
        try {
            for (int i = 0; i < 5; i++) {
                callers.add(new Caller(port));
            }
            awaitListed(callers);
            for (int leaving : new int[] {1, 3, 0, 0}) {
                callers.remove(leaving).close();
                awaitListed(callers);
            }
        } finally {
            for (Caller caller : callers) {
                caller.close();
            }
        }
    }

    private void awaitListed(List<Caller> callers) {
        List<String> expected = callers.stream()
                .map(caller -> "/127.0.0.1:" + caller.socket.getLocalPort())
                .sorted()
                .toList();
        await("connections " + expected).atMost(Duration.ofSeconds(10)).until(this::listed, expected::equals);
    }

    /** Asked on the event loop, which goes on to hear of ends between two questions. */
    private List<String> listed() {
        return CompletableFuture.supplyAsync(() -> clients.clientConnections(null), transport.loop()).join().stream()
                .map(ConnectionStatus::address)
                .sorted()
                .toList();
    }

    @Test
    void answersArriveFramedAndTheLastOneBeforeTheEnd() throws Exception {
        try (Caller caller = new Caller(port)) {
            caller.ping();
            LinkId link = events.next(Event.ClientLinkUp.class).link();
            nextFrame();
            // More requests stay unread in our socket: closing must not destroy the answer on its way.
            onLoop(link, client -> client.pause());
            caller.ping();
            onLoop(link, client -> {
                client.send(ConnectResponse.expired(true), new JuteWriter());
                client.close("expired");
            });

            byte[] answer = caller.readAll();
            assertThat(answer).hasSize(41).startsWith(0, 0, 0, 37);
        }
    }

    @Test
    void clientThatSaysNothingForTenSecondsIsHungUpOn() throws Exception {
        try (Caller silent = new Caller(port);
                Caller late = new Caller(port)) {
            begin(new Caller(port), 1000); // accepted behind the others
            long now = System.nanoTime();
            scanAt(now + TimeUnit.SECONDS.toNanos(9));
            begin(late, 1000);
            scanAt(now + TimeUnit.SECONDS.toNanos(12));
            assertThat(silent.readAll()).isEmpty();
            late.ping();
            assertThat(nextFrame()).isNotNull();
        }
    }

    private void scanAt(long nanos) throws Exception {
        transport.loop().submit(() -> clients.closeStalled(nanos)).get();
    }

    /** It sends no pings either: its session ends before its connection is found to be stalled. */
    @Test
    void clientThatTakesNoneOfItsAnswersUntilItsSessionEndsIsNamedToo() throws Exception {
        try (Caller caller = new Caller(port)) {
            LinkId link = begin(caller, 1000);
            onLoop(link, client -> {
                for (int i = 0; i < 64; i++) {
                    client.send(new Reply(1, 1, 0, new Response.Created("x".repeat(1 << 19))), new JuteWriter());
                }
                client.closeIfStalled(System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(800));
                client.close("session 0x7 expired");
            });
            assertThat(((TraceEvent.Warning) events.nextTrace()).text())
                    .contains(" has read nothing for ")
                    .contains("; closing its connection: session 0x7 expired");
        }
    }

    @Test
    void clientThatTakesNoneOfItsAnswersForItsTimeoutIsClosedAndNamed() throws Exception {
        try (Caller caller = new Caller(port)) {
            LinkId link = begin(caller, 1000);
            onLoop(link, client -> {
                for (int i = 0; i < 64; i++) {
                    client.send(new Reply(1, 1, 0, new Response.Created("x".repeat(1 << 19))), new JuteWriter());
                }
            });
            // The scan that closes the connection also reports the stall, and an earlier scan may have.
            assertThat(events.next(Event.ClientStalled.class).link()).isEqualTo(link);
            events.nextSkipping(Event.ClientStalled.class, Event.ClientEvicted.class);
            assertThat(events.next(Event.LinkDown.class).reason()).contains("session timeout 1000 ms");
            assertThat(((TraceEvent.Warning) events.nextTrace()).text())
                    .startsWith("session 0x7 at 127.0.0.1:" + caller.socket.getLocalPort() + " has read nothing for ")
                    .contains("; closing its connection");
        }
    }

    @Test
    @EnabledIf(Loopback.HAS_SEVERAL_ADDRESSES)
    void anAddressThatFillsTheMemoryForConnectionsDoesNotLockOutAnother() throws Exception {
        InetAddress other = InetAddress.getByName("127.0.0.2");
        open(builder -> builder.memory(MemoryBudget.of(32 * 20_000, 0)).maxConnections(0, 0));
        List<Socket> sockets = new ArrayList<>();
        try {
            while (isAdmitted(InetAddress.getLoopbackAddress(), sockets)) {
                assertThat(sockets).hasSizeLessThan(400);
            }
            for (int i = 0; i < 10; i++) {
                assertThat(isAdmitted(other, sockets)).as("connection %d", i).isTrue();
            }
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
    }

    /** Opens a connection and sends a frame, which the port either passes on or answers by closing the connection. */
    private boolean isAdmitted(InetAddress from, List<Socket> sockets) throws Exception {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port, from, 0);
        sockets.add(socket);
        socket.getOutputStream()
                .write(ByteBuffer.allocate(12).putInt(8).putLong(11).array());
        socket.setSoTimeout(1);
        for (int i = 0; i < 10_000 && events.isEmpty(); i++) {
            try {
                assertThat(socket.getInputStream().read()).isEqualTo(-1);
                return false;
            } catch (SocketTimeoutException stillOpen) {
                // The port has not decided yet.
            } catch (SocketException reset) {
                return false;
            }
        }
        events.next(Event.ClientLinkUp.class);
        nextFrame();
        return true;
    }

    @Test
    void aRequestThatIsNotAdmittedDoesNotDelayAnotherConnection() throws Exception {
        open(builder -> builder.memory(MemoryBudget.of(32 * 20_000, 0)));
        try (Caller stalled = new Caller(port);
                Caller other = new Caller(port)) {
            stalled.out.write(ByteBuffer.allocate(100).putInt(1_000_000).array());
            events.next(Event.ClientLinkUp.class);
            assertThat(events.next(Event.RequestArriving.class).size().frameBytes())
                    .isEqualTo(1_000_000);
            other.out.writeInt(10_000);
            other.out.write(new byte[10_000]);
            events.next(Event.ClientLinkUp.class);

            assertThat(nextFrame().frame().length()).isEqualTo(10_000);
        }
    }

    @Test
    void requestsThatWaitForMemoryAreAnsweredAfterTheClientClosesItsOutput() throws Exception {
        open(builder -> builder.memory(MemoryBudget.of(32 * 20_000, 0)));
        try (Caller caller = new Caller(port)) {
            LinkId link = begin(caller, 10_000);
            events.endCredit();
            for (int i = 0; i < 200; i++) {
                caller.ping();
            }
            caller.socket.shutdownOutput();

            for (int i = 0; i < 200; i++) {
                nextFrame();
                onLoop(link, client -> client.send(Reply.failed(0, 0, 0), new JuteWriter()));
            }

            assertThat(caller.readAll().length).isGreaterThan(200 * 20);
        }
    }

    @Test
    void refusesMoreConnectionsThanTheHeapAllows() throws Exception {
        open(builder -> builder.memory(MemoryBudget.of(4000, 0)));
        try (Caller first = new Caller(port)) {
            begin(first, 10_000);
            try (Caller second = new Caller(port)) {
                second.out.write(new byte[4]);
                assertThat(second.readAll()).isEmpty();
                assertThat(events.nextTrace().sentence()).contains("-Xmx");
                assertThat(ask("ruok")).isEqualTo("imok");
            }
        }
    }

    @Test
    void closesAClosingConnectionWhoseUnreadResponsesExceedTheirLimit() throws Exception {
        open(builder -> builder.memory(MemoryBudget.of(6 << 20, 0)));
        try (Caller caller = new Caller(port)) {
            LinkId link = begin(caller, 600_000);
            Reply reply = new Reply(1, 1, 0, new Response.SaslToken(Bytes.wrap(new byte[16 << 20])));

            onLoop(link, client -> {
                client.send(reply, new JuteWriter());
                client.close("session closed");
            });

            assertThat(events.nextTrace().sentence()).contains("session 0x7", "127.0.0.1", "unread responses", " KB");
            assertThat(caller.readAll().length).isLessThan(16 << 20);
        }
    }

    @Test
    void abortDiscardsUnsentOutputWithoutAnEvent() throws Exception {
        try (Caller caller = new Caller(port)) {
            onLoop(begin(caller, 600_000), client -> {
                client.send(
                        new Reply(1, 1, 0, new Response.SaslToken(Bytes.wrap(new byte[16 << 20]))), new JuteWriter());
                client.abort();
            });

            assertThat(caller.readAll().length).isLessThan(16 << 20);
            assertThat(events.isEmpty()).isTrue();
        }
    }

    /** Admits the next request if it is announced, and returns its frame. */
    private Event.ClientFrame nextFrame() throws InterruptedException {
        Event next = events.next(Event.class);
        if (next instanceof Event.RequestArriving request) {
            onLoop(request.link(), ClientLink::admit);
            return events.nextSkipping(Event.RequestArriving.class, Event.ClientFrame.class);
        }
        return (Event.ClientFrame) next;
    }

    /** Answers the caller's first frame with session 7. */
    private LinkId begin(Caller caller, int timeoutMillis) throws Exception {
        caller.ping();
        LinkId link = events.next(Event.ClientLinkUp.class).link();
        nextFrame();
        ConnectResponse granted = new ConnectResponse(timeoutMillis, 7, Bytes.wrap(new byte[16]), true, false);
        onLoop(link, client -> client.send(granted, new JuteWriter()));
        return link;
    }

    private void onLoop(LinkId link, java.util.function.Consumer<ClientLink> action) {
        CompletableFuture.runAsync(
                        () -> {
                            if (links.get(link) instanceof ClientLink client) {
                                action.accept(client);
                            }
                        },
                        transport.loop())
                .join();
    }

    private String ask(String word) throws IOException {
        try (Caller caller = new Caller(port)) {
            caller.out.write(word.getBytes(StandardCharsets.US_ASCII));
            caller.out.flush();
            return new String(caller.readAll(), StandardCharsets.UTF_8);
        }
    }

    private static final class Caller implements AutoCloseable {
        final Socket socket;
        final DataOutputStream out;
        final DataInputStream in;

        Caller(int port) throws IOException {
            socket = new Socket(InetAddress.getLoopbackAddress(), port);
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(10_000);
            out = new DataOutputStream(socket.getOutputStream());
            in = new DataInputStream(socket.getInputStream());
        }

        void ping() throws IOException {
            out.write(ByteBuffer.allocate(12).putInt(8).putLong(11).array());
            out.flush();
        }

        byte[] readAll() throws IOException {
            try {
                return in.readAllBytes();
            } catch (java.net.SocketException reset) {
                return new byte[0];
            }
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
