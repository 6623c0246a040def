package io.matriarch.server.election;

import io.matriarch.core.port.Event;
import io.matriarch.server.config.MemberConfig;
import io.matriarch.server.config.QuorumTls;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.link.AddressBook;
import io.matriarch.server.link.Contact;
import io.matriarch.server.link.Contacts;
import io.matriarch.server.link.Dialler;
import io.matriarch.server.link.EventQueue;
import io.matriarch.server.link.Gate;
import io.matriarch.server.link.Listeners;
import io.matriarch.server.link.NameLookup;
import io.matriarch.server.link.Obstacle;
import io.matriarch.server.link.PeerGates;
import io.matriarch.server.link.PortProtocols;
import io.matriarch.server.link.Protocol;
import io.matriarch.server.link.RemoteAddress;
import io.matriarch.server.link.RepeatedWarnings;
import io.matriarch.server.link.SilentSoFar;
import io.matriarch.server.link.Transport;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.HostPort;
import io.matriarch.wire.election.InitialMessage;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.RepairMessage;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.handler.codec.DecoderException;
import io.netty.util.concurrent.ScheduledFuture;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The sockets of the election port. Executes the commands of {@link ElectionLinks}. Core thread only. */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write or close closes the channel, which is handled
public final class ElectionPort implements ElectionTransport {
    private static final int FIRST_BIND_PAUSE_MILLIS = 1000;

    private static final Logger LOG = LoggerFactory.getLogger(ElectionPort.class);

    private final Transport transport;
    private final NameLookup names;
    private final EventQueue events;
    private final AddressBook book;
    private final Dialler dialler;
    private final ElectionLinks links;
    private final Map<Long, ElectionChannel> channels = new HashMap<>();
    private final Map<Long, Dialler.Attempt> dials = new HashMap<>();
    /** Connections that have not completed their handshake. */
    private final Map<Long, Channel> entering = new HashMap<>();

    private final Contacts contacts = new Contacts();
    private final DuplicateIdDetector namesakes = new DuplicateIdDetector();
    private final RepeatedWarnings warnings;
    private final PortProtocols protocols;
    /** For each outbound connection, records the diagnosis if it closes before its first notification. */
    private final Map<Long, Runnable> unheard = new HashMap<>();

    private final PeerGates gates;
    private final Listeners listeners;

    /** Null unless this server connects with TLS. */
    private final @Nullable TlsSessionRefresher tlsSessions;

    private InitialMessage ownOpening;
    private @Nullable ScheduledFuture<?> alarm;
    private long alarmNanos = Long.MAX_VALUE;
    private boolean isPerforming;
    private boolean isClosed;

    /**
     * Creates the port without opening it.
     *
     * @param book the members, including this server
     * @param gates the TLS and SASL handshakes
     * @param gaveUp called if the port cannot be bound within the configured number of attempts
     */
    public ElectionPort(
            Transport transport,
            NameLookup names,
            EventQueue events,
            ServerConfig config,
            AddressBook book,
            PeerGates gates,
            Consumer<String> gaveUp) {
        this.gates = gates;
        this.transport = transport;
        this.names = names;
        this.events = events;
        this.warnings = new RepeatedWarnings(events);
        this.protocols = new PortProtocols("election port", PortProtocols.Service.ELECTION, events::traceLimited);
        this.book = book;
        this.dialler = new Dialler(transport, names, config.connectTimeoutMillis());
        this.tlsSessions = config.quorumTls().filter(QuorumTls::isSpoken).isPresent()
                ? new TlsSessionRefresher(transport.loop(), dialler, book, gates.tls())
                : null;
        this.ownOpening = ownOpening(book);
        long now = System.nanoTime();
        this.links = new ElectionLinks(
                now,
                book.self(),
                electionAddresses(book),
                config.openingTimeoutMillis(),
                now ^ book.self().value());
        this.listeners = new Listeners(
                transport,
                names,
                events,
                new Listeners.Style(
                        "election port",
                        config.listensOnAllAddresses(),
                        config.electionPortBindRetry(),
                        FIRST_BIND_PAUSE_MILLIS),
                new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        accept(channel);
                    }
                },
                gaveUp);
        listeners.at(ownOpening.addresses());
        book.onChange(this::membersChanged);
    }

    private static InitialMessage ownOpening(AddressBook book) {
        MemberConfig own = book.own();
        return new InitialMessage(book.self(), own == null ? List.of() : own.electionAddresses());
    }

    private static Map<ServerId, List<HostPort>> electionAddresses(AddressBook book) {
        Map<ServerId, List<HostPort>> addresses = new TreeMap<>();
        book.sids().forEach(sid -> addresses.put(sid, book.electionAddresses(sid)));
        return addresses;
    }

    private void membersChanged() {
        names.setMembers(book.hosts(), events::trace);
        // A server that was removed from the ensemble keeps listening on its last address.
        if (book.own() != null) {
            ownOpening = ownOpening(book);
            listeners.at(ownOpening.addresses());
        }
        links.members(System.nanoTime(), electionAddresses(book));
        perform();
    }

    @Override
    public Contacts contacts() {
        return contacts;
    }

    // --- from the core -----------------------------------------------------------------------------------------------

    @Override
    public void open() {
        listeners.open();
        names.setMembers(book.hosts(), events::trace);
    }

    @Override
    public void close() {
        isClosed = true;
        listeners.close();
        if (tlsSessions != null) {
            tlsSessions.close();
        }
        dials.values().forEach(Dialler.Attempt::cancel);
        dials.clear();
        List.copyOf(entering.values()).forEach(Channel::close);
        entering.clear();
        List.copyOf(channels.values()).forEach(ElectionChannel::close);
        channels.clear();
        if (alarm != null) {
            alarm.cancel(false);
        }
    }

    @Override
    public void send(ServerId to, Notification notification) {
        links.send(System.nanoTime(), to, notification);
        perform();
    }

    @Override
    public void send(ServerId to, RepairMessage message) {
        ElectionChannel channel = channels.get(links.connectionTo(to));
        if (channel != null) {
            channel.send(message);
        }
    }

    @Override
    public void looking(boolean isLooking) {
        links.looking(System.nanoTime(), isLooking);
        perform();
    }

    // --- from the sockets --------------------------------------------------------------------------------------------

    private void accept(Channel channel) {
        String origin = hostOf(channel);
        long id = links.accepted(System.nanoTime(), origin);
        channel.config().setOption(ChannelOption.SO_KEEPALIVE, true);
        entering.put(id, channel);
        channel.closeFuture().addListener(closed -> {
            if (entering.remove(id) != null) {
                links.lost(System.nanoTime(), id);
                perform();
            }
        });
        protocols.checkBeforeTls(channel);
        channel.pipeline().addLast(new SilentSoFar());
        Runnable ready = () -> readOpening(id, channel, origin);
        gates.tls().accepted(channel, passage(channel, ready, why -> recordRejection(origin, why)));
        perform();
    }

    private void readOpening(long id, Channel channel, String origin) {
        protocols.checkAfterTls(channel, protocol -> {
            if (protocol == Protocol.TLS) {
                recordRejection(
                        origin,
                        "the server at " + origin
                                + " uses TLS, but this server uses plaintext; set sslQuorum to the same value on both");
            }
        });
        Consumer<String> noSasl = why -> recordRejection(origin, "no SASL with the server at " + origin + ": " + why);
        Consumer<InitialMessage> login = opening ->
                gates.sasl().accepted(channel, passage(channel, () -> opened(id, channel, origin, opening), noSasl));
        channel.pipeline().addLast(new OpeningDecoder(login, cause -> {
            logMalformedInput(channel, cause);
            if (cause instanceof DecoderException && cause.getCause() instanceof MalformedException) {
                protocols.warn(origin, Protocol.UNKNOWN);
            }
        }));
    }

    private void opened(long id, Channel channel, String origin, InitialMessage opening) {
        ServerId sid = opening.sid();
        if (sid.equals(book.self())) {
            recordRejection(
                    origin,
                    "the server at " + origin + " has the same id as this server, " + sid
                            + "; give each server a unique id in dataDir/myid");
        } else if (book.member(sid) != null) {
            // A member that connects may have restarted at a new address.
            book.electionAddresses(sid).forEach(address -> names.refresh(address.host()));
            contacts.with(sid).claims(opening.addresses());
            String twice = namesakes.called(
                    System.nanoTime(), sid, new DuplicateIdDetector.Origin(origin, opening.addresses()));
            if (twice != null) {
                warnings.warn(twice);
            }
        }
        adopt(id, channel);
        links.opened(System.nanoTime(), id, opening);
        perform();
    }

    /** Logs that {@code channel} is being closed because of malformed input. */
    void logMalformedInput(Channel channel, Throwable cause) {
        Throwable reason = cause instanceof DecoderException && cause.getCause() != null ? cause.getCause() : cause;
        LOG.debug(
                "server {} closes the connection from {} to its election port: {}",
                self(),
                RemoteAddress.of(channel),
                reason.getMessage());
    }

    ServerId self() {
        return book.self();
    }

    private void recordRejection(String origin, String why) {
        contacts.turnedAway(System.nanoTime(), origin, why);
    }

    private static String hostOf(Channel channel) {
        return channel.remoteAddress() instanceof InetSocketAddress remote
                ? remote.getAddress().getHostAddress()
                : "";
    }

    private void adopt(long id, Channel channel) {
        entering.remove(id);
        ElectionChannel adopted = new ElectionChannel(id, this);
        channels.put(id, adopted);
        channel.pipeline().addLast(adopted);
    }

    /** Closes a rejected connection. The listener on its close future does the cleanup. */
    private static Gate.Passage passage(Channel channel, Runnable ready, Consumer<String> refused) {
        return new Gate.Passage() {
            @Override
            public void ready() {
                ready.run();
            }

            @Override
            public void refused(String why) {
                refused.accept(why);
                channel.close();
            }
        };
    }

    void received(long id, Notification notification) {
        unheard.remove(id);
        links.received(System.nanoTime(), id, notification);
        perform();
    }

    void received(long id, RepairMessage message) {
        links.received(System.nanoTime(), id, message);
        perform();
    }

    void flushed(long id) {
        links.flushed(id);
        perform();
    }

    void lost(long id) {
        channels.remove(id);
        Runnable note = unheard.remove(id);
        if (note != null) {
            note.run();
        }
        links.lost(System.nanoTime(), id);
        perform();
    }

    // --- commands from ElectionLinks -------------------------------------------------------------------------------

    private void perform() {
        if (isPerforming || isClosed) {
            return;
        }
        isPerforming = true;
        List<LinkCommand> commands = links.commands();
        while (!commands.isEmpty()) {
            commands.forEach(this::perform);
            commands = links.commands();
        }
        isPerforming = false;
        arm();
    }

    private void perform(LinkCommand command) {
        if (command instanceof LinkCommand.Report report) {
            note(report.event());
            events.add(report.event());
        } else if (command instanceof LinkCommand.Dial dial) {
            dial(dial);
        } else if (command instanceof LinkCommand.Send send) {
            ElectionChannel channel = channels.get(send.connection());
            if (channel != null) {
                channel.send(send.notification());
            }
        } else if (command instanceof LinkCommand.Close close) {
            end(close.connection());
        }
    }

    private void note(Event event) {
        if (tlsSessions != null) {
            tlsSessions.note(event);
        }
        if (event instanceof Event.NotificationReceived heard && book.member(heard.from()) != null) {
            contacts.with(heard.from()).heard(heard.notification());
        } else if (event instanceof Event.ElectionLinkUp up && book.member(up.peer()) != null) {
            contacts.with(up.peer()).awaitWord(System.nanoTime());
        }
    }

    private void end(long id) {
        unheard.remove(id);
        Dialler.Attempt dial = dials.remove(id);
        if (dial != null) {
            dial.cancel();
        }
        Channel unknown = entering.remove(id);
        if (unknown != null) {
            unknown.close();
        }
        ElectionChannel channel = channels.remove(id);
        if (channel != null) {
            channel.close();
        }
    }

    private void dial(LinkCommand.Dial dial) {
        long id = dial.connection();
        Contact contact = contacts.with(dial.peer());
        contact.dialling(System.nanoTime(), dial.addresses());
        Dialler.Attempt attempt = dialler.dial(dial.addresses(), new Dialler.Outcome() {
            @Override
            public void connected(Channel channel, HostPort address) {
                dials.remove(id);
                contact.connected(System.nanoTime(), address, hostOf(channel));
                links.reached(id);
                enter(id, channel, address, contact);
            }

            @Override
            public void tried(HostPort address, Obstacle obstacle) {
                contact.failed(address, obstacle);
            }

            @Override
            public void failed(String why, boolean isRefused) {
                dials.remove(id);
                contact.dialled();
                links.dialFailed(System.nanoTime(), id, isRefused);
                perform();
            }
        });
        if (!attempt.isOver()) {
            dials.put(id, attempt);
        }
    }

    private void enter(long id, Channel channel, HostPort address, Contact contact) {
        Runnable hungUp = () -> contact.hungUp(address);
        entering.put(id, channel);
        channel.closeFuture().addListener(closed -> {
            if (entering.remove(id) != null) {
                hungUp.run();
                links.dialFailed(System.nanoTime(), id, false);
                perform();
            }
        });
        Consumer<String> noTls = why -> contact.failed(address, new Obstacle(Obstacle.Kind.NOT_ADMITTED, why));
        Consumer<String> noSasl = why -> noTls.accept("no SASL with " + address + ": " + why);
        Runnable ready = () -> {
            // Use a single write, because ZooKeeper reads the address with a single read.
            Bytes opening = ownOpening.encode();
            channel.writeAndFlush(Unpooled.wrappedBuffer(opening.array(), opening.offset(), opening.length()));
            Runnable known = () -> {
                adopt(id, channel);
                unheard.put(id, hungUp);
                links.connected(System.nanoTime(), id);
                perform();
            };
            gates.sasl().dialled(channel, address, passage(channel, known, noSasl));
        };
        gates.tls().dialled(channel, address, passage(channel, ready, noTls));
    }

    private void arm() {
        long deadline = links.deadlineNanos();
        if (deadline == alarmNanos) {
            return;
        }
        if (alarm != null) {
            alarm.cancel(false);
            alarm = null;
        }
        alarmNanos = deadline;
        if (deadline != Long.MAX_VALUE) {
            long wait = Math.max(0, deadline - System.nanoTime());
            alarm = transport.loop().schedule(this::onTimer, wait, TimeUnit.NANOSECONDS);
        }
    }

    private void onTimer() {
        alarm = null;
        alarmNanos = Long.MAX_VALUE;
        if (!isClosed) {
            links.timePassed(System.nanoTime());
            perform();
        }
    }
}
