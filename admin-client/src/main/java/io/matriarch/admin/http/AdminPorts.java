package io.matriarch.admin.http;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.connection.FourLetterWord;
import io.matriarch.admin.connection.Network;
import io.matriarch.server.json.Json;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/** Finds the admin ports of running Matriarch servers through their client ports. */
public final class AdminPorts {
    private static final int TIMEOUT_MILLIS = 2_000;

    private AdminPorts() {}

    /** Returns the servers behind the {@code given} URLs, or without any, the admin ports of {@code servers}. */
    public static List<AdminUrl> of(List<URI> given, List<Address> servers, ClientAccess access) {
        return given.isEmpty()
                ? of(servers, access)
                : AdminUrl.serversAt(given, new Network(null, TIMEOUT_MILLIS, access));
    }

    /** Queries all servers at once. Omits a server that is down, runs ZooKeeper or has no admin port. */
    public static List<AdminUrl> of(List<Address> servers, ClientAccess access) {
        Network network = new Network(null, TIMEOUT_MILLIS, access);
        List<CompletableFuture<Optional<AdminUrl>>> queries = network.serversAt(servers).stream()
                .map(server -> CompletableFuture.supplyAsync(
                        () -> query(network, server), task -> new Thread(task, "history-query").start()))
                .toList();
        return queries.stream()
                .map(CompletableFuture::join)
                .flatMap(Optional::stream)
                .distinct()
                .toList();
    }

    private static Optional<AdminUrl> query(Network network, Address server) {
        try {
            return Optional.ofNullable(ofServer(network, server));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns the admin port of one server, or null if it has none.
     *
     * @throws IOException if the server does not respond to {@code peer}
     */
    public static @Nullable AdminUrl ofServer(Network network, Address server) throws IOException {
        try {
            URI own = new URI(Json.MAPPER
                    .readTree(FourLetterWord.send(network, server, "peer"))
                    .path("adminUrl")
                    .asString(""));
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
        } catch (JacksonException | URISyntaxException e) {
            throw new IOException("the response to 'peer' names no valid admin port", e);
        }
    }
}
