package io.matriarch.server.config;

import io.matriarch.server.internal.Internal;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Reads single groups of settings from a server's zoo.cfg for the command-line tools, with the server's declarations and this process's
 * system properties. Errors in other settings are ignored, and no myid file is needed, so a tool can run on another machine. Each method
 * throws {@link ConfigException} if the file is unreadable or the requested settings are invalid.
 *
 * @hidden
 */
@Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that @hidden applies to classes
public final class ToolConfig {
    /** The key with which a context names the JAAS file for quorum ports. It implies SASL. */
    public static final String QUORUM_JAAS = "matriarch.quorum.jaas";

    private ToolConfig() {}

    /**
     * A server's data directories.
     *
     * @param dataDir the directory whose version-2 holds the snapshots
     * @param dataLogDir the directory whose version-2 holds the transaction logs; equal to {@code dataDir} unless it is configured
     * @hidden
     */
    public record Directories(Path dataDir, Path dataLogDir) {}

    /** Returns the data directories. As for a server, a relative path is relative to the working directory. */
    public static Directories directories(Path zooCfg) {
        Settings settings = load(zooCfg);
        Path dataDir = settings.get(DataKeys.DATA_DIR).orElse(null);
        Path dataLogDir = settings.get(DataKeys.DATA_LOG_DIR).orElse(null);
        if (dataDir == null) {
            if (!settings.hasErrors()) {
                settings.add(DataKeys.DATA_DIR, "is missing; specify the zoo.cfg of a server");
            }
            throw refusal(settings);
        }
        return valid(settings, new Directories(dataDir, dataLogDir == null ? dataDir : dataLogDir));
    }

    /** Returns a server's whole configuration, including its myid. Unlike a server, a tool does not need the addresses to be local. */
    public static ServerConfig server(Path zooCfg) {
        return new ConfigReader(zooCfg, System::getProperty).read();
    }

    /**
     * The source of the settings with which a tool joins an ensemble as an observer.
     *
     * @param file a zoo.cfg, or the origin of {@code values}
     * @param values the settings by key; null to read them from the file
     * @hidden
     */
    public record Observer(Path file, @Nullable Map<String, String> values) {
        /** Returns the TLS settings for outgoing connections; empty for plaintext. */
        public Optional<QuorumTls> tls() {
            Settings settings = settings();
            boolean isUsed = settings.get(QuorumTlsKeys.SSL_QUORUM_ENABLED);
            return valid(
                    settings,
                    Optional.ofNullable(isUsed ? QuorumTlsKeys.tls(settings, SslKeys.Direction.OUTGOING) : null));
        }

        /** Returns the SASL settings; empty if the observer does not authenticate. */
        public Optional<QuorumSasl> sasl() {
            Settings settings = settings();
            boolean isUsed =
                    settings.get(QuorumSaslKeys.LEARNER_SASL, values != null && values.containsKey(QUORUM_JAAS));
            return valid(settings, Optional.ofNullable(isUsed ? QuorumSaslKeys.outgoing(settings) : null));
        }

        private Settings settings() {
            if (values == null) {
                return load(file);
            }
            String jaas = values.get(QUORUM_JAAS);
            Settings settings = new Settings(
                    file, name -> jaas != null && name.equals(JaasFile.OPTION) ? jaas : System.getProperty(name));
            values.forEach((key, value) ->
                    settings.add(settings.addLine(new Setting(file.toString(), 0, key, value, Setting.Form.LINE))));
            return settings;
        }

        /** Omits the passwords. */
        @Override
        public String toString() {
            return file.toString();
        }
    }

    /** Returns the keys that configure TLS and SASL for connections to quorum ports. */
    public static Set<String> observerKeys() {
        Set<String> keys = new TreeSet<>(ConfigKeys.supported());
        keys.removeIf(key ->
                !key.startsWith("sslQuorum") && !key.startsWith("ssl.quorum.") && !key.startsWith("quorum.auth."));
        return keys;
    }

    /** Returns the key among {@code known} that differs from {@code key} only by a prefix or by typing errors; null if there is none. */
    public static @Nullable String similarKey(String key, Set<String> known) {
        String nearest = null;
        int least = Math.min(3, key.length() / 4) + 1;
        for (String candidate : known) {
            int distance = candidate.endsWith("." + key) || key.endsWith("." + candidate)
                    ? 0
                    : KeySpelling.distance(key.toLowerCase(Locale.ROOT), candidate.toLowerCase(Locale.ROOT), least);
            if (distance >= 0 && distance < least) {
                least = distance;
                nearest = candidate;
            }
        }
        return nearest;
    }

    private static Settings load(Path zooCfg) {
        Settings settings = new Settings(zooCfg, System::getProperty);
        if (!new ConfigFiles(settings).read()) {
            throw refusal(settings);
        }
        settings.clearProblems();
        return settings;
    }

    private static <T> T valid(Settings settings, T result) {
        if (settings.hasErrors()) {
            throw refusal(settings);
        }
        return result;
    }

    private static ConfigException refusal(Settings settings) {
        return new ConfigException(settings.file().toString(), settings.errors());
    }
}
