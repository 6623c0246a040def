package io.matriarch.compat.clients;

import io.matriarch.candidate.Candidacy;
import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.Layout;
import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.Schedule;
import io.matriarch.candidate.ScheduledJob;
import io.matriarch.candidate.TlsSocket;
import io.matriarch.harness.await.Await;
import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.harness.tls.KeyStores;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.ObjectName;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.client.ConnectStringParser;
import org.apache.zookeeper.client.StaticHostProvider;
import org.apache.zookeeper.client.ZKClientConfig;

/** An application that uses the library with the ZooKeeper client on its class path, and prints the outcome of each scenario. */
public final class ClientProbe {
    static final String PREFIX = "outcome of ";

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** Longer than a lease at the default session timeout. */
    private static final Duration PAST_THE_LEASE = Duration.ofSeconds(6);

    private final String root;
    private final int port;
    private final int tlsPort;

    private ClientProbe(String root, int port, int tlsPort) {
        this.root = root;
        this.port = port;
        this.tlsPort = tlsPort;
    }

    /** Takes a root path, the plaintext port and the TLS port. The stores are in ZooKeeper's system properties. */
    public static void main(String[] arguments) {
        Thread.setDefaultUncaughtExceptionHandler(
                (thread, thrown) -> System.out.println(PREFIX + "uncaught: " + thrown));
        ClientProbe probe =
                new ClientProbe(arguments[0], Integer.parseInt(arguments[1]), Integer.parseInt(arguments[2]));
        try (ElectionSession session =
                ElectionSession.builder("127.0.0.1:" + probe.port).start()) {
            print("election", () -> probe.election(session));
            print(
                    "lock",
                    () -> session.lock(probe.root + "/lock").tryAcquire(TIMEOUT).isPresent());
            print("job", () -> probe.job(session));
            print(
                    "tree",
                    () -> session.watchTree(probe.root + "/lock", event -> {}).awaitComplete(TIMEOUT));
            print("closed watches", probe::closedWatches);
        }
        print("lost reply", probe::lostReply);
        print("host provider", probe::hostProvider);
        print("SRV", probe::srv);
        print("TLS failure", probe::tlsFailure);
        print("wrong host", () -> wrongHost("false"));
        print("wrong host in FIPS mode", () -> wrongHost("true"));
        print("silent server", () -> probe.silentServer(probe.port, new ZKClientConfig()));
        print("silent TLS server", () -> probe.silentServer(probe.tlsPort, tls()));
        System.exit(0);
    }

    private static void print(String scenario, Callable<?> run) {
        try {
            System.out.println(PREFIX + scenario + ": " + run.call());
        } catch (Exception | LinkageError e) {
            System.out.println(PREFIX + scenario + ": " + e);
        }
    }

    private static ZKClientConfig tls() {
        ZKClientConfig settings = new ZKClientConfig();
        settings.setProperty(ZKClientConfig.SECURE_CLIENT, "true");
        return settings;
    }

    private boolean election(ElectionSession session) throws InterruptedException {
        Candidacy first = session.candidacy(root + "/election").start();
        long token = first.awaitLeadership(TIMEOUT).orElseThrow().fencingToken();
        try (Candidacy second = session.candidacy(root + "/election").start()) {
            first.close();
            return second.awaitLeadership(TIMEOUT).orElseThrow().fencingToken() > token;
        }
    }

    private boolean job(ElectionSession session) throws InterruptedException {
        CountDownLatch runs = new CountDownLatch(2);
        try (ScheduledJob job =
                session.job(root + "/job", Schedule.every(Duration.ofMillis(100)), due -> runs.countDown())) {
            return runs.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                    && !job.runs().isEmpty();
        }
    }

    /** With a chroot, client 3.10.0 keeps the watchers that removeAllWatches should remove. */
    private boolean closedWatches() throws Exception {
        try (ElectionSession session =
                ElectionSession.builder("127.0.0.1:" + port + root).start()) {
            long before = liveWatches();
            for (int i = 0; i < 20; i++) {
                CompletableFuture<Object> isSet = new CompletableFuture<>();
                try (var _ = session.watchContent("/watched" + i, isSet::complete)) {
                    isSet.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
                    if (liveWatches() == 0) {
                        throw new IllegalStateException("the histogram does not show an open watch");
                    }
                }
            }
            return Await.isTrueWithin(TIMEOUT, () -> liveWatches() < before + 10);
        }
    }

    private static long liveWatches() {
        try {
            String histogram = (String) ManagementFactory.getPlatformMBeanServer()
                    .invoke(
                            new ObjectName("com.sun.management:type=DiagnosticCommand"),
                            "gcClassHistogram",
                            new Object[] {null},
                            new String[] {String[].class.getName()});
            return histogram
                    .lines()
                    .filter(line -> line.endsWith(".Watches$Watch"))
                    .mapToLong(line -> Long.parseLong(line.trim().split(" +")[1]))
                    .sum();
        } catch (JMException e) {
            throw new IllegalStateException(e);
        }
    }

    /** A Mesos name has no unique id, so the candidate looks for its znode with a request that 3.5 lacks. */
    private boolean lostReply() throws InterruptedException {
        try (ClientProxy proxy = new ClientProxy(port)) {
            proxy.dropReply(ZooDefs.OpCode.create);
            try (Candidacy candidacy = Candidacy.builder(proxy.connectString(), root + "/mesos")
                    .layout(Layout.MESOS)
                    .start()) {
                return candidacy.awaitLeadership(TIMEOUT).isPresent() && !proxy.isDropPending();
            }
        }
    }

    private boolean hostProvider() throws InterruptedException {
        try (ElectionSession session = ElectionSession.builder("")
                .hosts(() -> new StaticHostProvider(new ConnectStringParser("127.0.0.1:" + port).getServerAddresses()))
                .start()) {
            return election(session);
        }
    }

    private boolean srv() throws IOException, InterruptedException {
        try (SrvResponder dns = new SrvResponder(port)) {
            System.setProperty("dns.server", dns.address());
            try (ElectionSession session =
                    ElectionSession.builder("dns-srv://servers.test.").start()) {
                if (!election(session) || !hasRefreshThread()) {
                    return false;
                }
            }
            return Await.isTrueWithin(TIMEOUT, () -> !hasRefreshThread());
        }
    }

    private static boolean hasRefreshThread() {
        return Thread.getAllStackTraces().keySet().stream()
                .anyMatch(thread -> thread.getName().startsWith("DnsSrvRefresh"));
    }

    private String tlsFailure() throws Exception {
        ZKClientConfig settings = tls();
        settings.setProperty("zookeeper.ssl.trustStore.location", "");
        CompletableFuture<String> warning = new CompletableFuture<>();
        ElectionSession session = ElectionSession.builder("127.0.0.1:" + tlsPort)
                .clientConfig(settings)
                .onWarning(warning::complete)
                .start();
        try (session) {
            return warning.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        }
    }

    /** Depending on the release and the mode, either ZooKeeper's trust manager or the library has to check the name. */
    private static String wrongHost(String fipsMode) throws IOException {
        ZKClientConfig settings = tls();
        settings.setProperty("zookeeper.fips-mode", fipsMode);
        // The client's certificate is trusted, and names no host.
        Path keys = Path.of(System.getProperty("zookeeper.ssl.keyStore.location"));
        Path trust = Path.of(System.getProperty("zookeeper.ssl.trustStore.location"));
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket server = KeyStores.contexts("TLS", keys, trust)
                .get()
                .getServerSocketFactory()
                .createServerSocket(0, 1, loopback)) {
            new Thread(new FutureTask<>(() -> {
                        try (Socket accepted = server.accept()) {
                            return accepted.getInputStream().read();
                        }
                    }))
                    .start();
            return String.valueOf(
                    TlsSocket.whyNot(new Socket(loopback, server.getLocalPort()), "localhost", settings, 30_000));
        }
    }

    private boolean silentServer(int target, ZKClientConfig settings) throws InterruptedException {
        List<ClientProxy> proxies =
                Stream.generate(() -> ClientProxy.raw(target)).limit(3).toList();
        String servers = proxies.stream().map(ClientProxy::connectString).collect(Collectors.joining(","));
        try (Candidacy candidacy = Candidacy.builder(servers, root + "/silent-" + target)
                .clientConfig(settings)
                .start()) {
            Leadership leadership = candidacy.awaitLeadership(TIMEOUT).orElseThrow();
            ClientProxy silent = inUse(proxies);
            silent.dropTraffic();
            return !Await.isTrueWithin(PAST_THE_LEASE, () -> !leadership.isCurrent())
                    && !inUse(proxies).equals(silent);
        } finally {
            proxies.forEach(ClientProxy::close);
        }
    }

    private static ClientProxy inUse(List<ClientProxy> proxies) {
        return proxies.stream()
                .filter(proxy -> proxy.lastSentNanos() != 0)
                .max(Comparator.comparingLong(ClientProxy::lastSentNanos))
                .orElseThrow();
    }
}
