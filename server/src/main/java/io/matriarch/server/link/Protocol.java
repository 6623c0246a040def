package io.matriarch.server.link;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.quorum.AuthPacket;
import io.matriarch.wire.quorum.PacketType;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Recognizes a protocol from the first bytes of a connection. No prefix of a valid ZooKeeper or TLS message is treated as another
 * protocol, so a caller may ask again as more bytes arrive.
 */
public enum Protocol {
    CLIENT("the session request of a ZooKeeper client"),
    WORD("a four-letter word"),
    ELECTION("an election message"),
    QUORUM("a quorum packet"),
    SERVER_SASL("the SASL login of a server, meant for a quorum port"),
    TLS("a TLS handshake"),
    HTTP("an HTTP request"),
    HTTP2("an HTTP/2 or gRPC request, as an etcd client does"),
    PROXY_V1("a PROXY protocol v1 header"),
    PROXY_V2("a PROXY protocol v2 header"),
    SSH("an SSH greeting"),
    REDIS("a Redis command"),
    POSTGRESQL("a PostgreSQL startup message"),
    KAFKA("a Kafka request"),
    RMI("a JMX or Java RMI handshake"),
    TELNET("a telnet command"),
    TEXT("text in an unknown protocol"),
    /** Also the result while too few bytes have arrived. */
    UNKNOWN("data in an unknown protocol");

    /** Later bytes do not change the result. */
    static final int MAX_BYTES = 16;

    private static final List<String> HTTP_METHODS =
            List.of("GET ", "POST", "HEAD", "PUT ", "DELE", "OPTI", "PATC", "CONN", "TRAC");
    private static final int MIN_TEXT_BYTES = 8;
    private static final int POSTGRESQL_SSL_REQUEST = 80_877_103;
    private static final int POSTGRESQL_GSS_REQUEST = 80_877_104;
    /** Metadata, SaslHandshake and ApiVersions. */
    private static final List<Short> KAFKA_FIRST_REQUESTS = List.of((short) 3, (short) 17, (short) 18);

    private final String description;

    Protocol(String description) {
        this.description = description;
    }

    /** Returns words that follow "sent". They contain nothing of the input, which may hold a password. */
    String description() {
        return description;
    }

    /** Returns the protocol whose first message starts with {@code first}. */
    public static Protocol of(Bytes first) {
        int length = Math.min(first.length(), MAX_BYTES);
        if (length < Integer.BYTES) {
            return UNKNOWN;
        }
        ByteBuffer in = ByteBuffer.wrap(first.array(), first.offset(), length).slice();
        if (in.get(0) == 0) {
            return length < Long.BYTES ? UNKNOWN : ofLengthPrefixed(in);
        }
        Protocol binary = ofMagicNumber(in);
        return binary != UNKNOWN
                ? binary
                : ofText(new String(first.array(), first.offset(), length, StandardCharsets.ISO_8859_1));
    }

    private static Protocol ofMagicNumber(ByteBuffer in) {
        int first = in.get(0) & 0xff;
        boolean isTlsRecord = first >= 20 && first <= 24 && in.get(1) == 3;
        boolean isSslV2Hello = first >= 0x80 && in.get(2) == 1 && in.get(3) == 3;
        if (isTlsRecord || isSslV2Hello) {
            return TLS;
        } else if (in.limit() >= Long.BYTES && in.getLong(0) >> 1 == -65_536 >> 1) {
            return ELECTION; // either version of InitialMessage
        } else if (in.getInt(0) == (int) (AuthPacket.MAGIC >>> 32)) {
            return SERVER_SASL;
        }
        int second = in.get(1) & 0xff;
        return first == 0xff && second >= 0xf4 && second < 0xff ? TELNET : UNKNOWN;
    }

    private static Protocol ofLengthPrefixed(ByteBuffer in) {
        int first = in.getInt(0);
        int second = in.getInt(4);
        if (first == PacketType.FOLLOWERINFO || first == PacketType.OBSERVERINFO) {
            // The epoch can look like anything. The zxid's counter is zero, and the data is short.
            boolean isGreeting = in.limit() == MAX_BYTES && in.getInt(8) == 0 && in.getInt(12) >>> 8 == 0;
            if (isGreeting || in.limit() < MAX_BYTES) {
                return isGreeting ? QUORUM : UNKNOWN;
            }
        }
        // With or without the password and the readOnly flag. ClickHouse's clients use small protocol versions.
        if ((first == 28 || first == 29 || first == 44 || first == 45) && second >>> 8 == 0) {
            return CLIENT;
        } else if (first == 8 && (second == POSTGRESQL_SSL_REQUEST || second == POSTGRESQL_GSS_REQUEST)) {
            return POSTGRESQL;
        } else if (in.limit() < 14 || first < 10) {
            return UNKNOWN;
        } else if (in.getShort(4) == 3 && isLetter(in.get(8)) && isLetter(in.get(9))) {
            return POSTGRESQL; // version 3, then the name of a parameter
        }
        int clientIdLength = in.getShort(12);
        boolean isKafka = KAFKA_FIRST_REQUESTS.contains(in.getShort(4))
                && in.get(6) == 0
                && clientIdLength >= -1
                && clientIdLength <= first - 10;
        return isKafka ? KAFKA : UNKNOWN;
    }

    private static Protocol ofText(String text) {
        String start = text.substring(0, Integer.BYTES);
        boolean isWholeLine = text.length() > 4 && (text.charAt(4) == '\r' || text.charAt(4) == '\n');
        if (HTTP_METHODS.contains(start)) {
            return HTTP;
        } else if (start.equals("PRI ")) {
            return HTTP2;
        } else if (start.equals("PROX")) {
            return PROXY_V1;
        } else if (text.startsWith("\r\n\r\n\0")) {
            return PROXY_V2;
        } else if (start.equals("SSH-")) {
            return SSH;
        } else if (start.equals("JRMI")) {
            return RMI;
        } else if ((start.charAt(0) == '*' && Character.isDigit(start.charAt(1)))
                || (start.equals("PING") && isWholeLine)) {
            return REDIS;
        } else if (start.equals("stmk")
                || ((text.length() == 4 || isWholeLine) && start.chars().allMatch(Protocol::isLetter))) {
            return WORD;
        }
        boolean isText = text.length() >= MIN_TEXT_BYTES
                && text.chars().limit(MIN_TEXT_BYTES).allMatch(c -> (c >= ' ' && c <= '~') || c == '\r' || c == '\n');
        return isText ? TEXT : UNKNOWN;
    }

    private static boolean isLetter(int c) {
        return c >= 'a' && c <= 'z';
    }
}
