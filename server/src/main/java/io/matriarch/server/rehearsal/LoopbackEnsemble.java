package io.matriarch.server.rehearsal;

import io.matriarch.core.database.DatabaseLoader;
import io.matriarch.core.zab.HeartbeatConfig;
import io.matriarch.core.zab.Standing;
import io.matriarch.server.config.ClientTlsSettings;
import io.matriarch.server.config.LeadershipSettings;
import io.matriarch.server.config.MemberConfig;
import io.matriarch.server.config.QuorumTls;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.internal.disk.SlowFsyncReporter;
import io.matriarch.server.internal.disk.StorageSetup;
import io.matriarch.server.internal.host.ClientPorts;
import io.matriarch.server.internal.host.CoreSetup;
import io.matriarch.server.internal.host.ServerHost;
import io.matriarch.server.internal.host.TlsKeys;
import io.matriarch.server.internal.log.TraceLog;
import io.matriarch.server.link.PrivateNetwork;
import io.matriarch.server.tls.TlsContext;
import io.matriarch.storage.FileSystem;
import io.matriarch.storage.OverlayFileSystem;
import io.matriarch.storage.RealFileSystem;
import io.matriarch.storage.StorageLane;
import io.matriarch.storage.TolerantFileSystem;
import io.matriarch.wire.election.PeerState;
import io.netty.handler.ssl.JdkSslContext;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Three real hosts on a {@link PrivateNetwork}. Their files are in memory, and they log nothing. */
final class LoopbackEnsemble implements Closeable {
    static final int SERVERS = 3;
    /** Only a name: nothing is written there. */
    static final Path DATA_DIR = Path.of("/nonexistent/matriarch-warm-up");

    private static final int TIMEOUT_MILLIS = 10_000;
    private static final List<String> WORDS = List.of("srvr", "wchp", "dump");
    private static final String HOST = InetAddress.getLoopbackAddress().getHostAddress();
    // A server's ports in the private network are these numbers plus its index.
    private static final int CLIENT_PORT = 10;
    private static final int QUORUM_PORT = 20;
    private static final int ELECTION_PORT = 30;
    /** Heartbeats are frequent, so that their code is compiled too. The timeout starts at its maximum. */
    private static final HeartbeatConfig HEARTBEAT = new HeartbeatConfig(8, TIMEOUT_MILLIS);

    private final PrivateNetwork network = new PrivateNetwork();
    private final List<ServerHost> hosts = new ArrayList<>();
    private final @Nullable Tls tls;

    /** TLS between the servers, and with the same keys for clients if {@code isForClients}. */
    record Tls(QuorumTls settings, TlsContext context, boolean isForClients) {
        /** Uses the keys and ciphers of a real server, without the checks that would contact DNS or a CA. Null for plaintext. */
        static @Nullable Tls like(ServerConfig config) {
            return config.quorumTls()
                    .filter(QuorumTls::isSpoken)
                    .map(real -> new QuorumTls(
                            true,
                            false,
                            real.keyStore(),
                            real.trustStore(),
                            real.protocols(),
                            real.cipherSuites(),
                            real.clientAuth(),
                            false,
                            false,
                            false,
                            QuorumTls.Revocation.UNCHECKED,
                            real.detectionTimeoutMillis(),
                            false))
                    .map(settings -> new Tls(
                            settings,
                            TlsContext.load(settings, true),
                            config.clientTls().isPresent()))
                    .orElse(null);
        }
    }

    LoopbackEnsemble(@Nullable Tls tls) throws IOException {
        this.tls = tls;
    }

    /** Starts the servers, and returns the index of their leader once all are serving. */
    int start() throws IOException, InterruptedException {
        for (int index = 0; index < SERVERS; index++) {
            startServer(config(index));
        }
        for (ServerHost host : hosts) {
            call(host, host::awaitService);
        }
        for (ServerHost host : hosts) {
            PeerState role = call(
                    host,
                    done -> done.complete(Objects.requireNonNull(host.status()).role()));
            if (role == PeerState.LEADING) {
                return hosts.indexOf(host);
            }
        }
        throw new IOException("the temporary leader has stepped down");
    }

    private ServerConfig config(int index) {
        List<MemberConfig> members = IntStream.range(0, SERVERS)
                .mapToObj(each -> MemberConfig.participant(each + 1L, HOST, QUORUM_PORT + each, ELECTION_PORT + each))
                .toList();
        ServerConfig.Builder builder = ServerConfig.builder()
                .ensemble(members.get(index).sid(), members)
                .limits(10, 5)
                .fourLetterWords(WORDS)
                .dataDir(DATA_DIR)
                .leadership(new LeadershipSettings(HEARTBEAT, Standing.DEFAULT))
                .quorumTls(tls == null ? null : tls.settings());
        return tls != null && tls.isForClients()
                ? builder.clientTls(ClientTlsSettings.at(HOST, CLIENT_PORT + index, tls.settings()))
                        .build()
                : builder.clientAddress(HOST, CLIENT_PORT + index).build();
    }

    private void startServer(ServerConfig config) throws IOException, InterruptedException {
        // The wrappers are those of a real server, because compiled code is specific to the types that it has seen.
        FileSystem files = new SlowFsyncReporter(
                new TolerantFileSystem(new OverlayFileSystem(new RealFileSystem()), warning -> {}), System::nanoTime);
        DatabaseLoader loader = new DatabaseLoader(true);
        StorageLane lane = StorageLane.open(files, StorageSetup.options(config), loader);
        TlsContext context = tls == null ? null : tls.context();
        TlsKeys keys = new TlsKeys(context, config.clientTls().isPresent() ? context : null, null, null);
        ServerHost host = new ServerHost(config, null, lane, () -> {}, TraceLog.muted(config.self()), keys, network);
        hosts.add(host);
        LoopbackEnsemble.<ClientPorts>call(
                host, bound -> host.begin(loader.recovered(), CoreSetup.configuration(config), null, bound));
    }

    /** Runs {@code task} on the host's event loop, and waits until it completes its argument. */
    private static <T> T call(ServerHost host, Consumer<CompletableFuture<T>> task)
            throws IOException, InterruptedException {
        CompletableFuture<T> result = new CompletableFuture<>();
        host.post(() -> {
            try {
                task.accept(result);
            } catch (RuntimeException e) {
                result.completeExceptionally(e);
            }
        });
        try {
            return result.get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("the temporary servers did not start: " + e, e);
        }
    }

    /** Opens a session, whose connection is closed with the ensemble. */
    WarmUpClient connect(int index) throws IOException {
        return new WarmUpClient(open(index));
    }

    /** Sends four-letter words, as monitoring does. */
    void sendWords(int index) throws IOException {
        for (String word : WORDS) {
            try (Socket socket = open(index)) {
                socket.getOutputStream().write(word.getBytes(StandardCharsets.US_ASCII));
                socket.getInputStream().transferTo(OutputStream.nullOutputStream());
            }
        }
    }

    private Socket open(int index) throws IOException {
        Socket socket = network.connect(CLIENT_PORT + index, TIMEOUT_MILLIS);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        if (tls != null && tls.isForClients()) {
            socket = ((JdkSslContext) tls.context().client())
                    .context()
                    .getSocketFactory()
                    .createSocket(socket, HOST, CLIENT_PORT + index, true);
        }
        return socket;
    }

    void kill(int index) {
        ServerHost host = hosts.get(index);
        host.post(host::kill);
        host.halted().join();
    }

    @Override
    public void close() throws IOException {
        hosts.forEach(host -> host.post(host::kill));
        hosts.forEach(host -> host.halted().join());
        network.close();
    }
}
