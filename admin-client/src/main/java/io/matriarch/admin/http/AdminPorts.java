package io.matriarch.admin.http;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.connection.FourLetterWord;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.discovery.QueryFailure;
import io.matriarch.server.json.Json;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/**
 * The admin ports of running Matriarch servers, as found through their client ports. A server that is down, runs ZooKeeper or has no admin
 * port is in neither list.
 *
 * @param missed the address of each server that may be running but could not be read, with the reason
 */
public record AdminPorts(List<AdminUrl> urls, List<String> missed) {
    /** The first TLS handshake of a JVM can take several seconds on a busy machine. */
    private static final int TIMEOUT_MILLIS = 10_000;

    private static final AdminPorts NONE = new AdminPorts(List.of(), List.of());

    /** Returns the servers behind the {@code given} URLs, or without any, queries all {@code servers} at once. */
    public static AdminPorts of(List<URI> given, List<Address> servers, ClientAccess access) {
        return of(given, servers, new Network(null, TIMEOUT_MILLIS, access));
    }

    /** Like {@link #of(List, List, ClientAccess)}, with the timeout of {@code network}. */
    public static AdminPorts of(List<URI> given, List<Address> servers, Network network) {
        if (!given.isEmpty()) {
            return new AdminPorts(AdminUrl.serversAt(given, network), List.of());
        }
        List<CompletableFuture<AdminPorts>> queries = network.serversAt(servers).stream()
                .map(server -> CompletableFuture.supplyAsync(
                        () -> query(network, server), task -> new Thread(task, "history-query").start()))
                .toList();
        List<AdminPorts> found = queries.stream().map(CompletableFuture::join).toList();
        return new AdminPorts(
                found.stream().flatMap(one -> one.urls.stream()).distinct().toList(),
                found.stream().flatMap(one -> one.missed.stream()).toList());
    }

    private static AdminPorts query(Network network, Address server) {
        try {
            AdminUrl url = parse(FourLetterWord.send(network, server, "peer"), server);
            return url == null ? NONE : new AdminPorts(List.of(url), List.of());
        } catch (JacksonException | URISyntaxException e) {
            return NONE; // the server is standalone or still starting
        } catch (IOException e) {
            QueryFailure failure = QueryFailure.of(e);
            return failure.kind() == QueryFailure.Kind.DOWN
                            || (!(e instanceof SocketTimeoutException) && isZooKeeper(network, server))
                    ? NONE
                    : new AdminPorts(List.of(), List.of(server + ": " + failure.reason()));
        }
    }

    /** Compat: ZooKeeper closes the connection on {@code peer}, as every server does at its connection limit. */
    private static boolean isZooKeeper(Network network, Address server) {
        try {
            return !FourLetterWord.send(network, server, "srvr").contains("matriarch");
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Returns the admin port of one server, or null if it has none.
     *
     * @throws IOException if the server does not respond to {@code peer}
     */
    public static @Nullable AdminUrl ofServer(Network network, Address server) throws IOException {
        try {
            return parse(FourLetterWord.send(network, server, "peer"), server);
        } catch (JacksonException | URISyntaxException e) {
            throw new IOException("the response to 'peer' names no valid admin port", e);
        }
    }

    private static @Nullable AdminUrl parse(String response, Address server) throws URISyntaxException {
        URI own = new URI(Json.MAPPER.readTree(response).path("adminUrl").asString(""));
        String host = own.getHost();
        if (host == null) {
            return null;
        }
        // These addresses mean something only on the server's machine.
        boolean isLocal = host.matches("[0.]+|\\[[0:]+1?]|localhost|127\\.0\\.0\\.1");
        return isLocal
                ? new AdminUrl(
                        new URI(own.getScheme(), null, server.host(), own.getPort(), own.getPath(), null, null),
                        server.selected())
                : new AdminUrl(own, null);
    }
}
