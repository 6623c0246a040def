package io.matriarch.server.client;

import io.matriarch.core.peer.PeerInspection;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.request.ClientStats;
import io.matriarch.server.config.ClientTlsSettings;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.link.ChannelConduit;
import io.matriarch.server.link.Conduit;
import io.matriarch.server.link.DirectSocket;
import io.matriarch.server.link.EventQueue;
import io.matriarch.server.link.Gate;
import io.matriarch.server.link.LinkTable;
import io.matriarch.server.link.NameLookup;
import io.matriarch.server.link.Outbox;
import io.matriarch.server.link.RepeatedWarnings;
import io.matriarch.server.link.Transport;
import io.matriarch.server.metrics.MeasuredServer;
import io.matriarch.server.metrics.Metrics;
import io.matriarch.server.sasl.ClientProofs;
import io.matriarch.server.tls.ClientTls;
import io.matriarch.server.tls.TlsContext;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.HostPort;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Where clients connect. For the core thread only. */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write or close ends the channel, which is noticed
public final class ClientPort {
    /** How long a connection may take until its first frame is complete. */
    static final int FIRST_BYTES_MILLIS = 10_000;

    private static final int STALL_SCAN_MILLIS = 1000;
    private static final int MIN_SPARE_BYTES = 1024;

    private final EventQueue events;
    private final LinkTable links;
    private final Consumer<Outbox> touched;
    private final ServerConfig config;
    private final Answers answers;
    private final WordAnswers words;
    private final ConnectedClients connections;
    private final ClientSocket clear;
    private final ClientSocket secure;
    private final @Nullable ClientTls tls;
    private final boolean isUnified;
    private long framesReceived;
    private long framesSent;

    private final ClientWarnings warnings;
    private final ClientComplaints complaints = new ClientComplaints(this);
    private final ClientMeter meter;
    private final ClientProofs proofs;
    private final HandshakeThrottle throttle;
    private final RequestMemory requestMemory;

    /** What the server tells in answer to four-letter words. */
    public interface Answers {
        /** Its state now. */
        ServerFigures figures();

        /** Its core in detail; null while there is none. */
        @Nullable
        PeerInspection inspection();

        /** The newest part of its election journal, with a line per entry; done on any thread. */
        CompletableFuture<String> journal();

        /** How it stands in its ensemble, as a line; {@code clients} is how many are connected. */
        String standing(int clients);

        /** Has {@code server} lead, and tells what became of it; done on the event loop. */
        CompletableFuture<String> lead(ServerId server);

        /** All that is measured, by those who tell it and those who measure. */
        MeasuredServer measured();
    }

    /**
     * Does not listen yet.
     *
     * @param keys for TLS; null if all clients speak clear text
     * @param answers the server's side of four-letter words
     */
    public ClientPort(
            Transport transport,
            EventQueue events,
            LinkTable links,
            Consumer<Outbox> touched,
            ServerConfig config,
            @Nullable TlsContext keys,
            Answers answers) {
        this.events = events;
        this.links = links;
        this.touched = touched;
        this.config = config;
        this.answers = answers;
        this.connections = new ConnectedClients(config);
        this.requestMemory = new RequestMemory(config.memory().requestBytes());
        this.words = new WordAnswers(config, answers, transport.loop(), this);
        this.warnings = new ClientWarnings(events);
        this.proofs = new ClientProofs(
                config.clientAccess(),
                events,
                transport.loop(),
                text -> warn(ClientWarnings.Kind.NOT_AUTHENTICATED, text));
        Metrics metrics = answers.measured().metrics();
        this.meter = new ClientMeter(metrics);
        this.throttle = new HandshakeThrottle(
                config.floods().handshakes(), config.sessionRules().hasLocal(), metrics, new Random());
        metrics.gauge("num_alive_connections", "open client connections", connections::size);
        ClientTlsSettings settings = config.clientTls().orElse(null);
        this.isUnified = settings != null && settings.isUnified();
        this.tls = settings == null || keys == null
                ? null
                : new ClientTls(
                        keys,
                        withHandshakeLimit(settings, config),
                        transport.loop(),
                        RepeatedWarnings.ofClients(events),
                        meter.security.handshakes(),
                        FIRST_BYTES_MILLIS);
        transport.atEnd(() -> connections.copy().forEach(link -> link.conduit.close()));
        int backlog = config.clientPortListenBacklog();
        this.clear = new ClientSocket(
                transport,
                events,
                "client port",
                backlog,
                channel -> accept(channel, false),
                isUnified ? null : this::accept);
        this.secure = new ClientSocket(
                transport, events, "TLS client port", backlog, channel -> accept(channel, true), null);
        transport
                .loop()
                .scheduleWithFixedDelay(
                        () -> closeStalled(System.nanoTime()),
                        STALL_SCAN_MILLIS,
                        STALL_SCAN_MILLIS,
                        TimeUnit.MILLISECONDS);
    }

    private static ClientTlsSettings withHandshakeLimit(ClientTlsSettings settings, ServerConfig config) {
        return settings.handshakes() > 0
                ? settings
                : settings.withHandshakes(config.memory().maxTlsHandshakes());
    }

    /** Listens where the configuration says; done when it does, and failing with why it cannot. */
    public CompletableFuture<Void> open(NameLookup names) {
        CompletableFuture<?>[] opening = Stream.of(
                        config.clientAddress().map(address -> clear.open(names, address)),
                        config.clientTls().map(ClientTlsSettings::address).map(address -> secure.open(names, address)))
                .flatMap(Optional::stream)
                .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(opening);
    }

    /** Listens at {@code address} instead, trying until it is bound; clients that are connected stay. */
    public void move(NameLookup names, HostPort address) {
        clear.move(names, address);
    }

    /** Accepts no more clients; the core closes those that are connected. */
    public void close() {
        clear.close();
        secure.close();
        if (tls != null) {
            tls.close();
        }
    }

    private void accept(DirectSocket socket) {
        countClear(socket.remoteAddress());
        ClientLink link = new ClientLink(this, socket, ipOf(socket.remoteAddress()));
        socket.begin(link);
        link.opened();
    }

    private void accept(Channel channel, boolean isSecure) {
        channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
        ClientLink link = new ClientLink(this, new ChannelConduit(channel), ipOf(channel.remoteAddress()));
        if (tls != null && (isSecure || isUnified)) {
            link.isSecure = true;
            tls.accepted(channel, !isSecure, new Gate.Passage() {
                @Override
                public void ready() {
                    countIfClear(channel);
                }

                @Override
                public void refused(String why) {
                    // The end of the connection tells, too.
                }
            });
        } else {
            countIfClear(channel);
        }
        channel.pipeline().addLast(link);
    }

    private void countIfClear(Channel channel) {
        if (!ClientTls.isSpokenOn(channel)) {
            countClear(channel.remoteAddress());
        }
    }

    private void countClear(SocketAddress address) {
        meter.security.connectedInClearText(!(address instanceof InetSocketAddress remote)
                || remote.getAddress().isLoopbackAddress());
    }

    /** Frames received from clients since the start. */
    public long framesReceived() {
        return framesReceived;
    }

    /** Frames sent to clients since the start. */
    public long framesSent() {
        return framesSent;
    }

    // --- for the links -----------------------------------------------------------------------------------------------

    boolean admit(ClientLink link) {
        String refusal = connections.refusal(link.ip);
        if (refusal != null) {
            meter.refusals.increment();
            warn(ClientWarnings.Kind.REFUSED, "refused a connection from " + link.ip + ": " + refusal);
            return false;
        }
        connections.add(link);
        return true;
    }

    /** Whether a connection may go on that asks for a session with this frame. */
    boolean admits(long nowNanos, Bytes handshake, String ip) {
        if (throttle.admits(nowNanos, RequestTimes.isReturning(handshake))) {
            return true;
        }
        meter.refusals.increment();
        warn(
                ClientWarnings.Kind.REFUSED,
                "refused a connection from " + ip + ": the rate limit connection_throttle_tokens is exceeded");
        return false;
    }

    void left(ClientLink link, @Nullable LinkId id) {
        if (id != null) {
            proofs.ended(id);
        }
        connections.remove(link);
    }

    /** Its client is gone or will say no more: it does not keep others from its address out. */
    void uncount(ClientLink link) {
        connections.uncount(link);
    }

    /** Closes the connections of clients that take nothing, or have said nothing yet, for too long. */
    void closeStalled(long nowNanos) {
        connections.copy().forEach(link -> link.closeIfStalled(nowNanos));
        StalledReaders.evict(connections.copy(), config.memory().stalledResponseBytes(), nowNanos);
    }

    RequestMemory requestMemory() {
        return requestMemory;
    }

    /** The unused space that each buffer of a connection may keep for reuse: less as more clients connect. */
    int spareBytes() {
        long shareBytes = requestMemory.limitBytes() / Math.max(1, connections.size());
        return (int) Math.min(Integer.MAX_VALUE, Math.max(MIN_SPARE_BYTES, shareBytes));
    }

    LinkId nextId(ClientLink link) {
        LinkId id = events.nextLinkId();
        links.add(id, link);
        return id;
    }

    boolean remove(LinkId id) {
        return links.remove(id);
    }

    EventQueue events() {
        return events;
    }

    Consumer<Outbox> touched() {
        return touched;
    }

    int maxFrameBytes() {
        return config.juteMaxBuffer();
    }

    ClientProofs proofs() {
        return proofs;
    }

    ClientMeter meter() {
        return meter;
    }

    void received(LinkId id, Bytes frame) {
        framesReceived++;
        events.add(new Event.ClientFrame(id, frame));
    }

    void countSent() {
        framesSent++;
    }

    ClientComplaints complaints() {
        return complaints;
    }

    void warnOfStranger(String ip, String protocol) {
        warn(ClientWarnings.Kind.STRANGER, "a connection from " + ip + " to the client port sent " + protocol);
    }

    void warn(ClientWarnings.Kind kind, String text) {
        warnings.warn(kind, text);
    }

    /** All connections; {@code asking} is the one on which this is asked, null if that is none of them. */
    public List<ConnectionLine> connections(@Nullable ClientLink asking) {
        Map<LinkId, ClientStats.Link> known = new HashMap<>();
        PeerInspection inspection = answers.inspection();
        if (inspection != null) {
            inspection.clients().detailed().links().forEach(each -> known.put(each.id(), each));
        }
        List<ConnectionLine> lines = new ArrayList<>(connections.size());
        connections.copy().forEach(link -> lines.add(link.line(link == asking, known)));
        return lines;
    }

    /** The port that is bound for everybody; -1 if none is. */
    public int boundPort() {
        return clear.port();
    }

    /** The port that is bound for TLS only; -1 if none is. */
    public int secureBoundPort() {
        return secure.port();
    }

    /** Who the client has proved to be by its certificate. */
    List<Id> identities(Conduit conduit) {
        return tls != null && conduit instanceof ChannelConduit netty ? tls.identities(netty.channel()) : List.of();
    }

    /** What {@code gtmk} tells. */
    public long traceMask() {
        return words.traceMask();
    }

    /** As {@code stmk} does. */
    public void keepTraceMask(long mask) {
        words.keepTraceMask(mask);
    }

    /** How many are connected. */
    int connectionCount() {
        return connections.size();
    }

    /** Answers four-letter words. */
    WordAnswers words() {
        return words;
    }

    private static String ipOf(SocketAddress address) {
        return address instanceof InetSocketAddress remote
                ? remote.getAddress().getHostAddress()
                : String.valueOf(address);
    }
}
