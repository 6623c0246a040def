package io.matriarch.compat.parity;

import io.matriarch.harness.ensemble.Background;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The DNS server of a {@link HostNetwork}. It has an A record and a PTR record for each host, and can fail. Thread-safe. */
final class NameServer implements AutoCloseable {
    private static final int HEADER_BYTES = 12;
    private static final int TYPE_A = 1;
    private static final int TYPE_PTR = 12;
    private static final int AUTHORITATIVE_RESPONSE = 0x8580;
    private static final int SERVER_FAILURE = 2;
    private static final int NO_SUCH_NAME = 3;

    /** The reactions to a query. */
    enum Reply {
        NORMAL,
        SERVFAIL,
        NXDOMAIN,
        NONE
    }

    private final HostNetwork network;
    private final DatagramSocket socket;
    private volatile Reply reply = Reply.NORMAL;

    NameServer(HostNetwork network) throws IOException {
        this.network = network;
        socket = new DatagramSocket(new InetSocketAddress(network.nameServerAddress(), 53));
        var _ = Background.run(this::serve);
    }

    void replyWith(Reply next) {
        reply = next;
    }

    @Override
    public void close() {
        socket.close();
    }

    private void serve() {
        while (!socket.isClosed()) {
            DatagramPacket query = new DatagramPacket(new byte[512], 512);
            try {
                socket.receive(query);
                if (reply != Reply.NONE) {
                    byte[] response = respond(query.getData());
                    socket.send(new DatagramPacket(response, response.length, query.getSocketAddress()));
                }
            } catch (IOException e) {
                // The socket was closed, or the host has changed its address.
            }
        }
    }

    private byte[] respond(byte[] bytes) {
        ByteBuffer query = ByteBuffer.wrap(bytes);
        List<String> labels = new ArrayList<>();
        query.position(HEADER_BYTES);
        for (int length = query.get(); length > 0; length = query.get()) {
            labels.add(new String(bytes, query.position(), length, StandardCharsets.US_ASCII));
            query.position(query.position() + length);
        }
        int type = query.getShort();
        int questionEnd = query.position() + Short.BYTES;
        String name = String.join(".", labels);
        Optional<InetAddress> host = network.hosts().stream()
                .map(network::address)
                .filter(address -> name.equals(address.getHostName()) || name.equals(reverseName(address)))
                .findFirst();
        Reply now = reply;
        int code = now == Reply.SERVFAIL ? SERVER_FAILURE : now == Reply.NXDOMAIN || host.isEmpty() ? NO_SUCH_NAME : 0;
        boolean hasAnswer = code == 0 && (type == TYPE_A || type == TYPE_PTR);
        ByteBuffer response =
                ByteBuffer.allocate(1024).putShort(query.getShort(0)).putShort((short) (AUTHORITATIVE_RESPONSE | code));
        response.putShort((short) 1).putShort((short) (hasAnswer ? 1 : 0)).putInt(0);
        response.put(bytes, HEADER_BYTES, questionEnd - HEADER_BYTES);
        if (hasAnswer) {
            byte[] data =
                    type == TYPE_A ? host.get().getAddress() : encode(host.get().getHostName());
            // A pointer to the question's name, the type, the class IN and a TTL of 0.
            response.putShort((short) (0xC000 | HEADER_BYTES))
                    .putShort((short) type)
                    .putShort((short) 1)
                    .putInt(0);
            response.putShort((short) data.length).put(data);
        }
        byte[] packet = new byte[response.position()];
        response.get(0, packet);
        return packet;
    }

    private static String reverseName(InetAddress address) {
        List<String> bytes = Arrays.asList(address.getHostAddress().split("\\."));
        Collections.reverse(bytes);
        return String.join(".", bytes) + ".in-addr.arpa";
    }

    private static byte[] encode(String name) {
        return Stream.of(name.split("\\."))
                .map(label -> (char) label.length() + label)
                .collect(Collectors.joining("", "", "\0"))
                .getBytes(StandardCharsets.US_ASCII);
    }
}
