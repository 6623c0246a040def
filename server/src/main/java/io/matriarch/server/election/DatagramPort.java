package io.matriarch.server.election;

import io.matriarch.core.election.ElectionAlgorithm;
import io.matriarch.core.port.Event;
import io.matriarch.server.config.MemberConfig;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.link.Contacts;
import io.matriarch.server.link.EventQueue;
import io.matriarch.server.link.Listener;
import io.matriarch.server.link.NameLookup;
import io.matriarch.server.link.Obstacle;
import io.matriarch.server.link.Transport;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.HostPort;
import io.matriarch.wire.election.Notification;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DatagramPacket;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The UDP port for datagram elections (ELECTION-9). It uses the quorum port's number if {@code electionAlg} is 0, and the election port's
 * number if it is 1 or 2. Core thread only.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed send is equivalent to a lost datagram
public final class DatagramPort implements ElectionTransport {
    private static final int FIRST_BIND_PAUSE_MILLIS = 1000;
    /** The time to wait before a server is reported as unresponsive. A running server responds immediately. */
    private static final long RESPONSE_TIMEOUT_NANOS = TimeUnit.MILLISECONDS.toNanos(1_500);

    private static final Logger LOG = LoggerFactory.getLogger(DatagramPort.class);

    private final ElectionAlgorithm algorithm;
    private final NameLookup names;
    private final EventQueue events;
    private final ServerId self;
    private final DatagramAddresses addresses;
    private final Listener listener;
    private final Contacts contacts = new Contacts();
    /** When the oldest unanswered datagram was sent to each server. */
    private final Map<ServerId, Long> owingNanos = new HashMap<>();

    private @Nullable Channel channel;

    /**
     * Creates the port without opening it.
     *
     * @param gaveUp called if the port cannot be bound within the configured number of attempts
     */
    public DatagramPort(
            Transport transport, NameLookup names, EventQueue events, ServerConfig config, Consumer<String> gaveUp) {
        this.algorithm = config.leadership().algorithm();
        this.names = names;
        this.events = events;
        this.self = config.self();
        Map<ServerId, HostPort> configured = new TreeMap<>();
        config.members().forEach(member -> configured.put(member.sid(), addressOf(member)));
        this.addresses = new DatagramAddresses(names, configured);
        HostPort own = configured.getOrDefault(self, new HostPort(Listener.ANY, 0));
        // Compat: ZooKeeper 3.4 identifies a voter by the source address of its datagrams, so bind to the configured
        // one.
        String host = config.listensOnAllAddresses() ? Listener.ANY : own.host();
        this.listener = Listener.ofDatagrams(
                transport,
                names,
                events,
                new Listener.Spec(
                        "election port (UDP)",
                        host,
                        own.port(),
                        -1,
                        config.electionPortBindRetry(),
                        FIRST_BIND_PAUSE_MILLIS),
                new Receiver(),
                gaveUp);
    }

    private HostPort addressOf(MemberConfig member) {
        int port = algorithm == ElectionAlgorithm.POLLS ? member.quorumPort() : member.electionPort();
        return new HostPort(member.host(), port);
    }

    @Override
    public void open() {
        listener.open();
        names.setMembers(addresses.hosts(), events::trace);
    }

    @Override
    public void close() {
        listener.close();
    }

    @Override
    public Contacts contacts() {
        return contacts;
    }

    @Override
    public void send(ServerId to, Bytes datagram) {
        InetSocketAddress address = addresses.of(to);
        if (address != null) {
            write(address, datagram);
        }
        noteSilence(to);
    }

    @Override
    public @Nullable Notification wordOf(Bytes datagram) {
        return DatagramVotes.of(algorithm, datagram);
    }

    @Override
    public void answer(String address, Bytes datagram) {
        HostPort to = HostPort.parse(address);
        InetAddress host = NetUtil.createInetAddressFromIpAddressString(to.host());
        if (host != null) {
            write(new InetSocketAddress(host, to.port()), datagram);
        }
    }

    private void write(InetSocketAddress to, Bytes datagram) {
        if (channel != null) {
            channel.writeAndFlush(new DatagramPacket(
                    Unpooled.wrappedBuffer(datagram.array(), datagram.offset(), datagram.length()), to));
        }
    }

    private void noteSilence(ServerId to) {
        long now = System.nanoTime();
        long since = owingNanos.computeIfAbsent(to, sid -> now);
        HostPort address = addresses.configured(to);
        if (now - since > RESPONSE_TIMEOUT_NANOS && address != null) {
            contacts.with(to)
                    .failed(address, new Obstacle(Obstacle.Kind.NO_ANSWER, address + " does not answer over UDP"));
        }
    }

    private void received(InetSocketAddress sender, Bytes datagram) {
        ServerId from = addresses.at(sender);
        if (from != null && !from.equals(self)) {
            owingNanos.remove(from);
            Notification word = wordOf(datagram);
            if (word != null) {
                contacts.with(from).heard(word);
            }
        }
        String address = new HostPort(sender.getAddress().getHostAddress(), sender.getPort()).toString();
        events.add(new Event.DatagramReceived(address, from, datagram));
    }

    private final class Receiver extends SimpleChannelInboundHandler<DatagramPacket> {
        /** Enables sending only after the bind. Otherwise the first datagram would bind the socket to a random port. */
        @Override
        public void channelActive(ChannelHandlerContext context) {
            channel = context.channel();
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            channel = null;
        }

        @Override
        public boolean isSharable() {
            return true; // each attempt to bind adds this handler to a new socket
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, DatagramPacket packet) {
            received(packet.sender(), Bytes.wrap(ByteBufUtil.getBytes(packet.content())));
        }

        /** Ignores errors such as an unreachable host, because the next datagram may still arrive. */
        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            LOG.debug("server {}: a datagram failed: {}", self, String.valueOf(cause));
        }
    }
}
