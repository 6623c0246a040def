package io.matriarch.candidate;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.HostProvider;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.ACL;
import org.jspecify.annotations.Nullable;

/** How the clients of an {@link ElectionSession} are made, one for each session with the servers, and who they say they are. */
final class ClientTerms {
    private static final String NETTY = "org.apache.zookeeper.ClientCnxnSocketNetty";

    /** The client's own time-outs are parts of the session's: with less none of them lasts for a connection. */
    private static final Duration SHORTEST = Duration.ofMillis(100);

    /** The client counts 4/3 of it in milliseconds, as an int. */
    private static final Duration LONGEST = Duration.ofDays(6);

    private final String connectString;
    private int timeoutMillis = 10_000;
    private @Nullable Supplier<? extends @Nullable HostProvider> hosts;
    private @Nullable ZKClientConfig settings;
    private @Nullable ClientFactory factory;

    /** Around the one that the user gave for the present session. */
    private volatile @Nullable SeenHosts seenHosts;

    /** Each presents one. */
    private final List<Consumer<ZooKeeper>> credentials = new ArrayList<>();

    ClientTerms(String connectString) {
        this.connectString = connectString;
    }

    String connectString() {
        return connectString;
    }

    int timeoutMillis() {
        return timeoutMillis;
    }

    /** Throws IllegalArgumentException if the client cannot work with it. */
    void timeout(Duration timeout) {
        Objects.requireNonNull(timeout, "timeout");
        if (timeout.compareTo(SHORTEST) < 0 || timeout.compareTo(LONGEST) > 0) {
            throw new IllegalArgumentException("a session timeout is 100 ms to 6 days, not " + timeout);
        }
        timeoutMillis = Math.toIntExact(timeout.toMillis());
    }

    /** @throws IllegalArgumentException if there are no entries */
    static List<ACL> checked(List<ACL> acl) {
        if (acl.isEmpty()) {
            throw new IllegalArgumentException(
                    "an access list without entries would let nobody in, not even this candidate");
        }
        return List.copyOf(acl);
    }

    void hosts(Supplier<? extends @Nullable HostProvider> provider) {
        hosts = provider;
    }

    void settings(ZKClientConfig given) {
        settings = given;
    }

    void factory(ClientFactory given) {
        factory = given;
    }

    void add(String scheme, byte[] secret) {
        byte[] own = Objects.requireNonNull(secret, "credentials").clone();
        credentials.add(client -> client.addAuthInfo(scheme, own));
    }

    /**
     * The servers that are named, as far as they are known here.
     *
     * @throws IllegalArgumentException if there are none, or the settings do not go together
     */
    Servers servers() {
        if (factory != null && (hosts != null || settings != null)) {
            throw new IllegalArgumentException(
                    "with a ClientFactory, the factory decides about hosts and settings of the client");
        }
        Servers servers = Servers.parse(connectString, settingsInForce());
        if (servers.isEmpty() && hosts == null && factory == null) {
            throw new IllegalArgumentException("'" + connectString + "' names no server; write host:port,host:port");
        }
        return servers;
    }

    /** Finds out why no server is reached; takes up to some seconds. */
    Supplier<String> cause(Servers servers) {
        if (hosts != null) {
            return () -> "none that the HostProvider names opens a session";
        }
        return factory == null || !servers.isEmpty()
                ? servers::whatHappens
                : () -> "none that the ClientFactory connects to opens a session";
    }

    private ZKClientConfig settingsInForce() {
        ZKClientConfig given = settings;
        return given == null ? new ZKClientConfig() : given;
    }

    ZooKeeper newClient(Watcher watcher) throws IOException {
        return authenticated(made(watcher, seen -> seenHosts = seen));
    }

    /** A client for a short side task. The last will does not cover it. */
    ZooKeeper newTemporaryClient(Watcher watcher) throws IOException {
        return authenticated(made(watcher, seen -> {}));
    }

    private ZooKeeper authenticated(ZooKeeper client) throws IOException {
        if (!client.getState().isAlive()) {
            throw new IOException("the ClientFactory returned a client that is closed; each session needs a new one");
        }
        credentials.forEach(one -> one.accept(client));
        return client;
    }

    private ZooKeeper made(Watcher watcher, Consumer<SeenHosts> hostsInUse) throws IOException {
        ClientFactory own = factory;
        if (own != null) {
            return own.newClient(connectString, timeoutMillis, watcher);
        }
        ZKClientConfig inForce = settingsInForce();
        if (inForce.getBoolean(ZKClientConfig.SECURE_CLIENT)
                && inForce.getProperty(ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET) == null) {
            // Compat: the client's default socket would ignore the wish, and speak clear text.
            inForce.setProperty(ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET, NETTY);
        }
        Supplier<? extends @Nullable HostProvider> chosen = hosts;
        HostProvider provider = chosen == null ? null : chosen.get();
        if (provider == null) {
            return new ZooKeeper(connectString, timeoutMillis, watcher, inForce);
        }
        SeenHosts seen = new SeenHosts(provider);
        hostsInUse.accept(seen);
        return new ZooKeeper(connectString, timeoutMillis, watcher, false, seen, inForce);
    }

    /** What closes the session of {@code client}, whatever becomes of this process. */
    LastWill willOf(ZooKeeper client, List<InetSocketAddress> named) {
        SeenHosts seen = seenHosts;
        return new LastWill(
                client.getSessionId(),
                client.getSessionPasswd(),
                client.getSessionTimeout(),
                seen == null ? named : seen.seen(),
                client.getClientConfig().getBoolean(ZKClientConfig.SECURE_CLIENT));
    }
}
