package io.matriarch.compat.script;

import io.matriarch.harness.client.RawConnection;
import io.matriarch.harness.client.Writes;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.ConnectRequest;
import io.matriarch.wire.client.ConnectResponse;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/** What only bytes can try: CLIENT-2 to CLIENT-4, CLIENT-6.1, CLIENT-7. */
final class RawSteps {
    private static final Bytes NO_PASSWORD = Bytes.wrap(new byte[ConnectResponse.PASSWORD_BYTES]);

    private RawSteps() {}

    /** Something a peer sends, and what it gets. */
    private interface Exchange {
        String run(RawConnection connection, InetSocketAddress server) throws IOException;
    }

    /** The outcomes of all exchanges with this server, each as {@code name -> outcome}. */
    static List<String> play(InetSocketAddress server) throws IOException {
        List<String> transcript = new ArrayList<>();
        for (Map.Entry<String, Exchange> exchange : exchanges().entrySet()) {
            try (RawConnection connection = new RawConnection(server)) {
                transcript.add(exchange.getKey() + " -> " + exchange.getValue().run(connection, server));
            }
        }
        return transcript;
    }

    private static Map<String, Exchange> exchanges() {
        Map<String, Exchange> all = new LinkedHashMap<>();
        handshakes(all);
        frames(all);
        requests(all);
        return all;
    }

    private static void handshakes(Map<String, Exchange> all) {
        all.put("N12: with the readOnly byte", (c, s) -> {
            c.send(new ConnectRequest(0, 0, 10_000, 0, NO_PASSWORD, true, false).encode());
            return session(c.receive());
        });
        all.put("N12: without it", (c, s) -> {
            c.send(new ConnectRequest(0, 0, 10_000, 0, NO_PASSWORD, false, false).encode());
            return session(c.receive());
        });
        all.put("with an empty password", (c, s) -> {
            c.send(new ConnectRequest(0, 0, 10_000, 0, Bytes.EMPTY, true, false).encode());
            return session(c.receive());
        });
        all.put("N1: a short timeout", (c, s) -> session(c.openSession(1)));
        all.put("N1: a long timeout", (c, s) -> session(c.openSession(3_600_000)));
        all.put("N1: a negative timeout", (c, s) -> session(c.openSession(-1)));
        all.put("N10: a client that saw the future", (c, s) -> {
            c.send(new ConnectRequest(0, Long.MAX_VALUE, 10_000, 0, NO_PASSWORD, true, false).encode());
            return session(c.receive());
        });
        all.put("N3: a session nobody knows", (c, s) -> {
            c.send(new ConnectRequest(0, 0, 10_000, 0x123456789L, NO_PASSWORD, true, false).encode());
            return session(c.receive()) + (c.isClosedByServer() ? ", closed" : "");
        });
        all.put("N3: the wrong password", (c, s) -> {
            byte[] opened = c.openSession(10_000);
            try (RawConnection thief = new RawConnection(s)) {
                thief.send(
                        new ConnectRequest(0, 0, 10_000, ByteBuffer.wrap(opened).getLong(8), NO_PASSWORD, true, false)
                                .encode());
                return session(thief.receive()) + (thief.isClosedByServer() ? ", closed" : "");
            }
        });
        all.put("N2: resumed with the right password", (c, s) -> {
            ConnectResponse first = ConnectResponse.decode(Bytes.wrap(c.openSession(10_000)));
            try (RawConnection again = new RawConnection(s)) {
                again.send(new ConnectRequest(0, 0, 20_000, first.sessionId(), first.passwd(), true, false).encode());
                byte[] resumed = again.receive();
                boolean isSame = resumed != null && ByteBuffer.wrap(resumed).getLong(8) == first.sessionId();
                return session(resumed)
                        + (isSame ? ", the same" : ", another")
                        + (c.isClosedByServer() ? ", the old connection closed" : "");
            }
        });
    }

    private static void frames(Map<String, Exchange> all) {
        all.put("a first frame of length 0", (c, s) -> {
            c.sendRaw(fields -> fields.writeInt(0));
            return reply(c.receive());
        });
        all.put("a first frame of length -1", (c, s) -> {
            c.sendRaw(fields -> fields.writeInt(-1));
            return reply(c.receive());
        });
        all.put("a first frame of 2 GB", (c, s) -> {
            c.sendRaw(fields -> fields.writeInt(Integer.MAX_VALUE));
            return reply(c.receive());
        });
        all.put("a frame above jute.maxbuffer", (c, s) -> {
            c.openSession(10_000);
            c.sendRaw(fields -> fields.writeInt(1048577));
            return reply(c.receive());
        });
        all.put("a frame too short for a header", (c, s) -> {
            c.openSession(10_000);
            c.send(fields -> fields.writeInt(1));
            return reply(c.receive());
        });
        all.put("a frame in many pieces", (c, s) -> {
            c.openSession(10_000);
            for (int piece : new int[] {0, 0, 0, 8, 0, 0, 0, 5, 0, 0, 0, OpCode.PING}) {
                c.sendRaw(fields -> fields.writeByte(piece));
            }
            return reply(c.receive());
        });
        all.put("a body cut short", (c, s) -> {
            c.openSession(10_000);
            c.send(header(7, OpCode.EXISTS));
            String first = reply(c.receive());
            c.send(header(8, OpCode.PING));
            return first + ", then " + reply(c.receive());
        });
        all.put("a path of a length that is not there", (c, s) -> {
            c.openSession(10_000);
            c.send(fields -> {
                header(7, OpCode.EXISTS).write(fields);
                fields.writeInt(1_000_000);
                fields.writeByte(1);
            });
            return reply(c.receive());
        });
    }

    private static void requests(Map<String, Exchange> all) {
        all.put("a ping under another xid", (c, s) -> {
            c.openSession(10_000);
            c.send(header(5, OpCode.PING));
            return reply(c.receive());
        });
        all.put("C5: an unknown operation", (c, s) -> {
            c.openSession(10_000);
            c.send(header(5, 888));
            return reply(c.receive()) + (c.isClosedByServer() ? ", closed" : "");
        });
        all.put("operation 0", (c, s) -> {
            c.openSession(10_000);
            c.send(header(5, 0));
            return reply(c.receive()) + (c.isClosedByServer() ? ", closed" : "");
        });
        all.put("bytes after the record are ignored", (c, s) -> {
            c.openSession(10_000);
            c.send(fields -> {
                header(5, OpCode.EXISTS).write(fields);
                fields.write(exists("/").encode().toByteArray());
                fields.writeLong(42);
            });
            return reply(c.receive());
        });
        all.put("setWatches under a positive xid", (c, s) -> {
            c.openSession(10_000);
            // Matriarch's response repeats the request's zxid (CLIENT-13.7).
            List<String> none = List.of();
            c.send(5, new Request.SetWatches(1, none, none, none, none, none, false));
            return reply(c.receive());
        });
        all.put("requests sent before the handshake is answered", (c, s) -> {
            c.send(new ConnectRequest(0, 0, 10_000, 0, NO_PASSWORD, true, false).encode());
            c.send(1, exists("/"));
            c.send(2, exists("/missing"));
            return session(c.receive()) + ", " + reply(c.receive()) + ", " + reply(c.receive());
        });
        all.put("answers in the order of requests, reads behind writes", (c, s) -> {
            c.openSession(10_000);
            StringJoiner replies = new StringJoiner(", ");
            for (int xid = 1; xid <= 3; xid++) {
                c.send(10 * xid, Writes.create("/raw-" + xid, 0));
                c.send(10 * xid + 1, exists("/raw-" + xid));
            }
            for (int i = 0; i < 6; i++) {
                replies.add(reply(c.receive()));
            }
            return replies.toString();
        });
        all.put("unknown create flags", (c, s) -> {
            c.openSession(10_000);
            c.send(5, Writes.create("/raw-flags", 9));
            return reply(c.receive());
        });
        for (String path : List.of("", "foo", "/a//b", "/a/", "/./a", "/a/..", "/\u0001", "/\u007f", "/\ufff0")) {
            all.put("C10: create of '" + path + "'", (c, s) -> {
                c.openSession(10_000);
                c.send(5, Writes.create(path, 0));
                return reply(c.receive());
            });
        }
        all.put("N7: what follows the end of a session", (c, s) -> {
            c.openSession(10_000);
            c.send(header(5, OpCode.CLOSE_SESSION));
            c.send(6, Writes.create("/raw-never", 0));
            // Apache drops what follows or refuses it with -112, as its threads happen to run (CLIENT-10.4).
            return reply(c.receive()) + (c.isClosedByServer() ? ", closed" : "");
        });
        all.put("N7: it was not carried out", (c, s) -> {
            c.openSession(10_000);
            c.send(5, exists("/raw-never"));
            return reply(c.receive());
        });
    }

    private static RawConnection.Content header(int xid, int type) {
        return fields -> {
            fields.writeInt(xid);
            fields.writeInt(type);
        };
    }

    private static Request exists(String path) {
        return new Request.Exists(path, false);
    }

    private static String session(byte[] response) {
        if (response == null) {
            return "closed";
        }
        ByteBuffer fields = ByteBuffer.wrap(response);
        return "session of " + response.length + " bytes, version " + fields.getInt(0) + ", timeout "
                + fields.getInt(4) + (fields.getLong(8) == 0 ? ", no id" : ", an id") + ", password of "
                + fields.getInt(16);
    }

    private static String reply(byte[] content) {
        if (content == null) {
            return "closed";
        }
        ByteBuffer fields = ByteBuffer.wrap(content);
        long zxid = fields.getLong(4);
        return "xid " + fields.getInt(0) + (zxid > 0 ? " zxid" : " zxid " + zxid) + " error " + fields.getInt(12) + " "
                + content.length + " bytes";
    }
}
