package io.matriarch.harness.load;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Encodes and decodes the few messages that the benchmarks use (CLIENT-2-5). Encoders return a whole frame with its length prefix. Decoders
 * take the frame's content without the prefix.
 */
final class Frames {
    static final int LENGTH_BYTES = 4;
    /** The offset of the xid in a request frame, including the length prefix. */
    static final int XID_OFFSET = LENGTH_BYTES;

    static final int NODE_EXISTS = -110;

    private static final int CONNECT_BYTES = 45;
    private static final int REQUEST_HEADER_BYTES = 8;
    private static final int ANY_VERSION = -1;
    private static final byte[] WORLD = "world".getBytes(StandardCharsets.UTF_8);
    private static final byte[] ANYONE = "anyone".getBytes(StandardCharsets.UTF_8);
    private static final int CREATE = 1;
    private static final int EXISTS = 3;
    private static final int GET_DATA = 4;
    private static final int SET_DATA = 5;
    private static final int SYNC = 9;
    private static final int MULTI = 14;
    private static final int AUTH = 100;
    private static final int CLOSE_SESSION = -11;
    private static final int MULTI_HEADER_BYTES = 9;
    private static final int EPHEMERAL = 1;
    private static final int PASSWORD_BYTES = 16;
    private static final int ALL_PERMISSIONS = 31;

    private Frames() {}

    /**
     * The server's response to a handshake. {@code timeoutMillis <= 0} means that the session has expired. The two password fields hold the
     * 16-byte password.
     */
    record Session(int timeoutMillis, long id, long passwordHigh, long passwordLow) {
        /** The value before the first handshake. */
        static final Session NONE = new Session(0, 0, 0, 0);
    }

    static byte[] connect(long lastZxidSeen, int timeoutMillis, Session resumed) {
        byte[] frame = new byte[LENGTH_BYTES + CONNECT_BYTES];
        ByteBuffer buffer = ByteBuffer.wrap(frame).putInt(CONNECT_BYTES).putInt(0);
        buffer.putLong(lastZxidSeen).putInt(timeoutMillis).putLong(resumed.id());
        buffer.putInt(PASSWORD_BYTES).putLong(resumed.passwordHigh()).putLong(resumed.passwordLow());
        return frame;
    }

    static Session session(ByteBuffer content) throws IOException {
        content.getInt();
        int timeoutMillis = content.getInt();
        long id = content.getLong();
        if (content.getInt() != PASSWORD_BYTES) {
            throw new IOException("invalid session password: expected " + PASSWORD_BYTES + " bytes");
        }
        return new Session(timeoutMillis, id, content.getLong(), content.getLong());
    }

    /** Encodes a create request. The caller fills in the xid at {@link #XID_OFFSET}. */
    static byte[] create(String path, byte[] data) {
        return create(path, data, 0);
    }

    static byte[] createEphemeral(String path) {
        return create(path, new byte[0], EPHEMERAL);
    }

    private static byte[] create(String path, byte[] data, int flags) {
        byte[] name = path.getBytes(StandardCharsets.UTF_8);
        byte[] frame = request(CREATE, createBytes(name, data));
        putCreate(body(frame), name, data, flags);
        return frame;
    }

    private static int createBytes(byte[] name, byte[] data) {
        return 4 + name.length + 4 + data.length + 4 + 4 + 4 + WORLD.length + 4 + ANYONE.length + 4;
    }

    private static void putCreate(ByteBuffer buffer, byte[] name, byte[] data, int flags) {
        putBuffer(buffer, name);
        putBuffer(buffer, data);
        buffer.putInt(1).putInt(ALL_PERMISSIONS);
        putBuffer(buffer, WORLD);
        putBuffer(buffer, ANYONE);
        buffer.putInt(flags);
    }

    /** Encodes a multi that creates all the znodes. */
    static byte[] createAll(List<String> paths, byte[] data) {
        List<byte[]> names =
                paths.stream().map(p -> p.getBytes(StandardCharsets.UTF_8)).toList();
        int bytes = MULTI_HEADER_BYTES;
        for (byte[] name : names) {
            bytes += MULTI_HEADER_BYTES + createBytes(name, data);
        }
        byte[] frame = request(MULTI, bytes);
        ByteBuffer buffer = body(frame);
        for (byte[] name : names) {
            buffer.putInt(CREATE).put((byte) 0).putInt(-1);
            putCreate(buffer, name, data, 0);
        }
        buffer.putInt(-1).put((byte) 1).putInt(-1);
        return frame;
    }

    /** Encodes a closeSession request. The server responds and closes the connection. */
    static byte[] closeSession() {
        return request(CLOSE_SESSION, 0);
    }

    static byte[] sync(String path) {
        byte[] name = path.getBytes(StandardCharsets.UTF_8);
        byte[] frame = request(SYNC, 4 + name.length);
        putBuffer(body(frame), name);
        return frame;
    }

    static byte[] auth(String scheme, String auth) {
        byte[] name = scheme.getBytes(StandardCharsets.UTF_8);
        byte[] secret = auth.getBytes(StandardCharsets.UTF_8);
        byte[] frame = request(AUTH, 4 + 4 + name.length + 4 + secret.length);
        ByteBuffer buffer = body(frame).putInt(0);
        putBuffer(buffer, name);
        putBuffer(buffer, secret);
        return frame;
    }

    static byte[] setData(String path, byte[] data) {
        byte[] name = path.getBytes(StandardCharsets.UTF_8);
        byte[] frame = request(SET_DATA, 4 + name.length + 4 + data.length + 4);
        ByteBuffer buffer = body(frame);
        putBuffer(buffer, name);
        putBuffer(buffer, data);
        buffer.putInt(ANY_VERSION);
        return frame;
    }

    static byte[] getData(String path) {
        byte[] name = path.getBytes(StandardCharsets.UTF_8);
        byte[] frame = request(GET_DATA, 4 + name.length + 1);
        putBuffer(body(frame), name);
        return frame;
    }

    /** Encodes an exists request that sets a watch. */
    static byte[] watch(String path) {
        byte[] name = path.getBytes(StandardCharsets.UTF_8);
        byte[] frame = request(EXISTS, 4 + name.length + 1);
        putBuffer(body(frame), name);
        frame[frame.length - 1] = 1;
        return frame;
    }

    static boolean isGetData(byte[] request) {
        return ByteBuffer.wrap(request).getInt(LENGTH_BYTES + 4) == GET_DATA;
    }

    private static byte[] request(int type, int bodyBytes) {
        byte[] frame = new byte[LENGTH_BYTES + REQUEST_HEADER_BYTES + bodyBytes];
        ByteBuffer.wrap(frame)
                .putInt(REQUEST_HEADER_BYTES + bodyBytes)
                .putInt(0)
                .putInt(type);
        return frame;
    }

    private static ByteBuffer body(byte[] frame) {
        return ByteBuffer.wrap(frame).position(LENGTH_BYTES + REQUEST_HEADER_BYTES);
    }

    private static void putBuffer(ByteBuffer frame, byte[] bytes) {
        frame.putInt(bytes.length).put(bytes);
    }
}
