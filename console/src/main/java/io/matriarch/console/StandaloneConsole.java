package io.matriarch.console;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.http.LocalUsers;
import io.matriarch.admin.report.SuggestedCommands;
import io.matriarch.keys.internal.KeyStoreLoader;
import io.matriarch.server.config.KeyStoreFile;
import io.matriarch.server.config.QuorumTls;
import io.matriarch.server.http.HttpPort;
import io.matriarch.server.http.HttpServer;
import io.matriarch.server.link.Gate;
import io.matriarch.server.tls.OperatorTls;
import io.matriarch.server.tls.TlsContext;
import io.matriarch.server.tls.TlsException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.zookeeper.client.ZKClientConfig;
import org.jspecify.annotations.Nullable;

/** Serves the console on a port of its own. */
public final class StandaloneConsole implements AutoCloseable {
    private static final int DETECTION_MILLIS = 5000;
    private static final Duration EXPIRY_NOTICE = Duration.ofDays(30);

    private final HttpServer http;
    private final Console console;
    private final Gate gate;

    /**
     * The settings of a standalone console.
     *
     * @param userSettings the client settings for the sessions of users; null for those of {@code network} without an identity
     * @param servers at least one server of the ensemble; the others are discovered
     * @param name the ensemble's display name
     * @param password the password that users need; null for none
     * @param exempt the local users who need no password; null for none
     * @param keyStore a .pem, .p12 or .jks file for HTTPS; null for HTTP
     * @param mayWrite whether users may modify znodes
     */
    public record Settings(
            Network network,
            @Nullable ZKClientConfig userSettings,
            List<Address> servers,
            String name,
            @Nullable String password,
            @Nullable LocalUsers exempt,
            @Nullable Path keyStore,
            @Nullable String keyStorePassword,
            boolean mayWrite) {
        /** Omits the passwords. */
        @Override
        public String toString() {
            return name;
        }
    }

    /**
     * Creates the console and starts polling the servers.
     *
     * @param tlsWarnings receives warnings about the certificate
     * @throws TlsException if the key store is unusable
     */
    public StandaloneConsole(Settings settings, Consumer<String> tlsWarnings) throws TlsException {
        Path keyStore = settings.keyStore();
        gate = keyStore == null
                ? Gate.OPEN
                : tlsGate(keyStore, Objects.requireNonNullElse(settings.keyStorePassword(), ""), tlsWarnings);
        http = new HttpServer("matriarch-console-http");
        console = new Console(
                settings.network(),
                settings.userSettings(),
                settings.servers(),
                settings.name(),
                "",
                new RequestFilter(keyStore != null, settings.password(), settings.exempt()),
                settings.mayWrite(),
                null);
    }

    /** Sets the connection options of the commands that the page shows. */
    public void suggest(SuggestedCommands commands) {
        console.suggest(commands);
    }

    /** Whether only this machine can reach a console that listens on {@code host}. */
    public static boolean isLocal(String host) {
        return RequestFilter.isLoopback(host);
    }

    /**
     * Starts listening, and returns the bound port.
     *
     * @throws CompletionException if the address cannot be bound
     */
    public int listen(String host, int port) {
        HttpPort where = new HttpPort("console port", host, port, HttpPort.DEFAULT_IDLE_MILLIS, gate);
        return http.listen(where, console).join().getPort();
    }

    private static Gate tlsGate(Path file, String password, Consumer<String> warnings) throws TlsException {
        String detected = KeyStoreLoader.typeOf(file);
        KeyStoreFile.Type type = Stream.of(KeyStoreFile.Type.values())
                .filter(known -> known.name().equals(detected))
                .findFirst()
                .orElse(KeyStoreFile.Type.PKCS12);

        KeyStoreFile store = new KeyStoreFile(file, password, type);
        QuorumTls tls = new QuorumTls(
                true,
                false,
                store,
                store,
                List.of("TLSv1.3", "TLSv1.2"),
                List.of(),
                QuorumTls.ClientAuth.NONE,
                false,
                false,
                false,
                QuorumTls.Revocation.UNCHECKED,
                DETECTION_MILLIS,
                false);
        TlsContext context = new TlsContext(tls);
        context.warnings(Instant.now(), EXPIRY_NOTICE).forEach(warnings);
        context.notices().forEach(warnings);
        return new OperatorTls(context, () -> {});
    }

    @Override
    public void close() {
        try {
            console.close();
        } finally {
            http.close();
        }
    }
}
