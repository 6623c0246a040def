package io.matriarch.candidate;

import io.matriarch.candidate.internal.client.HostAddresses;
import io.matriarch.candidate.internal.znode.HexIds;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The information that a {@link Witness} needs to close a session when its process dies.
 *
 * @param password a secret that allows taking over the session
 * @param timeoutMillis the session timeout, after which the session expires anyway
 * @param servers the servers on which the session can be closed
 * @param isSecure whether the servers require TLS
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record LastWill(
        long sessionId, byte[] password, int timeoutMillis, List<InetSocketAddress> servers, boolean isSecure) {
    private static final String FORM = "expected a line of the form: will TIMEOUT SESSION PASSWORD HOST:PORT...";
    private static final int FIRST_SERVER = 4;
    private static final int PASSWORD_BYTES = 16;

    /** The first word of a line. TLS has a different one, so that a witness without TLS settings can reject the will. */
    private static final String CLEAR = "will";

    private static final String SECURE = "will-tls";

    /**
     * Returns the line that witnesses read, with a trailing line feed: {@code will TIMEOUT SESSION PASSWORD HOST:PORT...}. The session ID
     * has 16 hexadecimal digits and the password 32. For TLS, the line starts with {@code will-tls}.
     */
    public String line() {
        // TLS needs host names to verify certificates.
        String addresses = servers.stream()
                .map(isSecure ? LastWill::nameOf : LastWill::addressesOf)
                .collect(Collectors.joining(" "));
        // String.format would load the JDK's locale data during startup.
        HexFormat hex = HexFormat.of();
        return (isSecure ? SECURE : CLEAR) + " " + timeoutMillis + " " + hex.toHexDigits(sessionId) + " "
                + hex.formatHex(password) + " " + addresses + "\n";
    }

    /**
     * Parses the format of {@link #line}.
     *
     * @param line with or without the line feed
     * @throws IllegalArgumentException if the line is invalid
     */
    public static LastWill parse(String line) {
        String[] words = line.strip().split(" +", -1);
        if (words.length < FIRST_SERVER + 1 || !(words[0].equals(CLEAR) || words[0].equals(SECURE))) {
            throw new IllegalArgumentException(FORM);
        }
        try {
            int timeoutMillis = Integer.parseInt(words[1]);
            long sessionId = Long.parseUnsignedLong(words[2], 16);
            byte[] password = HexFormat.of().parseHex(words[3]);
            List<InetSocketAddress> servers = Arrays.stream(words, FIRST_SERVER, words.length)
                    .map(LastWill::addressOf)
                    .toList();
            if (timeoutMillis > 0 && password.length == PASSWORD_BYTES) {
                return new LastWill(sessionId, password, timeoutMillis, servers, words[0].equals(SECURE));
            }
        } catch (IllegalArgumentException e) {
            // Reported below without details, which could reveal the password.
        }
        throw new IllegalArgumentException(FORM);
    }

    private static InetSocketAddress addressOf(String text) {
        int colon = text.lastIndexOf(':');
        String host = text.substring(0, Math.max(0, colon));
        String bare = host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
        return InetSocketAddress.createUnresolved(bare, Integer.parseInt(text.substring(colon + 1)));
    }

    /** Resolves the address now if possible, so that no DNS lookup delays a failover. */
    private static String addressesOf(InetSocketAddress server) {
        List<InetSocketAddress> found = server.isUnresolved() ? HostAddresses.servers(server) : List.of(server);
        return found.isEmpty()
                ? nameOf(server)
                : found.stream()
                        .map(one -> text(one.getAddress().getHostAddress(), one.getPort()))
                        .collect(Collectors.joining(" "));
    }

    private static String nameOf(InetSocketAddress server) {
        return text(server.getHostString(), server.getPort());
    }

    private static String text(String host, int port) {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }

    /** Omits the password. */
    @Override
    public String toString() {
        return "last will for session " + HexIds.of(sessionId);
    }
}
