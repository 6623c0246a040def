package io.matriarch.server.client;

import io.matriarch.core.database.HeapLedger;
import io.matriarch.core.database.Overload;
import io.matriarch.core.peer.PeerInspection;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.request.ClientStats;
import io.matriarch.core.session.SessionPasswords;
import io.matriarch.server.config.CertificateKeys;
import io.matriarch.server.config.ClientTlsSettings;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.internal.inspection.CallerAccess;
import io.matriarch.server.internal.inspection.ConnectionStatus;
import io.matriarch.server.internal.inspection.VisibleEntries;
import io.matriarch.server.internal.words.FourLetterWordHandler;
import io.matriarch.server.internal.words.FourLetterWords;
import io.matriarch.server.internal.words.WordCaller;
import io.matriarch.server.internal.words.WordSource;
import io.matriarch.server.link.ChannelConduit;
import io.matriarch.server.link.Conduit;
import io.matriarch.server.link.DirectSocket;
import io.matriarch.server.link.EventQueue;
import io.matriarch.server.link.Gate;
import io.matriarch.server.link.LinkTable;
import io.matriarch.server.link.NameLookup;
import io.matriarch.server.link.Outbox;
import io.matriarch.server.link.PeerCertificate;
import io.matriarch.server.link.Periodic;
import io.matriarch.server.link.PortProtocols;
import io.matriarch.server.link.RepeatedWarnings;
import io.matriarch.server.link.Transport;
import io.matriarch.server.metrics.ClientMetrics;
import io.matriarch.server.metrics.Metrics;
import io.matriarch.server.sasl.ClientProofs;
import io.matriarch.server.tls.ClientCertificates;
import io.matriarch.server.tls.ClientTls;
import io.matriarch.server.tls.TlsContext;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.election.HostPort;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Accepts and manages client connections. Core thread only. */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write or close closes the channel, which is handled
public final class ClientPort {
    private static final int STALL_SCAN_MILLIS = 1000;
    private static final int MIN_SPARE_BYTES = 128;

    /** One TLS record. Everything that is read is also decrypted, even if the connection must then wait for memory. */
    private static final int MAX_TLS_READ_BYTES = 16 * 1024;

    private final EventQueue events;
    private final LinkTable links;
    private final Consumer<Outbox> touched;
    private final ServerConfig config;
    private final WordSource answers;
    private final FourLetterWordHandler words;
    private final ConnectedClients connections;
    private final ClientSocket clear;
    private final ClientSocket secure;
    private final PortProtocols clearProtocols;
    private final PortProtocols secureProtocols;
    private final Transport transport;
    private @Nullable ClientSocket console;
    private final @Nullable ClientTls tls;
    private final ClientCertificates certificates = new ClientCertificates(TlsContext.expiryNotice());
    private final boolean isUnified;
    private final boolean keepsEmptySubject;

    private final ClientMetrics metrics;
    private final ClientProofs proofs;
    private final HandshakeThrottle throttle;
    private final RequestReader.ReadAhead readAhead = new RequestReader.ReadAhead(this::bufferBytes);
    private final LoadProfiler profiler;
    private final Executor nextTurn;
    private final ClosingOutput closingOutput = new ClosingOutput(this::ledger);

    /** The ledger of an empty server until the core has started, and then the core's. */
    private HeapLedger ledger;

    private boolean hasCoreLedger;

    /** The kinds of warnings, each of which has its own rate limit. */
    enum Problem {
        REFUSED,
        TOO_LARGE
    }

    /**
     * Creates the port without listening.
     *
     * @param keys the TLS keys, or null if all clients use plaintext
     * @param answers supplies the responses to four-letter words
     */
    public ClientPort(
            Transport transport,
            EventQueue events,
            LinkTable links,
            Consumer<Outbox> touched,
            ServerConfig config,
            @Nullable TlsContext keys,
            WordSource answers) {
        this.transport = transport;
        this.events = events;
        this.links = links;
        this.touched = touched;
        this.config = config;
        this.answers = answers;
        this.clearProtocols = new PortProtocols("client port", PortProtocols.Service.CLIENTS, events::traceLimited);
        this.secureProtocols =
                new PortProtocols("TLS client port", PortProtocols.Service.CLIENTS, events::traceLimited);
        this.ledger = new HeapLedger(config.memory(), () -> 0);
        this.connections = new ConnectedClients(config, this::ledger);
        this.words = new FourLetterWordHandler(config, answers, transport.loop());
        this.profiler = new LoadProfiler(connections, answers::inspection, transport.loop());

        this.nextTurn = events::nextTurn;
        this.proofs = new ClientProofs(
                config.clientAccess(),
                config.refusesSaslPasswords(),
                events,
                transport.loop(),
                RepeatedWarnings.ofClients(events)::warn);
        Metrics registry = answers.measured().metrics();
        this.metrics = new ClientMetrics(registry);
        this.throttle = new HandshakeThrottle(
                config.floods().handshakes(), config.sessionRules().hasLocal(), registry, new Random());
        registry.gauge("num_alive_connections", "open client connections", connections::size);
        ClientTlsSettings settings = config.clientTls().orElse(null);
        this.isUnified = settings != null && settings.isUnified();
        this.keepsEmptySubject = config.get(CertificateKeys.EMPTY_IDENTITY);
        this.tls = settings == null || keys == null
                ? null
                : new ClientTls(
                        keys,
                        withHandshakeLimit(settings, config),
                        transport.loop(),
                        RepeatedWarnings.ofClients(events),
                        metrics.security.handshakes(),
                        config.floods().sessionlessTimeoutMillis());
        if (tls != null) {
            certificates.measureIn(registry);
        }
        transport.atEnd(() -> connections.copy().forEach(link -> link.conduit.close()));
        int backlog = config.clientPortListenBacklog();
        this.clear = new ClientSocket(
                transport,
                events,
                "client port",
                backlog,
                channel -> accept(channel, false),
                isUnified ? null : this::accept);
        this.secure =
                new ClientSocket(transport, events, "TLS client port", backlog, channel -> accept(channel, true), null);
        Periodic.run(transport.loop(), Duration.ofMillis(STALL_SCAN_MILLIS), () -> closeStalled(System.nanoTime()));
    }

    private static ClientTlsSettings withHandshakeLimit(ClientTlsSettings settings, ServerConfig config) {
        return settings.handshakes() > 0
                ? settings
                : settings.withHandshakes(
                        ClientTls.maxHandshakes(config.memory().heapBytes()));
    }

    /** Listens on the configured addresses. The future completes when they are bound, or fails with the reason. */
    public CompletableFuture<Void> open(NameLookup names) {
        CompletableFuture<?>[] opening = Stream.of(
                        config.clientAddress().map(address -> clear.open(names, address)),
                        config.clientTls().map(ClientTlsSettings::address).map(address -> secure.open(names, address)))
                .flatMap(Optional::stream)
                .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(opening);
    }

    private SessionPasswords sessionPasswords() {
        return Objects.requireNonNull(answers.inspection()).passwords();
    }

    /** Opens a loopback port that admits only the holders of {@code tickets}, and returns its number. */
    public CompletableFuture<Integer> openForConsole(NameLookup names, ConsoleTickets tickets) {
        Consumer<Channel> accepted = channel -> {
            ClientLink link =
                    new ClientLink(this, clearProtocols, new ChannelConduit(channel), ipOf(channel.remoteAddress()));
            channel.pipeline().addLast(tickets.checker(this::sessionPasswords, ticket -> link.ticket = ticket), link);
        };
        console = new ClientSocket(
                transport, events, "private port of the console", config.clientPortListenBacklog(), accepted, null);
        return console.open(names, new HostPort("127.0.0.1", 0));
    }

    /** Moves the port to {@code address}, retrying until it is bound. Existing connections stay open. */
    public void move(NameLookup names, HostPort address) {
        clear.move(names, address);
    }

    /** Moves the TLS port to {@code address}, or opens it there. The server must have keys for clients. */
    public void moveSecure(NameLookup names, HostPort address) {
        secure.move(names, address);
    }

    /** Closes the TLS port or the plaintext port for good, with its connections. */
    public void remove(boolean isSecure) {
        (isSecure ? secure : clear).remove();
        connections.copy().stream()
                .filter(link -> link.isSecure == isSecure && link.ticket == null && !(isSecure && isUnified))
                .forEach(link -> link.conduit.close());
    }

    /** Stops accepting clients. The core closes the existing connections. */
    public void close() {
        clear.close();
        secure.close();
        if (console != null) {
            console.close();
        }
        if (tls != null) {
            tls.close();
        }
    }

    private void accept(DirectSocket socket) {
        countClear(socket.remoteAddress());
        ClientLink link = new ClientLink(this, clearProtocols, socket, ipOf(socket.remoteAddress()));
        socket.begin(link);
        link.opened();
    }

    private void accept(Channel channel, boolean isSecure) {
        channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
        PortProtocols protocols = isSecure ? secureProtocols : clearProtocols;
        ClientLink link = new ClientLink(this, protocols, new ChannelConduit(channel), ipOf(channel.remoteAddress()));
        if (isSecure) {
            protocols.checkBeforeTls(channel);
        }
        if (tls != null && (isSecure || isUnified)) {
            link.isSecure = true;
            channel.config().setRecvByteBufAllocator(new AdaptiveRecvByteBufAllocator(64, 2048, MAX_TLS_READ_BYTES));
            tls.accepted(channel, !isSecure, new Gate.Passage() {
                @Override
                public void ready() {
                    connections.negotiated(link, ClientTls.isSpokenOn(channel));
                    countIfClear(channel);
                }

                @Override
                public void refused(String why) {
                    // The link handles this when the channel closes.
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
        metrics.security.connectedInClearText(!(address instanceof InetSocketAddress remote)
                || remote.getAddress().isLoopbackAddress());
    }

    // --- for the links -----------------------------------------------------------------------------------------------

    boolean admit(ClientLink link) {
        String refusal = connections.refusal(link.ip);
        if (refusal != null) {
            reportRefusal(link, refusal);
            return false;
        }
        ClientLink displaced = connections.add(link);
        profiler.opened(link);
        if (displaced != null) {
            reportNoMemory(displaced);
            displaced.abort();
        }
        return true;
    }

    /** Returns whether a connection that does not send a four-letter word may stay. */
    boolean admitSession(ClientLink link) {
        boolean isAdmitted = connections.admitSession(link);
        if (!isAdmitted) {
            reportNoMemory(link);
        }
        return isAdmitted;
    }

    private void reportNoMemory(ClientLink link) {
        metrics.refusals.increment();
        report(
                Overload.CONNECTIONS_FULL,
                link.ip.hashCode(),
                "refused a connection from " + link.ip + ": " + connections.memoryRefusal());
    }

    private void reportRefusal(ClientLink link, String reason) {
        metrics.refusals.increment();
        warn(Problem.REFUSED, link.ip, "refused a connection from " + link.ip + ": " + reason);
    }

    /** Returns whether the connection throttle admits this handshake. */
    boolean admits(long nowNanos, Bytes handshake, String ip) {
        if (throttle.admits(nowNanos, RequestTimes.isReturning(handshake))) {
            return true;
        }
        metrics.refusals.increment();
        warn(
                Problem.REFUSED,
                ip,
                "refused a connection from " + ip + ": the rate limit connection_throttle_tokens is exceeded");
        return false;
    }

    void left(ClientLink link, @Nullable LinkId id) {
        if (id != null) {
            proofs.ended(id);
        }
        profiler.closed(link);
        connections.remove(link);
    }

    /** Stops counting a closed or half-closed connection toward maxClientCnxns. */
    void uncount(ClientLink link) {
        connections.uncount(link);
    }

    /** Closes connections that have stopped reading, have sent no handshake in time, or rely on a password that was removed. */
    void closeStalled(long nowNanos) {
        for (ClientLink link : connections.copy()) {
            link.closeIfStalled(nowNanos);
            link.closeIfPasswordWithdrawn();
        }
        closingOutput.enforce(nowNanos);
    }

    private HeapLedger ledger() {
        PeerInspection inspection = hasCoreLedger ? null : answers.inspection();
        if (inspection != null) {
            ledger = inspection.memory().ledger();
            hasCoreLedger = true;
        }
        return ledger;
    }

    ClosingOutput closingOutput() {
        return closingOutput;
    }

    RequestReader.ReadAhead readAhead() {
        return readAhead;
    }

    /** The limit of the input that all connections have read ahead, and also of their spare output buffers. */
    private long bufferBytes() {
        return ledger().limitBytes(HeapLedger.Buffer.REQUESTS) / 16;
    }

    /** The unused space that the output buffer of a connection may keep for reuse: less as more clients connect. */
    int spareBytes() {
        long shareBytes = bufferBytes() / Math.max(1, connections.size());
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

    /** Returns how long a new connection may take to send its first complete frame. */
    int sessionlessTimeoutMillis() {
        return config.floods().sessionlessTimeoutMillis();
    }

    ClientProofs proofs() {
        return proofs;
    }

    ClientCertificates certificates() {
        return certificates;
    }

    ClientMetrics metrics() {
        return metrics;
    }

    void received(LinkId id, Bytes frame) {
        events.add(new Event.ClientFrame(id, frame));
    }

    Executor nextTurn() {
        return nextTurn;
    }

    /** Counts and logs an overload that concerns the session or the address {@code subject}. */
    void report(Overload cause, long subject, String text) {
        ledger().overload()
                .add(
                        cause,
                        subject,
                        System.currentTimeMillis(),
                        trace -> events.trace(((Effect.Trace) trace).event()),
                        () -> text);
    }

    void warn(Problem kind, String ip, String text) {
        events.traceLimited(kind, ip, new TraceEvent.Warning(TraceEvent.Topic.SESSION, text));
    }

    /** Lists all connections. {@code caller} is the connection that requested the list, or null. */
    public List<ConnectionStatus> clientConnections(@Nullable ClientLink caller) {
        Map<LinkId, ClientStats.Link> known = new HashMap<>();
        PeerInspection inspection = answers.inspection();
        if (inspection != null) {
            inspection.clients().detailed().links().forEach(each -> known.put(each.id(), each));
        }
        List<ConnectionStatus> lines = new ArrayList<>(connections.size());
        connections.copy().forEach(link -> lines.add(link.status(link == caller, known)));
        return lines;
    }

    /** Returns the bound client port, or -1 if there is none. */
    public int boundPort() {
        return clear.port();
    }

    /** Returns the bound TLS-only port, or -1 if there is none. */
    public int secureBoundPort() {
        return secure.port();
    }

    /** Closes {@code percentage} percent of the connections, but not their sessions, and returns their number. */
    public CompletableFuture<Integer> shed(int percentage) {
        return ConnectionShedder.shed(connections.copy(), percentage, nextTurn);
    }

    /** Returns the identities from the client's TLS certificate. */
    List<Id> identities(Conduit conduit) {
        return tls != null && conduit instanceof ChannelConduit netty
                ? tls.identities(netty.channel(), keepsEmptySubject)
                : List.of();
    }

    /** Returns the trace mask, as {@code gtmk} does. */
    public long traceMask() {
        return words.traceMask();
    }

    /** Sets the trace mask, as {@code stmk} does. */
    public void keepTraceMask(long mask) {
        words.setTraceMask(mask);
    }

    /** Handles a four-letter word if it is complete, and returns whether it was. */
    boolean tryHandleWord(String word, Bytes received, boolean isInputEnded, ClientLink link) {
        return words.tryHandle(word, received, isInputEnded, caller(word, link, () -> accessOf(link), link::answer));
    }

    private CallerAccess accessOf(@Nullable ClientLink link) {
        if (!CallerAccess.isolates(config)) {
            return CallerAccess.unrestricted(config);
        }
        X509Certificate certificate = link == null ? null : link.certificate();
        List<Id> identities = new ArrayList<>();
        if (link != null) {
            identities.add(new Id("ip", link.ip));
            identities.addAll(certificate == null ? List.of() : identities(link.conduit));
        }
        return new CallerAccess(
                config,
                answers.isolationPolicy(),
                link == null ? "" : link.ip,
                identities,
                PeerCertificate.issuedSeconds(certificate));
    }

    /**
     * Runs a four-letter word without arguments for a caller in this process. The whitelist applies as to an operator. The caller is
     * anonymous, but gets the {@linkplain FourLetterWords#listsClients lists of clients} in full, and must decide who may see them.
     */
    public CompletableFuture<String> answerWord(String word) {
        CompletableFuture<String> response = new CompletableFuture<>();
        words.tryHandle(
                word,
                Bytes.utf8(word),
                true,
                caller(
                        word,
                        null,
                        () -> FourLetterWords.listsClients(word) ? CallerAccess.unrestricted(config) : accessOf(null),
                        text -> response.complete(text.asUtf8())));
        return response;
    }

    private WordCaller caller(
            String word, @Nullable ClientLink link, Supplier<CallerAccess> access, Consumer<Bytes> response) {
        return new WordCaller() {
            @Override
            public CallerAccess access() {
                return access.get();
            }

            @Override
            public SocketAddress remoteAddress() {
                return link == null ? new InetSocketAddress(0) : link.conduit.remoteAddress();
            }

            @Override
            public List<Id> identities() {
                return link == null ? List.of() : ClientPort.this.identities(link.conduit);
            }

            @Override
            public boolean isOperator() {
                // Without isolation, the built-in console shows the load to each of its users, so the whitelist
                // decides.
                return link == null
                        ? !word.equals(FourLetterWords.BUSY) || CallerAccess.isolates(config)
                        : access().isOperator(identities());
            }

            @Override
            public List<String> clientWarnings() {
                return isStranger()
                        ? certificates.warningsWithoutNames(Instant.now())
                        : certificates.warnings(Instant.now(), access()::mayNameCertificate);
            }

            /** Whether the caller may learn of no other client. With isolation, its role decides instead. */
            private boolean isStranger() {
                return link != null
                        && !CallerAccess.isolates(config)
                        && !answers.visibleNames(this).ofClients();
            }

            @Override
            public void respondEncoded(Bytes text) {
                response.accept(text);
            }

            @Override
            public int connectionCount() {
                return connections.size() + (link == null ? 1 : 0);
            }

            @Override
            public List<ConnectionStatus> connections() {
                VisibleEntries visible = isStranger() ? VisibleEntries.NONE : access().entries(answers.inspection());
                return visible.connections(clientConnections(link));
            }

            @Override
            public CompletableFuture<String> measureLoad() {
                return profiler.measure(access);
            }

            @Override
            public int clientPort() {
                return boundPort();
            }

            @Override
            public int secureClientPort() {
                return secureBoundPort();
            }
        };
    }

    private static String ipOf(SocketAddress address) {
        return address instanceof InetSocketAddress remote
                ? remote.getAddress().getHostAddress()
                : String.valueOf(address);
    }

    /** Returns the heap use that one connection counts toward the limit of all connections. */
    public static int connectionHeapBytes(boolean isSecure) {
        return ConnectedClients.heapBytesOf(isSecure);
    }
}
