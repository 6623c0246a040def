package io.matriarch.candidate.internal.client;

import io.matriarch.candidate.ClientFactory;
import io.matriarch.candidate.LastWill;
import io.matriarch.candidate.internal.FipsMode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.HostProvider;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.ACL;
import org.jspecify.annotations.Nullable;

/** The settings and credentials from which a session creates a ZooKeeper client for each session. */
public final class ClientSettings {

    /** The client's connect and read timeouts are fractions of the session timeout. Below this they are too short to connect. */
    private static final Duration SHORTEST = Duration.ofMillis(100);

    /** The client computes 4/3 of the timeout in milliseconds, which must fit into an int. */
    private static final Duration LONGEST = Duration.ofDays(6);

    /** The settings that decide whether a TLS handshake succeeds. */
    private static final List<String> TLS_KEYS = List.of(
            ZKClientConfig.SECURE_CLIENT,
            "zookeeper.ssl.keyStore.location",
            "zookeeper.ssl.trustStore.location",
            "zookeeper.ssl.hostnameVerification");

    private final String connectString;
    private int timeoutMillis = 10_000;
    private @Nullable Supplier<? extends @Nullable HostProvider> hosts;
    private @Nullable ZKClientConfig settings;
    private @Nullable ClientFactory factory;

    private final List<ClientLogin.AuthInfo> credentials = new ArrayList<>();

    public ClientSettings(String connectString) {
        this.connectString = connectString;
    }

    public ClientSettings copy() {
        ClientSettings copy = new ClientSettings(connectString);
        copy.timeoutMillis = timeoutMillis;
        copy.hosts = hosts;
        copy.settings = settings;
        copy.factory = factory;
        copy.credentials.addAll(credentials);
        return copy;
    }

    public String connectString() {
        return connectString;
    }

    public int timeoutMillis() {
        return timeoutMillis;
    }

    /** Sets the session timeout. Throws IllegalArgumentException if it is out of range. */
    public void timeout(Duration timeout) {
        Objects.requireNonNull(timeout, "timeout");
        if (timeout.compareTo(SHORTEST) < 0 || timeout.compareTo(LONGEST) > 0) {
            throw new IllegalArgumentException("the session timeout must be 100 ms to 6 days, not " + timeout);
        }
        timeoutMillis = Math.toIntExact(timeout.toMillis());
    }

    /** Returns a copy of the ACL. Throws IllegalArgumentException if it is empty. */
    public static List<ACL> checked(List<ACL> acl) {
        if (acl.isEmpty()) {
            throw new IllegalArgumentException("the ACL is empty: add at least one entry");
        }
        return List.copyOf(acl);
    }

    public void hosts(Supplier<? extends @Nullable HostProvider> provider) {
        hosts = provider;
    }

    public void settings(ZKClientConfig given) {
        settings = given;
    }

    public void factory(ClientFactory given) {
        factory = given;
    }

    public void add(String scheme, byte[] secret) {
        byte[] own = Objects.requireNonNull(secret, "credentials").clone();
        credentials.add(new ClientLogin.AuthInfo(scheme, own));
    }

    /**
     * Returns the servers of the connect string. There may be none if a provider or factory chooses them.
     *
     * @throws IllegalArgumentException if no server is configured, or the settings conflict
     */
    public ConnectString servers() {
        if (factory != null && (hosts != null || settings != null)) {
            throw new IllegalArgumentException("a ClientFactory cannot be combined with hosts or clientConfig");
        }
        ConnectString servers = ConnectString.parse(connectString, effectiveSettings());
        if (servers.isEmpty() && hosts == null && factory == null) {
            throw new IllegalArgumentException(
                    "'" + connectString + "' contains no server; expected host:port,host:port");
        }
        return servers;
    }

    /**
     * Throws IllegalArgumentException if the client could never log in, or a mistake has turned off its protection. The settings of a
     * factory's clients are not known yet.
     */
    public void requireUsableLogin() {
        String mistake = factory == null ? ClientKeys.problem(effectiveSettings()) : null;
        if (mistake != null) {
            throw new IllegalArgumentException("Invalid client configuration: " + mistake);
        }
        String obstacle = factory == null ? loginObstacle(effectiveSettings()) : null;
        if (obstacle != null) {
            throw new IllegalArgumentException(obstacle);
        }
    }

    /** Returns why a client with {@code settings} cannot log in; null if there is no known reason. */
    public static @Nullable String loginObstacle(ZKClientConfig settings) {
        return FipsMode.obstacle(
                settings, "set zookeeper.fips-mode=false in the client configuration or as a system property");
    }

    /** Returns a probe that finds out why no server is reachable. It may block for some seconds. */
    public Supplier<String> cause(ConnectString servers) {
        if (hosts != null) {
            return () -> "no server from the HostProvider opens a session";
        }
        if (ConnectString.isSrv(connectString)) {
            return () -> "no server in the SRV records of " + connectString + " opens a session";
        }
        return factory == null || !servers.isEmpty()
                ? servers::diagnose
                : () -> "no client from the ClientFactory gets a session";
    }

    /** Returns a value that is equal for sessions that reach the same servers in the same way, so that they can share their probes. */
    public Object probeKey() {
        ZKClientConfig effective = effectiveSettings();
        List<InetSocketAddress> addresses = servers().addresses();
        Object chooser = hosts == null ? factory : hosts;
        return List.of(
                chooser == null ? Set.copyOf(addresses) : List.of(connectString, chooser.getClass()),
                TLS_KEYS.stream()
                        .map(key ->
                                Objects.toString(ClientConfigView.of(effective).configured(key), ""))
                        .toList());
    }

    private ZKClientConfig effectiveSettings() {
        ZKClientConfig given = settings;
        return given == null ? new ZKClientConfig() : given;
    }

    public ZooKeeper newClient(Watcher watcher) throws IOException {
        return authenticated(create(watcher));
    }

    private ZooKeeper authenticated(ZooKeeper client) throws IOException {
        if (!client.getState().isAlive()) {
            throw new IOException("the ClientFactory returned a client that is closed; each session needs a new one");
        }
        loginOf(client).authenticate(client);
        return client;
    }

    private ZooKeeper create(Watcher watcher) throws IOException {
        ClientFactory own = factory;
        if (own != null) {
            return own.newClient(connectString, timeoutMillis, watcher);
        }
        ZKClientConfig effective = ClientConfigView.forClient(effectiveSettings());
        Supplier<? extends @Nullable HostProvider> chosen = hosts;
        HostProvider provider = chosen == null ? null : chosen.get();
        if (provider != null) {
            return open(watcher, provider, effective);
        }
        if (ConnectString.isSrv(connectString)) {
            SrvHosts srv = new SrvHosts(connectString, effective);
            return srv.open(watcher, closing -> open(closing, srv.provider(), effective));
        }
        return open(watcher, new ServerRotation(servers().addresses(), InetAddress::getAllByName), effective);
    }

    private ZooKeeper open(Watcher watcher, HostProvider provider, ZKClientConfig effective) throws IOException {
        String servers = ConnectString.forClient(connectString);
        return new LeaseAwareClient(
                servers,
                timeoutMillis,
                watcher,
                new ConnectionAttempts(provider),
                effective,
                one -> authenticated(new ZooKeeper(servers, timeoutMillis, event -> {}, false, one, effective)));
    }

    /** Returns the last will for the session of {@code client}. */
    public LastWill willOf(ZooKeeper client, List<InetSocketAddress> named) {
        boolean hasProvider = hosts != null || ConnectString.isSrv(connectString);
        return new LastWill(
                client.getSessionId(),
                client.getSessionPasswd(),
                client.getSessionTimeout(),
                hasProvider && client instanceof LeaseAwareClient own
                        ? own.server().stream().toList()
                        : named,
                client.getClientConfig().getBoolean(ZKClientConfig.SECURE_CLIENT));
    }

    /** Returns what another process needs to connect like {@code client}. */
    public ClientLogin loginOf(ZooKeeper client) {
        return new ClientLogin(client.getClientConfig(), List.copyOf(credentials));
    }
}
