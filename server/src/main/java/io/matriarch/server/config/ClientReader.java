package io.matriarch.server.config;

import io.matriarch.core.session.SessionRules;
import io.matriarch.wire.election.HostPort;
import java.net.InetAddress;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Reads the keys for clients and sessions: ports, connection limits, timeouts, request size and four-letter words. */
final class ClientReader {

    private static final int WORD_LENGTH = 4;

    private final Settings settings;
    private final ConfigValues values;

    ClientReader(Settings settings, ConfigValues values) {
        this.settings = settings;
        this.values = values;
    }

    void read() {
        values.clientAddress = address(ConfigKeys.CLIENT_PORT, ConfigKeys.CLIENT_ADDRESS);
        HostPort secure = secureAddress();
        int first = settings.problems().size();
        values.clientTls = readTls(secure);
        settings.attribute(Restriction.SECURITY_SETUP, first);
        settings.parse(
                ConfigKeys.LISTEN_BACKLOG,
                ConfigKeys.MAX_CLIENT_CONNECTIONS,
                ConfigKeys.MAX_CONNECTIONS,
                ConfigKeys.MIN_SESSION_TIMEOUT,
                ConfigKeys.MAX_SESSION_TIMEOUT);
        int least = values.get(ConfigKeys.MIN_SESSION_TIMEOUT);
        if (least == 0 || least < -1) {
            settings.correct(ConfigKeys.MIN_SESSION_TIMEOUT, 1);
        }
        values.sessionRules = new SessionRules(
                settings.get(ConfigKeys.LOCAL_SESSIONS),
                settings.get(ConfigKeys.SESSION_UPGRADES),
                settings.get(ConfigKeys.READ_ONLY_MODE),
                settings.get(ConfigKeys.LINEARIZABLE_READS));
        readFourLetterWords();
        settings.parse(ConfigKeys.JUTE_MAX_BUFFER);
    }

    /** Compat: an invalid word is ignored. An empty list leaves only srvr, which is always enabled. */
    private void readFourLetterWords() {
        values.fourLetterWords = new TreeSet<>();
        String listed = settings.get(ConfigKeys.FOUR_LETTER_WORDS);
        String remedy = Key.remedyFor(listed);
        for (String part : listed.split(",")) {
            String word = part.strip();
            if (word.equals("*") || word.length() == WORD_LENGTH) {
                values.fourLetterWords.add(word);
            } else if (!word.isEmpty()) {
                settings.warn(
                        ConfigKeys.FOUR_LETTER_WORDS,
                        "'" + word + "' is not a four-letter word and is ignored"
                                + (remedy.isEmpty() ? "; separate words with commas, or use * to allow all" : remedy));
            }
        }
    }

    /** Compat: in ZooKeeper, port 0 means no TLS port. With a key store, Matriarch selects a free port. */
    private @Nullable HostPort secureAddress() {
        HostPort secure = address(ConfigKeys.SECURE_PORT, ConfigKeys.SECURE_ADDRESS);
        if (settings.textOr(ConfigKeys.SECURE_PORT.name(), "").equals("0")
                && !settings.isGiven(ConfigKeys.SSL.keyStore.location)) {
            settings.warn(ConfigKeys.SECURE_PORT, "opens no TLS port, because there is no key store");
            return null;
        }
        return secure;
    }

    private @Nullable HostPort address(Key<Integer> portKey, Key<String> hostKey) {
        Setting host = settings.line(hostKey);
        if (settings.has(portKey)) {
            return new HostPort(host != null ? hostIn(host) : ConfigKeys.ANY_HOST, settings.get(portKey, 0));
        }
        if (host != null) {
            settings.problems().add(host.problem("requires " + portKey + " to be set"));
        }
        return null;
    }

    /** Returns null if no client port accepts TLS or if the settings are invalid. */
    private @Nullable ClientTlsSettings readTls(@Nullable HostPort secure) {
        boolean isUnified = settings.get(ConfigKeys.CLIENT_UNIFICATION);
        if (secure == null && !isUnified) {
            return null;
        }
        if (!settings.get(ConfigKeys.SSL_AUTH_PROVIDER).equals("x509")) {
            settings.refuse(
                    Restriction.PLUGIN,
                    ConfigKeys.SSL_AUTH_PROVIDER,
                    "must be x509 or unset: certificates are validated only against" + " ssl.trustStore");
        }
        // Compat: ZooKeeper reads the files for each connection, regardless of client.certReload.
        QuorumTls keys = new TlsReader(settings, QuorumTls.Use.CLIENTS).read(true, isUnified, true);
        String superUser = settings.get(ConfigKeys.X509_SUPER_USER);
        int handshakes = settings.get(ConfigKeys.HANDSHAKE_LIMIT);
        return keys == null
                ? null
                : new ClientTlsSettings(secure, isUnified, keys, handshakes, superUser.isEmpty() ? null : superUser);
    }

    /** Compat: an empty address means localhost, not all addresses. */
    private String hostIn(Setting setting) {
        if (!setting.value().isEmpty()) {
            String fault = HostName.syntaxErrorOf(setting.value());
            if (fault != null) {
                settings.problems().add(setting.problem(fault));
            }
            return setting.value();
        }
        settings.warn(
                setting.key(),
                "an empty address means localhost, so clients on other machines cannot connect; remove the line to"
                        + " listen on all addresses");
        return InetAddress.getLoopbackAddress().getHostAddress();
    }
}
