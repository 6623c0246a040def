package io.matriarch.cli.secured;

import static io.matriarch.harness.await.Await.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.process.ProcessResult;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.ClientX509Util;

/** A user of a {@link SecuredEnsemble}. Commands get only its context. Its other requests use ZooKeeper's client and the JDK's. */
final class Caller {
    private static final String NETTY = "org.apache.zookeeper.ClientCnxnSocketNetty";

    final String name;

    private final SecuredEnsemble ensemble;
    private SSLContext tls;
    private HttpClient http;

    /** An HTTP response. The body has one character for each byte. */
    record Reply(int status, String body) {
        String ok() {
            assertThat(status).as(body).isEqualTo(200);
            return body;
        }

        void assertRefused() {
            assertThat(status).as(body).isIn(401, 403);
            assertThat(body).doesNotContain(SecuredEnsemble.DATA);
        }
    }

    Caller(SecuredEnsemble ensemble, String name) {
        this.ensemble = ensemble;
        this.name = name;
    }

    Path context() {
        return ensemble.directory.resolve(name + ".properties");
    }

    /** Runs a command that must succeed, and returns its standard output. Only {@code line} is split at spaces. */
    String run(String line, Object... arguments) throws IOException {
        return attempt(line, arguments).checked().output();
    }

    /** Like {@link #run}, for a command that uses the admin port. Without TLS, its context also needs the superuser's password. */
    String runOverHttp(String line, Object... arguments) throws IOException {
        Path context = Files.writeString(
                ensemble.directory.resolve("http.properties"),
                Files.readString(context()) + (ensemble.mode.hasTls() ? "" : "matriarch.auth=digest:super.auth\n"));
        return ensemble.terminal.run(context, "", line, arguments).checked().output();
    }

    ProcessResult attempt(String line, Object... arguments) throws IOException {
        return ensemble.terminal.run(context(), "", line, arguments);
    }

    /** Starts a command that runs until the ensemble is closed, at the latest. */
    Terminal.Daemon start(String line, Object... arguments) throws IOException {
        return ensemble.terminal.start(context(), line, arguments);
    }

    RawClient connect() throws Exception {
        return connect(1);
    }

    RawClient connect(int sid) throws Exception {
        ZKClientConfig config = new ZKClientConfig();
        clientSettings().forEach(config::setProperty);
        RawClient client = new RawClient(ensemble.address(sid), config);
        try {
            await().until(() -> client.getState().isConnected());
            client.whoAmI();
            return client;
        } catch (RuntimeException e) {
            client.close();
            throw e;
        }
    }

    Map<String, String> clientSettings() {
        return ensemble.mode.hasTls()
                ? Map.of(
                        "zookeeper.client.secure",
                        "true",
                        "zookeeper.clientCnxnSocket",
                        NETTY,
                        "zookeeper.ssl.keyStore.location",
                        ensemble.directory.resolve(name + ".pem").toString(),
                        "zookeeper.ssl.trustStore.location",
                        ensemble.directory.resolve("server-ca.pem").toString())
                : Map.of(
                        "zookeeper.clientCnxnSocket",
                        NETTY,
                        "zookeeper.sasl.clientconfig",
                        name,
                        "zookeeper.fips-mode",
                        "false");
    }

    /** Sends a four-letter word. */
    String word(int sid, String word) throws Exception {
        SocketFactory sockets = ensemble.mode.hasTls() ? tls().getSocketFactory() : SocketFactory.getDefault();
        try (Socket socket = sockets.createSocket("localhost", ensemble.port("client" + sid))) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write(word.getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    Reply get(String url) throws Exception {
        return send("GET", url, "");
    }

    Reply send(String method, String url, String body) throws Exception {
        var response = http().send(
                        request(method, url, body), HttpResponse.BodyHandlers.ofString(StandardCharsets.ISO_8859_1));
        return new Reply(response.statusCode(), response.body());
    }

    /** Opens a streaming response. */
    Stream<String> lines(String url) throws Exception {
        return http().send(request("GET", url, ""), HttpResponse.BodyHandlers.ofLines())
                .body();
    }

    /** Over HTTPS, the certificate is the only credential. Otherwise the user sends its password. */
    private HttpRequest request(String method, String url, String body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url))
                .timeout(SecuredEnsemble.BOUND)
                .method(method, HttpRequest.BodyPublishers.ofString(body, StandardCharsets.ISO_8859_1));
        String password = switch (name) {
            case "admin" -> SecurityMode.SUPERUSER;
            case "owner" -> SecuredEnsemble.SIGN_IN;
            default -> name + ":password";
        };
        if (url.startsWith("http:") && url.contains("/api/")) {
            request.header("X-ZooKeeper-Auth", "digest:" + password);
        } else if (url.startsWith("http:")) {
            request.header("Authorization", "digest " + password);
        }
        return request.build();
    }

    private HttpClient http() throws Exception {
        if (http == null) {
            http = HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .sslContext(tls())
                    .build();
        }
        return http;
    }

    private SSLContext tls() throws Exception {
        if (tls == null) {
            ZKClientConfig config = new ZKClientConfig();
            clientSettings().forEach(config::setProperty);
            try (ClientX509Util stores = new ClientX509Util()) {
                tls = stores.createSSLContext(config);
            }
        }
        return tls;
    }
}
