package io.matriarch.server.config;

import io.matriarch.core.session.SessionRules;
import io.matriarch.wire.election.HostPort;
import java.net.InetAddress;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Reads the keys for clients and sessions: ports, connection limits, timeouts, request size and four-letter words. */
final class ClientReader {
    static final String ANY_HOST = "0.0.0.0";
    private static final String WORDS = "4lw.commands.whitelist";
    private static final int WORD_LENGTH = 4;
    private static final String HANDSHAKES = "netty.server.outstandingHandshake.limit";
    private static final String X509_SUPER_USER = "X509AuthenticationProvider.superUser";

    private final Settings settings;
    private final ConfigValues values;

    /** The key that makes all reads linearizable. */
    static final String FRESH_READS = "matriarch.reads.linearizable";

    ClientReader(Settings settings, ConfigValues values) {
        this.settings = settings;
        this.values = values;
    }

    void read() {
        values.clientAddress = address("clientPort", "clientPortAddress");
        values.clientTls = readTls(address("secureClientPort", "secureClientPortAddress"));
        values.clientPortListenBacklog = settings.number("clientPortListenBacklog", -1);
        // Compat: a negative value means no limit, like 0.
        values.maxClientConnections = Math.max(0, settings.number("maxClientCnxns", values.maxClientConnections));
        values.maxConnections = Math.max(0, settings.number("maxCnxns", 0));
        values.minSessionTimeoutMillis = settings.number("minSessionTimeout", -1);
        values.maxSessionTimeoutMillis = settings.number("maxSessionTimeout", -1);
        // Compat: read-only mode is a JVM option and cannot be set in the file.
        values.sessionRules = new SessionRules(
                settings.strictBoolean("localSessionsEnabled", false),
                settings.strictBoolean("localSessionsUpgradingEnabled", false),
                "true".equalsIgnoreCase(settings.systemProperty("readonlymode.enabled")),
                settings.strictBoolean(FRESH_READS, false));
        readFourLetterWords();
        readJuteMaxBuffer();
    }

    /** Compat: an invalid word is ignored. An empty list leaves only srvr, which is always enabled. */
    private void readFourLetterWords() {
        values.fourLetterWords = new TreeSet<>();
        String listed = settings.textOr(WORDS, "srvr, jrnl, peer");
        String remedy = Setting.remedyFor(listed);
        for (String part : listed.split(",")) {
            String word = part.strip();
            if (word.equals("*") || word.length() == WORD_LENGTH) {
                values.fourLetterWords.add(word);
            } else if (!word.isEmpty()) {
                settings.warn(
                        WORDS,
                        "'" + word + "' is not a four-letter word and is ignored"
                                + (remedy.isEmpty() ? "; separate words with commas, or use * to allow all" : remedy));
            }
        }
    }

    private @Nullable HostPort address(String portKey, String hostKey) {
        Setting host = settings.line(hostKey);
        if (settings.has(portKey)) {
            return new HostPort(host != null ? hostIn(host) : ANY_HOST, settings.number(portKey, 0));
        }
        if (host != null) {
            settings.problems().add(host.problem("requires " + portKey + " to be set"));
        }
        return null;
    }

    /** Returns null if no client port accepts TLS or if the settings are invalid. */
    private @Nullable ClientTlsSettings readTls(@Nullable HostPort secure) {
        boolean isUnified = settings.lenientBoolean("client.portUnification", false);
        if (secure == null && !isUnified) {
            return null;
        }
        if (!settings.textOr("ssl.authProvider", "x509").equals("x509")) {
            settings.add(
                    "ssl.authProvider",
                    "must be x509 or unset: certificates are validated only against" + " ssl.trustStore");
        }
        // Compat: ZooKeeper reads the files for each connection, regardless of client.certReload.
        QuorumTls keys = new TlsReader(settings, QuorumTls.Use.CLIENTS).read(true, isUnified, true);
        String superUser = settings.textOr(X509_SUPER_USER, "").strip();
        int handshakes = settings.number(HANDSHAKES, -1);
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

    private void readJuteMaxBuffer() {
        // Compat: this system property has no "zookeeper." prefix and cannot be set in the file.
        String text = settings.systemProperty("jute.maxbuffer");
        if (text == null) {
            return;
        }
        try {
            values.juteMaxBuffer = (int) Math.min(Integer.MAX_VALUE, Long.decode(text.strip()));
        } catch (NumberFormatException e) {
            settings.problems().add("-Djute.maxbuffer=" + text + ": must be a whole number of bytes");
        }
    }
}
