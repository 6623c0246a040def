package io.matriarch.server.internal.host;

import io.matriarch.core.quorum.Member;
import io.matriarch.server.client.ClientPort;
import io.matriarch.server.config.ClientTlsSettings;
import io.matriarch.server.config.MemberConfig;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.link.NameLookup;
import io.matriarch.wire.election.HostPort;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the client ports where this server's committed line puts them (SURFACE-2). A line that drops one of its two ports closes that port.
 * A line that names neither changes nothing. Event loop only.
 */
final class ClientAddresses {
    private static final Logger LOG = LoggerFactory.getLogger(ServerHost.class);

    private final ServerConfig config;
    private final ClientPort port;
    private final NameLookup names;
    /** The previous line; null if there was none. */
    private @Nullable Member line;
    /** The plaintext address that was last requested, even if it was ignored. */
    private @Nullable HostPort plain;

    private @Nullable HostPort secure;

    ClientAddresses(ServerConfig config, ClientPort port, NameLookup names) {
        this.config = config;
        this.port = port;
        this.names = names;
        this.line = CoreSetup.configuration(config).member(config.self());
        this.plain = config.clientAddress()
                .or(() -> config.ownEntry().map(MemberConfig::client))
                .orElse(null);
        this.secure = config.clientTls().map(ClientTlsSettings::address).orElse(null);
    }

    /** Applies this server's line in a committed configuration. */
    void apply(Member own) {
        Member before = line;
        line = own;
        HostPort wantedPlain = own.client();
        HostPort wantedSecure = own.secureClient();
        if (before != null && before.client() != null && wantedPlain == null && wantedSecure != null) {
            plain = null;
            remove(false);
        }
        if (before != null && before.secureClient() != null && wantedSecure == null && wantedPlain != null) {
            secure = null;
            remove(true);
        }
        if (wantedSecure != null && !wantedSecure.equals(secure)) {
            moveSecure(wantedSecure);
        }
        if (wantedPlain != null && !wantedPlain.equals(plain)) {
            movePlain(wantedPlain);
        }
    }

    private void remove(boolean isSecure) {
        LOG.info(
                "server {} closes its {} client port, because its line has dropped it",
                config.self(),
                isSecure ? "TLS" : "plaintext");
        port.remove(isSecure);
    }

    private void moveSecure(HostPort wanted) {
        secure = wanted;
        if (config.clientTls().isPresent()) {
            port.moveSecure(names, wanted);
        } else {
            LOG.warn(
                    "server {} cannot open the TLS port {} of its line, because it started without TLS for clients; set"
                            + " ssl.keyStore.* and ssl.trustStore.*, and restart it",
                    config.self(),
                    wanted.port());
        }
    }

    private void movePlain(HostPort wanted) {
        plain = wanted;
        if (ClientTlsSettings.occupies(secure, wanted)) {
            LOG.warn(
                    "server {} ignores the client port in its line, because {} is the secureClientPort and accepts"
                            + " only TLS; remove it from the line with 'reconfig -members'",
                    config.self(),
                    wanted.port());
        } else {
            port.move(names, wanted);
        }
    }
}
