package io.matriarch.cli.secured;

import static io.matriarch.harness.await.Await.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.matriarch.cli.Start;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javax.security.auth.login.Configuration;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;

/** Three secured server processes, and a context for each user. Everyone may read {@code /}, and only the owner {@code /app}. */
final class SecuredEnsemble implements AutoCloseable {
    static final Duration BOUND = Duration.ofMinutes(3);
    static final List<Integer> IDS = List.of(1, 2, 3);

    /** The name and the data of this znode must never reach a stranger. */
    static final String ZNODE = "/app/hidden-name";

    static final String DATA = "hidden-data";

    /** The owner's second identity, with which it signs in to a console. */
    static final String SIGN_IN = "owner:console-password";

    private static final String SETTINGS = """
            initLimit=30
            syncLimit=30
            matriarch.heartbeat.maxMillis=0
            maxSessionTimeout=600000
            forceSync=no
            preAllocSize=64
            reconfigEnabled=true
            standaloneEnabled=false
            extendedTypesEnabled=true
            matriarch.keeper.enabled=true
            4lw.commands.whitelist=srvr,mntr,ruok,isro,conf,jrnl,peer
            admin.serverAddress=127.0.0.1
            admin.rateLimiterIntervalInMS=0
            console.enabled=true
            console.allowWrites=true
            """;

    final SecurityMode mode;
    final Path directory;
    final Caller admin = new Caller(this, "admin");
    final Caller owner = new Caller(this, "owner");
    final Caller stranger = new Caller(this, "stranger");
    final Terminal terminal = new Terminal(this);

    private final Map<String, Integer> ports = new HashMap<>();
    private final Map<Integer, ChildProcess> servers = new HashMap<>();
    private MitKdc kdc;

    SecuredEnsemble(SecurityMode mode, Path directory) {
        this.mode = mode;
        this.directory = directory;
    }

    /** Starts the servers with additional settings, and creates the protected znodes. */
    void start(String settings) throws Exception {
        if (mode == SecurityMode.KERBEROS) {
            assumeTrue(MitKdc.isInstalled(), "requires apt-get install krb5-kdc krb5-admin-server");
            List<String> principals = new ArrayList<>(SecurityMode.USERS);
            principals.addAll(List.of("zookeeper/localhost", "zkquorum/localhost"));
            kdc = new MitKdc(directory, principals);
        }
        mode.writeCredentials(directory);
        mode.systemProperties(directory, "clients.jaas").forEach(System::setProperty);
        Configuration.setConfiguration(null);
        terminal.install();
        for (Caller caller : List.of(admin, owner, stranger)) {
            Files.write(
                    caller.context(),
                    List.of(
                            "matriarch.servers=" + addresses(),
                            "matriarch.adminUrls="
                                    + IDS.stream().map(this::adminUrl).collect(Collectors.joining(",")),
                            "matriarch.acl=auth::cdrwa,digest:" + DigestAuthenticationProvider.generateDigest(SIGN_IN)
                                    + ":cdrwa",
                            mode.contextSettings(caller.name)));
        }
        for (int sid : IDS) {
            configure(sid, memberLines() + settings);
            startServer(sid);
            if (sid == IDS.size() / 2 + 1) {
                // Server 1 must take part in the first election, because its console reads only its own journal.
                awaitServing();
            }
        }
        awaitServing();
        try (RawClient client = admin.connect()) {
            client.setACL(
                    "/",
                    Arrays.asList(
                            new ACL(ZooDefs.Perms.READ, ZooDefs.Ids.ANYONE_ID_UNSAFE),
                            new ACL(ZooDefs.Perms.ALL, mode.id("admin"))),
                    -1);
        }
        create("/app", ZNODE);
    }

    void configure(int sid, String settings) throws Exception {
        Files.writeString(Files.createDirectories(dataDir(sid)).resolve("myid"), sid + "\n");
        Files.write(
                zooCfg(sid),
                List.of(
                        SETTINGS,
                        mode.serverSettings(directory, port("client" + sid)),
                        "dataDir=" + dataDir(sid),
                        "admin.serverPort=" + port("admin" + sid),
                        settings));
    }

    /** Starts a server unless it is running, with the heap of its environment file. */
    void startServer(int sid) throws IOException {
        if (servers.containsKey(sid)) {
            return;
        }
        Path defaults = home(sid).resolve("defaults");
        String heap = Files.exists(defaults) ? Files.readString(defaults).replaceAll("\\D", "") : "256";
        List<String> flags = new ArrayList<>(List.of("-Xmx" + heap + "m"));
        mode.systemProperties(directory, "server.jaas").forEach((key, value) -> flags.add("-D" + key + "=" + value));
        servers.put(
                sid,
                ProcessCommand.java(Start.class, flags.toArray(String[]::new))
                        .arguments("server", zooCfg(sid).toString())
                        .appendOutputTo(home(sid).resolve("log"))
                        .start());
    }

    void stopServer(int sid) {
        try (ChildProcess server = servers.remove(sid)) {
            if (server != null) {
                server.terminate().awaitExit();
            }
        }
    }

    List<Long> pids() {
        return servers.values().stream().map(ChildProcess::pid).toList();
    }

    /** Waits until all started servers serve clients. */
    void awaitServing() {
        servers.forEach((sid, server) -> {
            await("server " + sid)
                    .atMost(BOUND)
                    .pollInterval(Duration.ofMillis(200))
                    .ignoreExceptions()
                    .until(() -> !server.isAlive() || admin.word(sid, "srvr").contains("Mode:"));
            assertThat(server.isAlive()).as(server::output).isTrue();
        });
    }

    int leader() throws Exception {
        awaitServing();
        for (int sid : servers.keySet()) {
            if (admin.word(sid, "srvr").contains("Mode: leader")) {
                return sid;
            }
        }
        throw new AssertionError("no server leads");
    }

    int follower() throws Exception {
        return leader() % IDS.size() + 1;
    }

    List<ACL> ownerAcl() throws GeneralSecurityException {
        return Arrays.asList(
                new ACL(ZooDefs.Perms.ALL, mode.id("owner")),
                new ACL(ZooDefs.Perms.ALL, new Id("digest", DigestAuthenticationProvider.generateDigest(SIGN_IN))));
    }

    /** Creates znodes of the owner with {@link #DATA}. */
    void create(String... paths) throws Exception {
        try (RawClient client = admin.connect()) {
            for (String path : paths) {
                client.create(path, DATA.getBytes(UTF_8), ownerAcl(), CreateMode.PERSISTENT);
            }
        }
    }

    /** Returns the current data of a znode, or null if it does not exist. */
    String read(String path) throws Exception {
        try (RawClient client = admin.connect()) {
            return client.exists(path, false) == null ? null : new String(client.getData(path, false, null), UTF_8);
        }
    }

    /** Returns a free port, which stays the same for one name. */
    int port(String name) {
        return ports.computeIfAbsent(name, _ -> FreePorts.next());
    }

    String memberLine(int sid, String role) {
        return "server.%d=localhost:%d:%d:%s".formatted(sid, port("quorum" + sid), port("election" + sid), role);
    }

    String memberLines() {
        return IDS.stream().map(sid -> memberLine(sid, "participant") + "\n").collect(Collectors.joining());
    }

    String address(int sid) {
        return "localhost:" + port("client" + sid);
    }

    String addresses() {
        return IDS.stream().map(this::address).collect(Collectors.joining(","));
    }

    String adminUrl(int sid) {
        return (mode.hasTls() ? "https" : "http") + "://localhost:" + port("admin" + sid);
    }

    Path home(int sid) {
        return directory.resolve("server" + sid);
    }

    Path zooCfg(int sid) {
        return home(sid).resolve("zoo.cfg");
    }

    Path dataDir(int sid) {
        return home(sid).resolve("data");
    }

    @Override
    public void close() {
        terminal.stopDaemons();
        servers.forEach((sid, server) -> {
            server.close();
            System.out.println("Log of server " + sid + ":\n" + server.output());
        });
        if (kdc != null) {
            kdc.close();
        }
        mode.systemProperties(directory, "clients.jaas").keySet().forEach(System::clearProperty);
        Configuration.setConfiguration(null);
    }
}
