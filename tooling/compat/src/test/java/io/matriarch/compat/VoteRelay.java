package io.matriarch.compat;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.election.VoteDatagram;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.CopyOnWriteArrayList;

/** Stands between the election ports of servers that vote in datagrams, keeps what it hears, and loses, doubles and delays some. */
final class VoteRelay implements AutoCloseable {
    private static final int MOST_BYTES = 100;
    private static final int LATEST_MILLIS = 1_000;

    /** The way from one server to another. */
    record Way(int from, int to) {
        Way back() {
            return new Way(to, from);
        }
    }

    /** What passed, or should have. */
    record Heard(int from, VoteDatagram datagram) {}

    private final Map<Way, DatagramSocket> sockets = new HashMap<>();
    private final Map<Way, InetSocketAddress> receivers = new HashMap<>();
    private final List<Heard> heard = new CopyOnWriteArrayList<>();
    private final Timer timer = new Timer("late-votes", true);
    private final Random random = new Random(7);
    private volatile int harmedPercent;

    /** From now on so many are lost, doubled or late, as many each. */
    void harm(int percent) {
        harmedPercent = percent;
    }

    /** What passed so far, or should have. */
    List<Heard> heard() {
        return heard;
    }

    /** What {@code way.from()} sends to {@code at} is for {@code receiver}. Begins to pass nothing on yet. */
    void add(Way way, String at, String receiver, int port) throws IOException {
        sockets.put(way, new DatagramSocket(port, InetAddress.getByName(at)));
        receivers.put(way, new InetSocketAddress(receiver, port));
    }

    void start() {
        for (Way way : sockets.keySet()) {
            Thread thread = new Thread(() -> pass(way), "votes-" + way);
            thread.setDaemon(true);
            thread.start();
        }
    }

    private void pass(Way way) {
        DatagramSocket socket = sockets.get(way);
        while (!socket.isClosed()) {
            DatagramPacket packet = new DatagramPacket(new byte[MOST_BYTES], MOST_BYTES);
            try {
                socket.receive(packet);
            } catch (IOException closed) {
                return;
            }
            byte[] body = Arrays.copyOf(packet.getData(), packet.getLength());
            note(way.from, body);
            passOrHarm(way, body);
        }
    }

    private void note(int from, byte[] body) {
        try {
            heard.add(new Heard(from, VoteDatagram.decode(Bytes.wrap(body))));
        } catch (MalformedException e) {
            throw new IllegalStateException("server " + from + " sent what is no vote", e);
        }
    }

    private synchronized void passOrHarm(Way way, byte[] body) {
        boolean isHarmed = random.nextInt(100) < harmedPercent;
        switch (isHarmed ? random.nextInt(3) : -1) {
            case 0 -> {} // lost
            case 1 -> {
                send(way, body);
                send(way, body);
            }
            case 2 ->
                timer.schedule(
                        new TimerTask() {
                            @Override
                            public void run() {
                                send(way, body);
                            }
                        },
                        random.nextInt(LATEST_MILLIS));
            default -> send(way, body);
        }
    }

    /** From where the receiver knows the sender. */
    private void send(Way way, byte[] body) {
        try {
            sockets.get(way.back()).send(new DatagramPacket(body, body.length, receivers.get(way)));
        } catch (IOException unreachable) {
            // as any other that is lost
        }
    }

    @Override
    public void close() {
        timer.cancel();
        sockets.values().forEach(DatagramSocket::close);
    }
}
