package io.matriarch.server.quorum;

import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.server.config.MemberConfig;
import io.matriarch.server.link.AddressBook;
import io.matriarch.server.link.Contact;
import io.matriarch.server.link.Contacts;
import io.matriarch.server.link.Dialler;
import io.matriarch.server.link.EventQueue;
import io.matriarch.server.link.FirstWord;
import io.matriarch.server.link.Gate;
import io.matriarch.server.link.LinkTable;
import io.matriarch.server.link.Listener;
import io.matriarch.server.link.Listeners;
import io.matriarch.server.link.NameLookup;
import io.matriarch.server.link.Obstacle;
import io.matriarch.server.link.Outbox;
import io.matriarch.server.link.PeerGates;
import io.matriarch.server.link.PortProtocols;
import io.matriarch.server.link.RepeatedWarnings;
import io.matriarch.server.link.SilentSoFar;
import io.matriarch.server.link.Transport;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.HostPort;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Accepts learners while the core requests it, and connects to leaders (ZAB-2.1). Core thread only. */
public final class QuorumPort {
    /** The limit on concurrent inbound connections, which is more than any ensemble has members. */
    public static final int MAX_ACCEPTED = 256;

    private static final long RECENT_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** The budget holds this many of the largest packets, however small the heap is. */
    private static final int MIN_BACKLOG_PACKETS = 4;

    private final EventQueue events;
    private final LinkTable links;
    private final Consumer<Outbox> touched;
    private final FieldLimit fieldLimit;
    private final PortProtocols learnerProtocols;
    private final PortProtocols observerProtocols;
    private final AddressBook book;
    private final Dialler dialler;
    private final HostProbes machines;
    private final int observerMasterPort;
    private final Listeners listeners;
    private final Listeners observerListeners;
    private final Contacts contacts = new Contacts();
    private final QuorumPortChecker watch;
    private final boolean isOnAll;
    private final PeerGates gates;
    private final PeerBacklogs backlogs;
    private final RepeatedWarnings log;

    /** The outgoing links that have no connection yet, with the addresses that would serve them. */
    private final Map<QuorumLink, List<HostPort>> connecting = new LinkedHashMap<>();

    private int accepted;
    private @Nullable String limitProblem;
    private long limitProblemNanos;

    /**
     * Creates the port without listening.
     *
     * @param book the members; this server's quorum addresses are bound, or their ports on all interfaces
     * @param gates the TLS and SASL handshakes
     * @param limits the port's settings
     */
    public QuorumPort(
            Transport transport,
            NameLookup names,
            EventQueue events,
            LinkTable links,
            Consumer<Outbox> touched,
            AddressBook book,
            PeerGates gates,
            Limits limits) {
        this(transport, names, events, links, touched, book, gates, limits, Long.MAX_VALUE);
    }

    /** @param backlogBytes an upper bound on the core's limit for all connections */
    QuorumPort(
            Transport transport,
            NameLookup names,
            EventQueue events,
            LinkTable links,
            Consumer<Outbox> touched,
            AddressBook book,
            PeerGates gates,
            Limits limits,
            long backlogBytes) {
        this.gates = gates;
        this.log = RepeatedWarnings.ofLearners(events);
        this.events = events;
        this.links = links;
        this.touched = touched;
        this.book = book;
        this.fieldLimit = new FieldLimit(limits.juteMaxBuffer());
        this.learnerProtocols = new PortProtocols("quorum port", PortProtocols.Service.QUORUM, events::traceLimited);
        this.observerProtocols =
                new PortProtocols("observer master port", PortProtocols.Service.QUORUM, events::traceLimited);
        this.backlogs = new PeerBacklogs(() -> Math.max(
                Math.min(backlogBytes, events.logTailLimitBytes()), (long) MIN_BACKLOG_PACKETS * fieldLimit.bytes()));
        this.dialler = new Dialler(transport, names, limits.connectTimeoutMillis());
        this.machines = new HostProbes(transport, events);
        this.observerMasterPort = limits.observerMasterPort();
        this.isOnAll = limits.listensOnAllAddresses();
        this.watch = new QuorumPortChecker(
                transport,
                names,
                QuorumPortChecker.PAUSE_MILLIS,
                problem -> events.add(new Event.QuorumPortChecked(problem)));
        this.listeners = new Listeners(
                transport,
                names,
                events,
                new Listeners.Style("quorum port", isOnAll, 0, 10),
                accepting(QuorumLink.Origin.LEARNER),
                why -> {});
        this.observerListeners = new Listeners(
                transport,
                names,
                events,
                new Listeners.Style("observer master port", isOnAll, 0, 10),
                accepting(QuorumLink.Origin.OBSERVER),
                why -> {});
        membersChanged();
        book.onChange(this::membersChanged);
    }

    /** Returns the results of the latest attempts to connect to the other servers. */
    public Contacts contacts() {
        return contacts;
    }

    /** Returns the explanation if a connection was recently closed because of this server's jute.maxbuffer. */
    public List<String> recentLimitProblems() {
        return limitProblem != null && System.nanoTime() - limitProblemNanos < RECENT_NANOS
                ? List.of(limitProblem)
                : List.of();
    }

    private void limitExceeded(String text) {
        limitProblem = text;
        limitProblemNanos = System.nanoTime();
        log.warn(text);
    }

    private ChannelInitializer<Channel> accepting(QuorumLink.Origin origin) {
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                accept(channel, origin);
            }
        };
    }

    private void membersChanged() {
        MemberConfig own = book.own();
        if (own != null) {
            listeners.at(own.quorumAddresses());
            watch.at(
                    isOnAll
                            ? own.quorumAddresses().stream()
                                    .map(address -> new HostPort(Listener.ANY, address.port()))
                                    .toList()
                            : own.quorumAddresses());
            if (observerMasterPort > 0) {
                observerListeners.at(observerAddresses(own.quorumAddresses()));
            }
        }
    }

    /** Returns the observer master addresses: the hosts of the quorum addresses, with the port that all servers share. */
    private List<HostPort> observerAddresses(List<HostPort> quorumAddresses) {
        return quorumAddresses.stream()
                .map(address -> new HostPort(address.host(), observerMasterPort))
                .distinct()
                .toList();
    }

    /**
     * The settings of the quorum port.
     *
     * @param juteMaxBuffer the maximum size of a client request in bytes; as in ZooKeeper, a packet field may be twice as long
     * @param observerMasterPort the port on which every follower serves observers, or 0 if followers do not
     */
    public record Limits(
            int connectTimeoutMillis, int juteMaxBuffer, boolean listensOnAllAddresses, int observerMasterPort) {}

    @SuppressWarnings("FutureReturnValueIgnored") // the channel is closed even if close fails
    private void accept(Channel channel, QuorumLink.Origin origin) {
        if (accepted >= MAX_ACCEPTED) {
            channel.close();
            return;
        }
        PortProtocols protocols = protocolsOf(origin);
        protocols.checkBeforeTls(channel);
        channel.pipeline().addLast(new SilentSoFar());
        accepted++;
        channel.closeFuture().addListener(closed -> accepted--);
        Consumer<String> closed = why -> channel.close();
        Gate.Passage toCore = passage(
                () -> {
                    QuorumLink link = link(events.nextLinkId(), origin);
                    channel.pipeline().addLast(link);
                    link.begin(channel);
                },
                closed);
        Runnable toSasl = () -> {
            protocols.checkAfterTls(channel, protocol -> {});
            gates.sasl().accepted(channel, toCore);
        };
        gates.tls().acceptedToStay(channel, passage(toSasl, closed));
    }

    private PortProtocols protocolsOf(QuorumLink.Origin origin) {
        return origin == QuorumLink.Origin.OBSERVER ? observerProtocols : learnerProtocols;
    }

    private static Gate.Passage passage(Runnable ready, Consumer<String> refused) {
        return new Gate.Passage() {
            @Override
            public void ready() {
                ready.run();
            }

            @Override
            public void refused(String why) {
                refused.accept(why);
            }
        };
    }

    /** Starts checking that the quorum port can be bound, in case this server is elected. Reports each change to the core. */
    public void watch() {
        watch.begin();
    }

    /** Starts accepting learners. Binds as soon as the previous socket has released the port, and retries if that fails. */
    public void listen() {
        watch.pause();
        listeners.open();
    }

    /** Stops accepting learners. */
    public void stopListening() {
        listeners.close();
        watch.resume();
    }

    /** Starts accepting observers on the observer master port. */
    public void listenForObservers() {
        observerListeners.open();
    }

    /** Stops accepting observers on the observer master port. */
    public void stopListeningForObservers() {
        observerListeners.close();
    }

    /** Connects to {@code leader} at any of its addresses. The result is LeaderLinkUp or LinkDown for {@code id}. */
    public void connect(LinkId id, ServerId leader) {
        connect(id, leader, book.quorumAddresses(leader));
    }

    /** Connects to the observer master port of {@code master}. Reports the result like {@link #connect}. */
    public void connectToObserverMaster(LinkId id, ServerId master) {
        connect(id, master, observerAddresses(book.quorumAddresses(master)));
    }

    private void connect(LinkId id, ServerId server, List<HostPort> addresses) {
        if (addresses.isEmpty()) {
            events.add(new Event.LinkDown(id, "server " + server + " is not a member"));
            return;
        }
        QuorumLink link = link(id, QuorumLink.Origin.DIALLED);
        links.add(id, link);
        connecting.put(link, addresses);
        Consumer<String> failure = why -> {
            if (connecting.remove(link) != null) {
                link.fail(why);
            }
        };
        Contact contact = contacts.with(server);
        contact.dialling(System.nanoTime(), addresses);
        Dialler.Attempt dialling = dialler.dial(addresses, new Dialler.Outcome() {
            @Override
            public void connected(Channel channel, HostPort address) {
                contact.connected(System.nanoTime(), address, null);
                Gate.Passage toCore = passage(() -> adopt(channel, address, link, contact), failure);
                gates.tls()
                        .dialled(
                                channel,
                                address,
                                passage(() -> gates.sasl().dialled(channel, address, toCore), failure));
            }

            @Override
            public void tried(HostPort address, Obstacle obstacle) {
                contact.failed(address, obstacle);
            }

            @Override
            public void failed(String why, boolean isRefused) {
                contact.dialled();
                failure.accept(why);
            }
        });
        link.entering(() -> {
            connecting.remove(link);
            dialling.cancel();
        });
    }

    /**
     * Gives a connection that has completed its handshakes to a link that waits for this address. The core cannot tell a slow handshake
     * from a lost connection, and may have replaced the link that opened it (ELECTION-F14). The handshakes have timeouts of their own.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // the channel is closed even if close fails
    private void adopt(Channel channel, HostPort address, QuorumLink opener, Contact contact) {
        for (Map.Entry<QuorumLink, List<HostPort>> entry : connecting.entrySet()) {
            QuorumLink link = entry.getKey();
            if (connecting.containsKey(opener)
                    ? link == opener
                    : entry.getValue().contains(address)) {
                connecting.remove(link);
                channel.pipeline().addLast(new FirstWord(contact, address), link);
                link.begin(channel);
                return;
            }
        }
        channel.close();
    }

    /** Probes the host at the remote end of {@code link}. Reports MachineAnswered if it responds. */
    public void askMachine(LinkId id, QuorumLink link) {
        InetSocketAddress address = link.dialledAddress();
        if (address != null) {
            machines.probe(id, address);
        }
    }

    private QuorumLink link(LinkId id, QuorumLink.Origin origin) {
        return new QuorumLink(
                id,
                origin,
                fieldLimit,
                this::limitExceeded,
                protocolsOf(origin),
                events,
                links,
                touched,
                backlogs,
                book,
                log);
    }
}
