package io.matriarch.server.config;

import io.matriarch.server.internal.Internal;
import io.matriarch.wire.election.HostPort;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The TLS settings for clients, from secureClientPort, client.portUnification and ssl.* (SURFACE-9).
 *
 * @param address the TLS-only address, where port 0 selects a free port; null if only the regular client port accepts TLS
 * @param isUnified whether the regular client port accepts both TLS and plaintext
 * @param keys this server's key and the requirements for client certificates
 * @param handshakes the maximum number of concurrent handshakes; less than 1 for as many as the heap allows
 * @param superUser the certificate subject of the superuser; null if there is none
 */
public record ClientTlsSettings(
        @Nullable HostPort address,
        boolean isUnified,
        QuorumTls keys,
        int handshakes,
        @Nullable String superUser) {
    /** Returns settings for a TLS-only port, with the default handshake limit and no superuser. */
    public static ClientTlsSettings at(String host, int port, QuorumTls keys) {
        return new ClientTlsSettings(new HostPort(host, port), false, keys, -1, null);
    }

    /** Returns whether a TLS-only port at {@code address} keeps another socket from listening on {@code other}. Resolves no names. */
    @Internal
    public static boolean occupies(@Nullable HostPort address, HostPort other) {
        return occupies(address, other, (one, another) -> false);
    }

    static boolean occupies(@Nullable HostPort address, HostPort other, BiPredicate<String, String> isAlias) {
        return address != null
                && address.port() != 0
                && address.port() == other.port()
                && (address.isWildcard()
                        || other.isWildcard()
                        || address.host().equalsIgnoreCase(other.host())
                        || isAlias.test(address.host(), other.host()));
    }

    /** The same settings with another limit on concurrent handshakes. */
    public ClientTlsSettings withHandshakes(int limit) {
        return new ClientTlsSettings(address, isUnified, keys, limit, superUser);
    }
}
