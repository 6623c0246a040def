package io.matriarch.server;

import io.matriarch.server.config.ClientTlsSettings;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.tls.TlsContext;
import io.matriarch.server.tls.TlsException;
import org.jspecify.annotations.Nullable;

/**
 * The TLS keys and certificates that a server starts with.
 *
 * @param servers for connections between servers, or null if they use plaintext
 * @param clients for client connections, or null if they all use plaintext
 */
record TlsKeys(@Nullable TlsContext servers, @Nullable TlsContext clients) {
    /**
     * Loads the configured key stores and trust stores.
     *
     * @throws ServerStartException if a file cannot be loaded
     */
    static TlsKeys read(ServerConfig config) {
        try {
            return new TlsKeys(
                    config.quorumTls().map(TlsContext::new).orElse(null),
                    config.clientTls()
                            .map(ClientTlsSettings::keys)
                            .map(TlsContext::new)
                            .orElse(null));
        } catch (TlsException e) {
            throw new ServerStartException(String.valueOf(e.getMessage()), HaltReason.EXIT_INVALID, e);
        }
    }
}
