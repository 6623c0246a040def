package io.matriarch.compat.clients;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** A DNS server on the loopback interface that responds to every query with one SRV record for a port of {@code localhost}. */
final class SrvResponder implements AutoCloseable {
    private static final int HEADER_BYTES = 12;
    private static final short SRV = 33;
    private static final byte[] TARGET = "\011localhost\0".getBytes(StandardCharsets.US_ASCII);

    private final DatagramSocket socket;

    SrvResponder(int port) throws IOException {
        socket = new DatagramSocket(0, InetAddress.getLoopbackAddress());
        new Thread(() -> serve(port), "srv-responder").start();
    }

    String address() {
        return "127.0.0.1:" + socket.getLocalPort();
    }

    private void serve(int port) {
        try {
            while (true) {
                byte[] bytes = new byte[512];
                DatagramPacket packet = new DatagramPacket(bytes, bytes.length);
                socket.receive(packet);
                int nameEnd = HEADER_BYTES;
                while (bytes[nameEnd] != 0) {
                    nameEnd++;
                }
                ByteBuffer reply = ByteBuffer.wrap(bytes);
                reply.putShort(2, (short) 0x8580).putShort(6, (short) 1).putInt(8, 0); // one answer, no other records
                reply.position(nameEnd + 5).putShort((short) (0xc000 | HEADER_BYTES)); // the question's name
                reply.putShort(SRV).putShort((short) 1).putInt(60).putShort((short) (6 + TARGET.length));
                reply.putInt(0).putShort((short) port).put(TARGET);
                socket.send(new DatagramPacket(bytes, reply.position(), packet.getSocketAddress()));
            }
        } catch (IOException e) {
            // The socket is closed.
        }
    }

    @Override
    public void close() {
        socket.close();
    }
}
