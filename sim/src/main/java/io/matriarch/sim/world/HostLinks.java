package io.matriarch.sim.world;

import static java.util.Objects.requireNonNull;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.sim.net.SendBuffer;
import io.matriarch.sim.net.Stream;
import io.matriarch.sim.net.StreamEnd;
import io.matriarch.sim.net.VirtualNetwork;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.disk.SnapshotDecoder;
import io.matriarch.wire.disk.SnapshotEncoder;
import io.matriarch.wire.disk.SnapshotPiece;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** The quorum and client connections of one process. Maps the core's links to the network's streams. */
final class HostLinks {
    private static final int SNAPSHOT_LENGTH_LIMIT = QuorumPacket.DEFAULT_LENGTH_LIMIT;
    private static final long BEHIND_NANOS = 100_000_000;
    private static final long RETRY_NANOS = 5_000_000;

    /** One link of this process. */
    private final class Link implements StreamEnd {
        final LinkId id;
        final Stream stream;
        final int side;
        final boolean isClient;
        final SendBuffer output;
        final RequestReader requests;
        /** Messages from the leader that this learner has not read yet. */
        final ArrayDeque<Object> unread = new ArrayDeque<>();

        @Nullable
        SnapshotDecoder snapshot;

        /** Connects to the same port again. Null for an accepted connection. */
        @Nullable
        Consumer<VirtualNetwork.Dialler> port;

        Link(LinkId id, Stream stream, int side, boolean isClient) {
            this.id = id;
            this.stream = stream;
            this.side = side;
            this.isClient = isClient;
            this.output = new SendBuffer(stream, side);
            this.requests = new RequestReader(process, id);
        }

        @Override
        public void received(Object message) {
            if (links.get(id) != this) {
                return;
            }
            if (isClient) {
                requests.received(message);
            } else if (!unread.isEmpty() || isBehind()) {
                unread.addLast(message);
                if (unread.size() == 1) {
                    process.after(RETRY_NANOS, this::readOn);
                }
            } else {
                read(message);
            }
        }

        /** Returns whether the server has stopped reading from its leader because of a backlog. */
        private boolean isBehind() {
            boolean isDialled = side == 0;
            boolean isHanging =
                    host.world().plan().course() == WorldPlan.Course.HANGING && host.forcingNanos() > BEHIND_NANOS;
            return isDialled && (isHanging || process.holdsReads());
        }

        @Override
        public boolean isFull() {
            return host.world().heaps().areSmall() && !unread.isEmpty();
        }

        private void readOn() {
            while (!unread.isEmpty() && links.get(id) == this) {
                if (isBehind()) {
                    process.after(RETRY_NANOS, this::readOn);
                    return;
                }
                read(unread.removeFirst());
            }
        }

        private void read(Object message) {
            if (message instanceof QuorumPacket packet) {
                packet(packet);
            } else if (message instanceof SnapshotPiece piece) {
                process.deliver(new Event.SnapshotPieceReceived(id, piece));
            } else if (message instanceof SendBuffer.Part part) {
                if (part.message() instanceof QuorumPacket) {
                    process.deliver(new Event.PacketArriving(id));
                }
            } else {
                snapshotBytes((Bytes) message);
            }
        }

        @Override
        public void closed(String reason) {
            if (links.get(id) == this) {
                process.deliver(new Event.LinkDown(id, reason));
                links.remove(id);
                requests.close();
            }
        }

        private void packet(QuorumPacket packet) {
            if (packet.type() == PacketType.SNAP) {
                snapshot = new SnapshotDecoder(SnapshotDecoder.Source.WIRE, SNAPSHOT_LENGTH_LIMIT);
            }
            process.deliver(new Event.PacketReceived(id, packet));
        }

        private void snapshotBytes(Bytes chunk) {
            SnapshotDecoder decoder = requireNonNull(snapshot);
            decoder.feed(chunk);
            for (SnapshotPiece piece = decoder.next(); piece != null; piece = decoder.next()) {
                process.deliver(new Event.SnapshotPieceReceived(id, piece));
            }
        }
    }

    private final SimHost host;
    private final SimProcess process;
    private final Map<LinkId, Link> links = new LinkedHashMap<>();
    private final Set<LinkId> dials = new HashSet<>();
    private final Set<LinkId> abandonedDials = new HashSet<>();
    private long nextLink = 1;
    private boolean isListening;
    private boolean isListeningForObservers;

    HostLinks(SimHost host, SimProcess process) {
        this.host = host;
        this.process = process;
        process.after(0, this::checkQuorumPort);
    }

    /** Reports an unusable quorum port to the core before any other event. */
    private void checkQuorumPort() {
        String problem = host.world().quorumPorts().problem(host.sid());
        if (problem != null) {
            process.deliver(new Event.QuorumPortChecked(problem));
        }
    }

    // --- incoming connections ----------------------------------------------------------------------------------------

    boolean isListening() {
        return isListening && host.world().quorumPorts().problem(host.sid()) == null;
    }

    boolean isListeningForObservers() {
        return isListeningForObservers;
    }

    StreamEnd acceptLearner(Stream stream) {
        Link link = add(new LinkId(nextLink++), stream, 1, false);
        process.deliver(new Event.LearnerLinkUp(link.id, "10.0.0." + stream.node(0)));
        return link;
    }

    StreamEnd acceptObserver(Stream stream) {
        Link link = add(new LinkId(nextLink++), stream, 1, false);
        process.deliver(new Event.ObserverLinkUp(link.id, "10.0.0." + stream.node(0)));
        return link;
    }

    StreamEnd acceptClient(Stream stream) {
        Link link = add(new LinkId(nextLink++), stream, 1, true);
        link.output.onStall(millis -> {
            if (links.containsKey(link.id)) {
                process.deliver(new Event.ClientStalled(link.id, millis));
            }
        });
        process.deliver(new Event.ClientLinkUp(link.id, "10.0.1." + stream.node(0) % 256));
        return link;
    }

    /** Closes all connections when the process ends. */
    void processGone(boolean isSilent) {
        for (Link link : List.copyOf(links.values())) {
            if (isSilent) {
                link.stream.vanish(link.side);
            } else {
                link.stream.crash(link.side);
            }
        }
        links.clear();
    }

    private Link add(LinkId id, Stream stream, int side, boolean isClient) {
        Link link = new Link(id, stream, side, isClient);
        links.put(id, link);
        return link;
    }

    // --- effects -----------------------------------------------------------------------------------------------------

    void perform(Effect effect) {
        if (effect instanceof Effect.SendPacket send) {
            sendPacket(send);
        } else if (effect instanceof Effect.SendReply send) {
            send(send.link(), encoded(send.reply()));
        } else if (effect instanceof Effect.SendConnectResponse send) {
            send(send.link(), send.response().encode());
        } else if (effect instanceof Effect.CloseLink close) {
            close(close);
        } else if (effect instanceof Effect.ConnectToLeader connect) {
            int leader = (int) connect.leader().value();
            dial(connect.link(), dialler -> host.world().dialQuorumPort(host.sid(), leader, dialler));
        } else if (effect instanceof Effect.ConnectToObserverMaster connect) {
            int master = (int) connect.master().value();
            dial(
                    connect.link(),
                    dialler -> host.world().dialServer(host.sid(), master, SimHost::observerPort, dialler));
        } else if (effect instanceof Effect.ProbeHost ask) {
            askMachine(ask.link());
        } else if (effect instanceof Effect.ListenForObservers) {
            isListeningForObservers = true;
        } else if (effect instanceof Effect.StopListeningForObservers) {
            isListeningForObservers = false;
        } else if (effect instanceof Effect.ListenForLearners) {
            listen();
        } else if (effect instanceof Effect.StopListening) {
            isListening = false;
        } else if (effect instanceof Effect.SendSnapshotPiece send) {
            sendPiece(send);
        } else if (effect instanceof Effect.AwaitWritable await) {
            tellWhenTaken(await.link());
        } else if (effect instanceof Effect.AdmitRequest admit) {
            admit(admit.link());
        } else if (effect instanceof Effect.PauseReads pause) {
            setPaused(pause.link(), true);
        } else if (effect instanceof Effect.ResumeReads resume) {
            setPaused(resume.link(), false);
        } else {
            throw new IllegalArgumentException("not a network effect: " + effect);
        }
    }

    private void send(LinkId id, Bytes frame) {
        send(id, frame, frame::length);
    }

    private void send(LinkId id, Object message, IntSupplier sizeBytes) {
        Link link = links.get(id);
        if (link != null) {
            link.output.send(message, sizeBytes);
        }
    }

    private static Bytes encoded(SnapshotPiece piece) {
        JuteWriter out = new JuteWriter();
        SnapshotEncoder.encodeForWire(piece, out);
        return out.toBytes();
    }

    private static Bytes encoded(Reply reply) {
        JuteWriter out = new JuteWriter();
        reply.encode(out);
        return out.toBytes();
    }

    private void sendPacket(Effect.SendPacket send) {
        boolean isCoded = host.world().plan().isCoded();
        QuorumPacket packet = isCoded ? QuorumPacket.decode(send.packet().encode()) : send.packet();
        Bytes data = packet.data();
        send(send.link(), packet, () -> QuorumPacket.MIN_BYTES + (data == null ? 0 : data.length()));
    }

    private void sendPiece(Effect.SendSnapshotPiece send) {
        if (host.world().plan().isCoded()) {
            Bytes bytes = encoded(send.piece());
            int cut = host.chance().below(bytes.length() + 1);
            send(send.link(), bytes.slice(0, cut));
            send(send.link(), bytes.slice(cut, bytes.length()));
        } else {
            send(send.link(), send.piece(), () -> encoded(send.piece()).length());
        }
        tellWhenTaken(send.link());
    }

    private void tellWhenTaken(LinkId id) {
        Link link = links.get(id);
        if (link != null) {
            link.output.whenDrained(() -> reportWritable(id));
        }
    }

    private void reportWritable(LinkId id) {
        process.after(1 + host.chance().below((int) host.world().plan().takingNanos()), () -> {
            if (links.containsKey(id)) {
                process.deliver(new Event.LinkWritable(id));
            }
        });
    }

    private void close(Effect.CloseLink close) {
        Link link = links.remove(close.link());
        if (link != null) {
            link.requests.close();
            link.output.close("closed by server " + host.sid() + ": " + close.reason(), close.discardsOutput());
            if (link.isClient && close.discardsOutput()) {
                host.world().finalChecks().evicted(process, link.stream);
            }
        } else if (dials.remove(close.link())) {
            abandonedDials.add(close.link());
        }
        host.checks().linkEnded(close.link());
    }

    private void admit(LinkId id) {
        Link link = links.get(id);
        if (link != null) {
            link.requests.admit();
        }
    }

    private void setPaused(LinkId id, boolean isPaused) {
        Link link = links.get(id);
        if (link != null) {
            link.requests.setPaused(isPaused);
        }
    }

    /** Starts listening. If the port is unavailable, the host reports that and keeps retrying. */
    private void listen() {
        isListening = true;
        String problem = host.world().quorumPorts().problem(host.sid());
        if (problem != null) {
            process.after(0, () -> process.deliver(new Event.QuorumPortChecked(problem)));
        }
    }

    private void askMachine(LinkId id) {
        Link link = links.get(id);
        if (link != null && link.port != null) {
            link.port.accept(new ReachabilityProbe(process, id));
        }
    }

    private void dial(LinkId id, Consumer<VirtualNetwork.Dialler> port) {
        dials.add(id);
        port.accept(new VirtualNetwork.Dialler() {
            @Override
            public @Nullable StreamEnd connected(Stream stream) {
                if (process.isGone() || abandonedDials.remove(id)) {
                    return null;
                }
                dials.remove(id);
                Link link = add(id, stream, 0, false);
                link.port = port;
                process.deliver(new Event.LeaderLinkUp(id));
                return link;
            }

            @Override
            public void failed(String reason) {
                if (dials.remove(id)) {
                    process.deliver(new Event.LinkDown(id, reason));
                }
            }
        });
    }
}
