package io.matriarch.cli.ensemble;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.quorum.Capabilities;
import io.matriarch.wire.quorum.LeaderInfo;
import io.matriarch.wire.quorum.LearnerInfo;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A quorum port that follows a script for one observer after the other: handshake, then what it is told to say. */
final class FakeLeader implements Closeable {
    private static final int FOREVER_MILLIS = 30_000;

    private final ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    private final List<QuorumPacket> heard = Collections.synchronizedList(new ArrayList<>());
    private volatile @Nullable Socket observer;

    /**
     * The script for one connection.
     *
     * @param configuration the text in NEWLEADER
     * @param closes whether the leader closes the connection after {@code live}
     */
    record Script(
            long epoch, List<QuorumPacket> history, String configuration, List<QuorumPacket> live, boolean closes) {}

    /** Follows one script for each connection. The last one is repeated. */
    FakeLeader(Script... scripts) throws IOException {
        Thread thread = new Thread(
                () -> {
                    for (int i = 0; !port.isClosed(); i++) {
                        serve(scripts[Math.min(i, scripts.length - 1)]);
                    }
                },
                "fake-leader");
        thread.setDaemon(true);
        thread.start();
    }

    /** A leader of epoch 2 that sends all its history and {@code live} afterwards. */
    static FakeLeader of(List<QuorumPacket> history, List<QuorumPacket> live) throws IOException {
        return new FakeLeader(new Script(2, history, "", live, false));
    }

    /** Returns its line in a configuration. */
    String line(long sid) {
        return "server.%d=127.0.0.1:%d:1:participant\n".formatted(sid, port.getLocalPort());
    }

    /** A configuration that names it as server 7. */
    Path config(Path directory) throws IOException {
        return Files.writeString(directory.resolve("zoo.cfg"), "dataDir=/nowhere\n" + line(7));
    }

    /** What the observer sent. */
    List<QuorumPacket> heard() {
        return List.copyOf(heard);
    }

    List<QuorumPacket> heard(int type) {
        return heard().stream().filter(packet -> packet.type() == type).toList();
    }

    /** Sends a packet to the current observer, after its script has ended. */
    void send(QuorumPacket packet) throws IOException {
        send(Objects.requireNonNull(observer), packet);
    }

    private void serve(Script script) {
        try (Socket socket = port.accept()) {
            observer = socket;
            socket.setSoTimeout(FOREVER_MILLIS);
            DataInputStream in = new DataInputStream(socket.getInputStream());
            heard.add(read(in));
            Bytes version = new LeaderInfo(LearnerInfo.PROTOCOL_VERSION, Capabilities.NONE).encode();
            send(
                    socket,
                    QuorumPacket.of(
                            PacketType.LEADERINFO, Zxid.of(script.epoch(), 0).value(), version));
            heard.add(read(in));
            for (QuorumPacket packet : script.history()) {
                send(socket, packet);
                if (packet.type() == PacketType.SNAP) {
                    sendEmptySnapshot(new DataOutputStream(socket.getOutputStream()));
                }
            }
            send(
                    socket,
                    QuorumPacket.of(
                            PacketType.NEWLEADER,
                            Zxid.of(script.epoch(), 0).value(),
                            Bytes.utf8(script.configuration())));
            heard.add(read(in));
            send(socket, QuorumPacket.of(PacketType.UPTODATE, -1));
            for (QuorumPacket packet : script.live()) {
                send(socket, packet);
            }
            if (script.closes()) {
                socket.shutdownOutput();
            }
            while (true) {
                heard.add(read(in));
            }
        } catch (IOException e) {
            // The other side has gone.
        }
    }

    private static void send(Socket socket, QuorumPacket packet) throws IOException {
        socket.getOutputStream().write(packet.encode().toByteArray());
    }

    /** Sends a tree that has only its root (ZAB-9). */
    private static void sendEmptySnapshot(DataOutputStream out) throws IOException {
        out.write(new byte[4 * Integer.BYTES]); // no sessions, no ACLs, the empty path, no data
        out.writeLong(-1); // the open ACL
        out.write(new byte[6 * Long.BYTES + 3 * Integer.BYTES]); // the Stat
        for (String text : List.of("/", "BenWasHere")) {
            out.writeInt(text.length());
            out.writeBytes(text);
        }
    }

    private static QuorumPacket read(DataInputStream in) throws IOException {
        byte[] head = in.readNBytes(16);
        if (head.length < 16) {
            throw new IOException("closed");
        }
        int length = Math.max(0, new JuteReader(Bytes.wrap(head, 12, 4)).readInt());
        byte[] rest = in.readNBytes(length + 4);
        byte[] all = new byte[head.length + rest.length];
        System.arraycopy(head, 0, all, 0, head.length);
        System.arraycopy(rest, 0, all, head.length, rest.length);
        return QuorumPacket.decode(Bytes.wrap(all));
    }

    @Override
    public void close() throws IOException {
        port.close();
    }
}
