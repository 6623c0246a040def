package io.matriarch.server.client;

import io.matriarch.server.internal.words.FourLetterWords;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Identifies a connection's protocol from its first four bytes. */
final class FirstBytes {
    private static final Set<String> HTTP =
            Set.of("GET ", "POST", "HEAD", "PUT ", "DELE", "OPTI", "PATC", "CONN", "PRI ");
    private static final int TLS_HANDSHAKE = 0x1603;
    private static final int TELNET_INTERRUPT = 0xfff4fffd;

    private FirstBytes() {}

    /** Returns the four-letter word that the bytes spell, or null if they spell none. */
    static @Nullable String word(int first) {
        String text = text(first);
        return FourLetterWords.isKnown(text) ? text : null;
    }

    /** Describes what a caller of another protocol sent, or returns null if the caller may be a ZooKeeper client. */
    static @Nullable String foreignProtocol(int first) {
        if (HTTP.contains(text(first))) {
            return "an HTTP request; send HTTP requests to the admin port instead";
        }
        if (first >>> 16 == TLS_HANDSHAKE) {
            return "a TLS handshake, but this port is plaintext; set client.portUnification=true, or connect"
                    + " the client to secureClientPort";
        }
        return first == TELNET_INTERRUPT ? "a telnet interrupt" : null;
    }

    private static String text(int first) {
        byte[] bytes = {(byte) (first >> 24), (byte) (first >> 16), (byte) (first >> 8), (byte) first};
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }
}
