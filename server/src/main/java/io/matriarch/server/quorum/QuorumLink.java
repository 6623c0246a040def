package io.matriarch.server.quorum;

import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.server.link.AddressBook;
import io.matriarch.server.link.Dialler;
import io.matriarch.server.link.EventQueue;
import io.matriarch.server.link.Link;
import io.matriarch.server.link.LinkTable;
import io.matriarch.server.link.Outbox;
import io.matriarch.server.link.PeerCertificate;
import io.matriarch.server.link.PlainSocket;
import io.matriarch.server.link.PortProtocols;
import io.matriarch.server.link.Protocol;
import io.matriarch.server.link.ReceiveBuffer;
import io.matriarch.server.link.RemoteAddress;
import io.matriarch.server.link.RepeatedWarnings;
import io.matriarch.server.tls.PeerAuthorization;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.TooLargeException;
import io.matriarch.wire.disk.SnapshotDecoder;
import io.matriarch.wire.disk.SnapshotEncoder;
import io.matriarch.wire.disk.SnapshotPiece;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.ReferenceCountUtil;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A connection between a leader and a learner. Packets have no length prefix. On the learner's side, a SNAP packet is followed by a
 * snapshot and its signature (ZAB-9), and then by more packets.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write or close closes the channel, which is handled
public final class QuorumLink extends ChannelInboundHandlerAdapter implements Link, PlainSocket.Taker {
    /** The budget is checked when a buffer is larger than this. */
    private static final int SMALL_BUFFER_BYTES = 64 << 10;
    /** The minimum interval between PacketArriving events, and the delay before the first. */
    private static final long ARRIVING_INTERVAL_NANOS = 50_000_000;

    private final LinkId id;
    private final Origin origin;
    private final FieldLimit fieldLimit;
    private final Consumer<String> limitExceeded;
    private final PortProtocols protocols;
    private final EventQueue events;
    private final LinkTable links;
    private final Consumer<Outbox> touched;
    private final PeerBacklogs backlogs;
    private final AddressBook book;
    private final RepeatedWarnings log;
    private final ReceiveBuffer received = new ReceiveBuffer();

    private @Nullable ServerId learner;
    private @Nullable Channel channel;
    private @Nullable Outbox outbox;
    private @Nullable SnapshotDecoder snapshot;
    private final LearnerTraffic traffic = new LearnerTraffic();
    private long mostWaitingBytes;
    /** Whether the last read ended inside a packet. If so, {@code arrivingNanos} is the start of the current interval. */
    private boolean isInPacket;

    private long arrivingNanos;
    /** Whether a complete packet has arrived, which shows that the other side is a server. */
    private boolean hasPacket;

    private boolean isClosed;
    private boolean isHeld;
    private boolean isBackup;
    private @Nullable Runnable giveUp;

    /** The origin of the connection. */
    enum Origin {
        DIALLED,
        /** Accepted on the quorum port. */
        LEARNER,
        /** Accepted on the observer master port. */
        OBSERVER
    }

    QuorumLink(
            LinkId id,
            Origin origin,
            FieldLimit fieldLimit,
            Consumer<String> limitExceeded,
            PortProtocols protocols,
            EventQueue events,
            LinkTable links,
            Consumer<Outbox> touched,
            PeerBacklogs backlogs,
            AddressBook book,
            RepeatedWarnings log) {
        this.log = log;
        this.book = book;
        this.id = id;
        this.origin = origin;
        this.fieldLimit = fieldLimit;
        this.limitExceeded = limitExceeded;
        this.protocols = protocols;
        this.events = events;
        this.links = links;
        this.touched = touched;
        this.backlogs = backlogs;
    }

    // --- from the core -----------------------------------------------------------------------------------------------

    /** Queues a packet for the end of the batch, using {@code scratch} as the encoding buffer. */
    public void send(QuorumPacket packet, JuteWriter scratch) {
        traffic.sent(packet);
        scratch.resetToShare();
        packet.encode(scratch);
        submit(scratch);
    }

    /** Sends a snapshot piece immediately, and reports LinkWritable when the socket has accepted it. */
    public void send(SnapshotPiece piece, JuteWriter scratch) {
        scratch.resetToShare();
        SnapshotEncoder.encodeForWire(piece, scratch);
        submit(scratch);
        tellWhenTaken();
    }

    /** Flushes the queued output, and reports LinkWritable when the socket has accepted it. */
    public void tellWhenTaken() {
        if (outbox != null && !isClosed) {
            outbox.flushThen(isTaken -> {
                if (isTaken && !isClosed) {
                    events.add(new Event.LinkWritable(id));
                }
            });
        }
    }

    @Override
    public void close(String reason) {
        isClosed = true;
        links.remove(id);
        if (giveUp != null) {
            giveUp.run();
        }
        if (channel == null || outbox == null) {
            return;
        }
        Channel closing = channel;
        outbox.flushThen(isTaken -> closing.close());
        // Close after a second even if the peer does not read. The peer does not need the remaining output.
        channel.eventLoop().schedule(() -> closing.close(), 1, java.util.concurrent.TimeUnit.SECONDS);
    }

    /**
     * Pauses or resumes reads from a leader while storage is behind. Reads from learners never pause: their reports keep client sessions
     * alive, and they forward few writes to a leader that is not completing any.
     */
    public void hold(boolean isHolding) {
        if (origin != Origin.DIALLED) {
            return;
        }
        isHeld = isHolding;
        if (channel != null) {
            channel.config().setAutoRead(!isHolding);
        }
    }

    /** Returns the largest send backlog, in bytes, since the previous call. */
    public long takeMostWaitingBytes() {
        long most = mostWaitingBytes;
        mostWaitingBytes = 0;
        return most;
    }

    /** Returns the traffic counters. */
    public LearnerTraffic traffic() {
        return traffic;
    }

    /** Returns the remote address, such as {@code 10.0.0.7:51234}, or "" before the connection is established. */
    public String address() {
        return channel == null ? "" : RemoteAddress.of(channel);
    }

    /** Returns the number of bytes queued for the peer. */
    public long waitingBytes() {
        return outbox == null ? 0 : outbox.backlogBytes();
    }

    private void submit(JuteWriter encoded) {
        if (isClosed || outbox == null) {
            return;
        }
        outbox.append(encoded);
        long waiting = waitingBytes();
        mostWaitingBytes = Math.max(mostWaitingBytes, waiting);
        if (waiting > SMALL_BUFFER_BYTES) {
            backlogs.enforce();
        }
    }

    // --- the memory budget -------------------------------------------------------------------------------------------

    long receivedBytes() {
        return received.length();
    }

    /** All memory that this connection keeps in use. */
    long heldBytes() {
        return received.length() + waitingBytes();
    }

    /** Closes this connection because it has the largest backlog. */
    void evict(long limitBytes) {
        String backlog = "its backlog is " + (heldBytes() >> 10) + " KB";
        if (!isClosed) {
            String peer = learner == null ? address() : "server " + learner + " at " + address();
            events.trace(new TraceEvent.Warning(
                    TraceEvent.Topic.ZAB,
                    "Disconnecting " + peer + ", the slowest peer: " + backlog
                            + ", and the memory budget for all peers is " + (limitBytes >> 10)
                            + " KB. Check the CPU, disk and network of that server."));
        }
        fail("too slow: " + backlog);
        release();
        if (channel != null) {
            channel.close();
        }
    }

    private void release() {
        if (outbox != null) {
            outbox.discard();
        }
        backlogs.remove(this);
    }

    /** Returns the target address before any routing, or null if the connection is inbound or not yet established. */
    @Nullable
    InetSocketAddress dialledAddress() {
        return channel == null ? null : Dialler.addressOf(channel);
    }

    // --- from the socket ---------------------------------------------------------------------------------------------

    /** Sets the action that cancels the connection attempt. It runs when the link is closed or has a connection. */
    void entering(Runnable onClose) {
        giveUp = onClose;
    }

    /** Starts using the established connection. */
    void begin(Channel begun) {
        if (giveUp != null) {
            giveUp.run();
            giveUp = null;
        }
        if (isClosed) {
            begun.close();
            return;
        }
        channel = begun;
        isBackup = PeerAuthorization.isBackup(begun);
        outbox = new Outbox(begun, touched);
        backlogs.add(this);
        begun.closeFuture().addListener(closed -> release());
        if (isHeld) {
            channel.config().setAutoRead(false);
        }
        if (origin == Origin.DIALLED) {
            events.add(new Event.LeaderLinkUp(id));
        } else {
            links.add(id, this);
            String address = RemoteAddress.of(channel);
            events.add(
                    origin == Origin.OBSERVER
                            ? new Event.ObserverLinkUp(id, address)
                            : new Event.LearnerLinkUp(id, address));
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        try {
            take(((ByteBuf) message).nioBuffer());
            PlainSocket.passTo(this, context.channel());
        } finally {
            ReferenceCountUtil.release(message);
        }
    }

    @Override
    public void take(ByteBuffer bytes) {
        if (!isClosed) {
            received.append(bytes);
            decode();
            reportSlowPacket();
            if (received.length() > SMALL_BUFFER_BYTES) {
                backlogs.enforce();
            }
        }
    }

    /** Notifies the core while reads keep ending inside a packet (ZAB-R33). */
    private void reportSlowPacket() {
        if (isClosed || snapshot != null || received.length() == 0) {
            isInPacket = false;
            return;
        }
        long nowNanos = System.nanoTime();
        if (!isInPacket) {
            isInPacket = true;
            arrivingNanos = nowNanos;
        } else if (nowNanos - arrivingNanos >= ARRIVING_INTERVAL_NANOS) {
            arrivingNanos = nowNanos;
            events.add(new Event.PacketArriving(id));
        }
    }

    private void decode() {
        try {
            decodeAll();
        } catch (MalformedException e) {
            fail(diagnose(e));
        }
    }

    /** Warns of input that an operator can do something about. Returns the reason for closing the link. */
    private String diagnose(MalformedException failure) {
        if (hasPacket && failure instanceof TooLargeException large) {
            String why = fieldLimit.explain(snapshot == null ? received.peekInt() : PacketType.SNAP, large.sizeBytes());
            if (why != null) {
                limitExceeded.accept(
                        (learner == null ? "the server at " + address() : "server " + learner) + " " + why);
                return why;
            }
        } else if (!hasPacket && origin != Origin.DIALLED && channel != null) {
            protocols.warn(channel, Protocol.UNKNOWN, false);
        }
        return "sent a malformed packet: " + failure.getMessage();
    }

    private void decodeAll() {
        while (received.length() > 0 && !isClosed) {
            if (snapshot != null) {
                decodeSnapshot(snapshot);
                continue;
            }
            int size = QuorumPacket.sizeIfComplete(received.view(), fieldLimit.bytes());
            if (size == QuorumPacket.INCOMPLETE) {
                return;
            }
            QuorumPacket packet = QuorumPacket.decode(received.take(size));
            hasPacket = true;
            traffic.received(packet);
            if (learner == null
                    && (packet.type() == PacketType.FOLLOWERINFO || packet.type() == PacketType.OBSERVERINFO)) {
                learner = idOf(packet);
                logIfNotMember();
            }
            if (isBackup && !admitFromBackup(packet)) {
                return;
            }
            events.add(new Event.PacketReceived(id, packet));
            if (origin == Origin.DIALLED && packet.type() == PacketType.SNAP) {
                snapshot = new SnapshotDecoder(SnapshotDecoder.Source.WIRE, fieldLimit.bytes());
            }
        }
    }

    /** Such a learner receives all data, so an audit needs to know who it was. */
    private void logIfNotMember() {
        if (learner != null && book.member(learner) == null) {
            log.notice(
                    "a learner that is not a member, such as a backup, connected from " + hostAndCertificate(),
                    " and ID " + learner);
        }
    }

    /** Checks the ID with every packet, because a reconfiguration can give it to a member. */
    private boolean admitFromBackup(QuorumPacket packet) {
        String objection = BackupPackets.objection(packet, learner != null && book.member(learner) != null);
        if (objection != null) {
            log.warn("disconnected a backup at " + hostAndCertificate() + ": it tried to " + objection
                    + ", but matriarch.quorum.backupSubjects allows only copying data");
            fail("a backup may not " + objection);
        }
        return objection == null;
    }

    /** Omits the port, so that the log recognizes repetitions. */
    private String hostAndCertificate() {
        X509Certificate certificate = channel == null ? null : PeerCertificate.of(channel);
        return address().replaceFirst(":\\d+$", "") + " with "
                + (certificate == null ? "no certificate" : "the certificate " + PeerCertificate.identity(certificate));
    }

    /** Returns null for a malformed greeting, which the core rejects. */
    private static @Nullable ServerId idOf(QuorumPacket greeting) {
        Bytes data = greeting.data();
        return data == null || data.length() < Long.BYTES ? null : new ServerId(new JuteReader(data).readLong());
    }

    private void decodeSnapshot(SnapshotDecoder decoder) {
        decoder.decode(received.view(), piece -> events.add(new Event.SnapshotPieceReceived(id, piece)));
        received.skip(received.length());
        if (decoder.isDone()) {
            received.append(decoder.rest());
            snapshot = null;
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        fail(String.valueOf(cause.getMessage()));
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        fail("closed by the other side");
    }

    /** Closes the link for a reason that did not come from the core, and notifies the core. */
    void fail(String reason) {
        if (isClosed) {
            return;
        }
        isClosed = true;
        links.remove(id);
        if (origin == Origin.DIALLED || channel != null) {
            events.add(new Event.LinkDown(id, reason));
        }
        if (channel != null) {
            channel.close();
        }
    }
}
