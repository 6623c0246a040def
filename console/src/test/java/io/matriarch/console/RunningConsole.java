package io.matriarch.console;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.report.SuggestedCommands;
import io.matriarch.server.http.HttpPort;
import io.matriarch.server.http.HttpServer;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.apache.zookeeper.client.ZKClientConfig;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A console on a port of its own, with an HTTP client. */
final class RunningConsole implements AutoCloseable {
    private final HttpServer http = new HttpServer("test-console");
    private final Console console;
    private final HttpClient client = HttpClient.newHttpClient();
    private final JsonMapper mapper = new JsonMapper();
    final int port;

    /** @param servers as in --servers */
    RunningConsole(String servers, @Nullable String password, boolean mayWrite) {
        this(servers, password, mayWrite, ClientAccess.plain(), null);
    }

    RunningConsole(
            String servers,
            @Nullable String password,
            boolean mayWrite,
            ClientAccess own,
            @Nullable ZKClientConfig userSettings) {
        console = new Console(
                new Network(null, 10_000, own),
                userSettings,
                Arrays.stream(servers.split(",")).map(Address::parse).toList(),
                "test",
                "",
                new RequestFilter(false, password, null),
                mayWrite,
                null);
        port = http.listen(new HttpPort("test port", "127.0.0.1", 0), console)
                .join()
                .getPort();
    }

    void suggest(SuggestedCommands commands) {
        console.suggest(commands);
    }

    /** Sends a request, with headers as pairs. */
    HttpResponse<String> send(String method, String target, String body, String... headers)
            throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + target))
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    /** The JSON at {@code target} below the API, whatever the status. */
    JsonNode get(String target, String... headers) throws IOException, InterruptedException {
        return mapper.readTree(send("GET", "/api/v1/" + target, "", headers).body());
    }

    static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        http.close();
        http.awaitEnd();
        console.close();
    }
}
