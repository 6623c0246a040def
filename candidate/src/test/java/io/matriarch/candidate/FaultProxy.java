package io.matriarch.candidate;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** A TCP proxy between clients and one server that can drop a chosen request or its reply, and then closes the connection. */
final class FaultProxy implements AutoCloseable {
    private static final int NOTHING = Integer.MIN_VALUE;
    /** A connect response with a timeout of zero, which means that the session has expired. */
    private static final byte[] EXPIRED = ByteBuffer.allocate(37).putInt(16, 16).array();

    private final ServerSocket clients;
    private final int serverPort;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private volatile boolean isBehind;
    private final AtomicInteger cutAt = new AtomicInteger(NOTHING);
    private volatile Interceptor interceptor = request -> Cut.NONE;

    /** What is lost together with the connection. */
    enum Cut {
        NONE,
        REQUEST,
        REPLY
    }

    /** @param text the whole frame as Latin-1, to search for paths */
    record Request(long sessionId, int operation, String text) {}

    interface Interceptor {
        /** Called before a request is forwarded. May block to delay it. */
        Cut on(Request request);

        /** Called before a connect request is forwarded, with 0 for a new session. False answers that the session has expired. */
        default boolean admits(long sessionId) {
            return true;
        }
    }

    FaultProxy(int serverPort) throws IOException {
        this.serverPort = serverPort;
        clients = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        inBackground(this::accept);
    }

    String address() {
        return "127.0.0.1:" + clients.getLocalPort();
    }

    void intercept(Interceptor next) {
        interceptor = next;
    }

    /** Cuts the connection over which the next request of this operation (ZooDefs.OpCode) comes. */
    void cutAt(int operation) {
        isBehind = false;
        cutAt.set(operation);
    }

    /** The same once that request has reached the server: it is carried out, and its answer is lost. */
    void cutBehind(int operation) {
        isBehind = true;
        cutAt.set(operation);
    }

    /** Whether a cut that was ordered is still to come. */
    boolean isWhole() {
        return cutAt.get() != NOTHING;
    }

    private interface Task {
        void run() throws IOException;
    }

    private static void inBackground(Task task) {
        Thread thread = new Thread(() -> {
            try {
                task.run();
            } catch (IOException e) {
                // One end hung up.
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    private void accept() throws IOException {
        while (true) {
            Link link = new Link(clients.accept(), new Socket(InetAddress.getLoopbackAddress(), serverPort));
            inBackground(() -> link.pump(link::passRequests));
            inBackground(() -> link.pump(link::passReplies));
        }
    }

    private final class Link {
        private final Socket client;
        private final Socket server;
        private volatile long sessionId;
        private volatile int lostXid = NOTHING;

        Link(Socket client, Socket server) throws IOException {
            this.client = client;
            this.server = server;
            client.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
            sockets.add(client);
        }

        void pump(Task direction) throws IOException {
            try (client;
                    server) {
                direction.run();
            } finally {
                sockets.remove(client);
            }
        }

        void passRequests() throws IOException {
            DataInputStream in = new DataInputStream(new BufferedInputStream(client.getInputStream()));
            byte[] connect = read(in);
            if (!interceptor.admits(ByteBuffer.wrap(connect).getLong(16))) {
                write(EXPIRED, client);
                in.transferTo(OutputStream.nullOutputStream());
                return;
            }
            write(connect, server);
            while (true) {
                byte[] frame = read(in);
                Cut cut = decide(frame);
                if (cut == Cut.REQUEST) {
                    return;
                }
                if (cut == Cut.REPLY) {
                    lostXid = ByteBuffer.wrap(frame).getInt(0);
                    write(frame, server);
                    in.transferTo(OutputStream.nullOutputStream());
                    return;
                }
                write(frame, server);
            }
        }

        private Cut decide(byte[] frame) {
            int operation = ByteBuffer.wrap(frame).getInt(4);
            if (cutAt.compareAndSet(operation, NOTHING)) {
                return isBehind ? Cut.REPLY : Cut.REQUEST;
            }
            return interceptor.on(new Request(sessionId, operation, new String(frame, StandardCharsets.ISO_8859_1)));
        }

        void passReplies() throws IOException {
            DataInputStream in = new DataInputStream(new BufferedInputStream(server.getInputStream()));
            byte[] frame = read(in);
            sessionId = ByteBuffer.wrap(frame).getLong(8);
            do {
                write(frame, client);
                frame = read(in);
            } while (ByteBuffer.wrap(frame).getInt(0) != lostXid);
        }
    }

    private static byte[] read(DataInputStream in) throws IOException {
        byte[] frame = new byte[in.readInt()];
        in.readFully(frame);
        return frame;
    }

    private static void write(byte[] frame, Socket to) throws IOException {
        to.getOutputStream()
                .write(ByteBuffer.allocate(4 + frame.length)
                        .putInt(frame.length)
                        .put(frame)
                        .array());
    }

    /** Closes every connection and refuses new ones. */
    @Override
    public void close() throws IOException {
        clients.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
